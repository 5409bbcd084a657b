/** Stripe's reports and dashboard exports. */
@NullMarked
package tallygate.gateway.reconcile.statement.stripe;

import org.jspecify.annotations.NullMarked;
