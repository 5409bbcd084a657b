/** How sagas and their transitions are stored. Start with {@link SagaStore}. */
@NullMarked
package tallygate.gateway.saga.store;

import org.jspecify.annotations.NullMarked;
