/** Protects a receiver: circuit breaker and adaptive concurrency limit. */
@NullMarked
package tallygate.gateway.worker.limit;

import org.jspecify.annotations.NullMarked;
