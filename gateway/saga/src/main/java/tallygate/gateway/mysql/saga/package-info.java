/** SQL for sagas. */
@NullMarked
package tallygate.gateway.mysql.saga;

import org.jspecify.annotations.NullMarked;
