/** PayPal's activity downloads and settlement reports. */
@NullMarked
package tallygate.gateway.reconcile.statement.paypal;

import org.jspecify.annotations.NullMarked;
