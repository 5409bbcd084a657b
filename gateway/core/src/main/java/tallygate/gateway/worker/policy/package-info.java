/** Retry policies and per-route rules. */
@NullMarked
package tallygate.gateway.worker.policy;

import org.jspecify.annotations.NullMarked;
