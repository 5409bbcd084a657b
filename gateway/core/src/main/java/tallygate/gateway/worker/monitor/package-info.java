/** Watches backlogs, pauses and failures, for metrics and alerts. Start with {@link TaskAlerts}. */
@NullMarked
package tallygate.gateway.worker.monitor;

import org.jspecify.annotations.NullMarked;
