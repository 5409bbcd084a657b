/** What the reconciliation packages share: accounts, match results, certificates and the store interfaces. */
@NullMarked
package tallygate.gateway.reconcile;

import org.jspecify.annotations.NullMarked;
