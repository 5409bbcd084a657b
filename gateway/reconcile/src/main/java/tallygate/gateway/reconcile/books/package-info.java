/** An account's period as finance reads it: days, totals, balances and the journal. */
@NullMarked
package tallygate.gateway.reconcile.books;

import org.jspecify.annotations.NullMarked;
