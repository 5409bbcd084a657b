/** Decides a saga's next transition and calls, without I/O. Start with {@link SagaPlanner}. */
@NullMarked
package tallygate.gateway.saga.plan;

import org.jspecify.annotations.NullMarked;
