/** Completes a task just before its delivery. Start with {@link DeliveryPreparer}. */
@NullMarked
package tallygate.gateway.payment.delivery;

import org.jspecify.annotations.NullMarked;
