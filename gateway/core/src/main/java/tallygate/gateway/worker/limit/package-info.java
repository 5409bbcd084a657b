/** Protects a receiver: circuit breaker, adaptive concurrency limit and recovery ramp. */
@NullMarked
package tallygate.gateway.worker.limit;

import org.jspecify.annotations.NullMarked;
