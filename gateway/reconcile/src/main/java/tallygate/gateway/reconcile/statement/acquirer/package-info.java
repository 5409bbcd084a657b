/** Providers with one settlement report each: Adyen, Mollie, Razorpay and Square. */
@NullMarked
package tallygate.gateway.reconcile.statement.acquirer;

import org.jspecify.annotations.NullMarked;
