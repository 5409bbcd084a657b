/** SQL that claims, leases and completes tasks. */
@NullMarked
package tallygate.gateway.mysql.task;

import org.jspecify.annotations.NullMarked;
