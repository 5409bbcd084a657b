/**
 * What the reconciliation packages share: accounts, match results, certificates and the store interfaces.
 *
 * <p>The module {@code reconcile} has what needs a statement or a provider's list of events: parsing, matching, the
 * recovery of lost callbacks, and the reports for finance.
 */
@NullMarked
package tallygate.gateway.reconcile;

import org.jspecify.annotations.NullMarked;
