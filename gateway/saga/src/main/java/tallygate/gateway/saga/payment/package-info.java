/** Connects sagas with the money of their orders. Start with {@link PaymentStep}. */
@NullMarked
package tallygate.gateway.saga.payment;

import org.jspecify.annotations.NullMarked;
