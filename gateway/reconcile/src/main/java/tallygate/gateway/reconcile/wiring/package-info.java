/** Creates reconciliation's stores. */
@NullMarked
package tallygate.gateway.reconcile.wiring;

import org.jspecify.annotations.NullMarked;
