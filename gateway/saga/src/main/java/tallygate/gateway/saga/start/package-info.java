/** Starts a saga, for a task with {@link SagaStartHandler} and for an API call with {@link SagaStarter}. */
@NullMarked
package tallygate.gateway.saga.start;

import org.jspecify.annotations.NullMarked;
