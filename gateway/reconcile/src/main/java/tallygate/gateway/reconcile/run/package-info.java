/** Matches statement rows with the ledger, opens and resolves discrepancies, and certifies days. */
@NullMarked
package tallygate.gateway.reconcile.run;

import org.jspecify.annotations.NullMarked;
