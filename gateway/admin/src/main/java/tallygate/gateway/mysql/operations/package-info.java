/** SQL for search, bulk retries and retention. */
@NullMarked
package tallygate.gateway.mysql.operations;

import org.jspecify.annotations.NullMarked;
