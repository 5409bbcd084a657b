/** SQL that stores events exactly once, and rejected requests. */
@NullMarked
package tallygate.gateway.ingest.store;

import org.jspecify.annotations.NullMarked;
