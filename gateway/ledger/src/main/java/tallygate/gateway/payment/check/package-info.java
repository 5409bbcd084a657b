/** Verifies stored payments with {@link PaymentCheck}, and repairs them with {@link PaymentRebuilder}. */
@NullMarked
package tallygate.gateway.payment.check;

import org.jspecify.annotations.NullMarked;
