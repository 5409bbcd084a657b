/** Leases sagas and calls their participants. Start with {@link SagaWorker}. */
@NullMarked
package tallygate.gateway.saga.run;

import org.jspecify.annotations.NullMarked;
