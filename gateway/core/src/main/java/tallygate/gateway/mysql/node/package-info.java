/** SQL for node membership and shared alert state. */
@NullMarked
package tallygate.gateway.mysql.node;

import org.jspecify.annotations.NullMarked;
