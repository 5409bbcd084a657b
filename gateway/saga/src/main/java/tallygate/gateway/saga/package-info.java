/**
 * Saga orchestration: runs all steps or compensates them. Every call is recorded by a guarded transition before it is
 * sent. This package has the model: a {@link SagaDefinition} of {@link Step}s, and the {@link SagaSnapshot} of a
 * running saga.
 *
 * <p>The module {@code saga} has what plans, runs, stores and watches sagas, including their wait for a payment.
 */
@NullMarked
package tallygate.gateway.saga;

import org.jspecify.annotations.NullMarked;
