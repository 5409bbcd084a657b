/** Claims tasks and keeps their leases. Start with {@link DueTaskPoller}. */
@NullMarked
package tallygate.gateway.worker.lease;

import org.jspecify.annotations.NullMarked;
