/** Watches sagas: alerts, measured timeouts and housekeeping. Start with {@link SagaMaintenance}. */
@NullMarked
package tallygate.gateway.saga.monitor;

import org.jspecify.annotations.NullMarked;
