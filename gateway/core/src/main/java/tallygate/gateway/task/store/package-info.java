/** SQL that claims, leases and completes tasks. */
@NullMarked
package tallygate.gateway.task.store;

import org.jspecify.annotations.NullMarked;
