/** How the worker leases and completes tasks. Start with {@link WorkStore}. */
@NullMarked
package tallygate.gateway.task.work;

import org.jspecify.annotations.NullMarked;
