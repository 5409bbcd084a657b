/** Reads the ledger: entries, totals and the results of checks. Start with {@link LedgerStore}. */
@NullMarked
package tallygate.gateway.payment.query;

import org.jspecify.annotations.NullMarked;
