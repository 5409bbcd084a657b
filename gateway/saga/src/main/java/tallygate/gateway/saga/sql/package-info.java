/** SQL for sagas. */
@NullMarked
package tallygate.gateway.saga.sql;

import org.jspecify.annotations.NullMarked;
