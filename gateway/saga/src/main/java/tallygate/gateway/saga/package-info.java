/**
 * Saga orchestration: runs all steps or compensates them. Every call is recorded by a guarded transition before it is
 * sent. This package has the model: a {@link SagaDefinition} of {@link Step}s, and the {@link SagaSnapshot} of a
 * running saga.
 */
@NullMarked
package tallygate.gateway.saga;

import org.jspecify.annotations.NullMarked;
