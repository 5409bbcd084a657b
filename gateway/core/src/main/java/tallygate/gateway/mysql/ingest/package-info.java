/** SQL that stores events exactly once, and rejected requests. */
@NullMarked
package tallygate.gateway.mysql.ingest;

import org.jspecify.annotations.NullMarked;
