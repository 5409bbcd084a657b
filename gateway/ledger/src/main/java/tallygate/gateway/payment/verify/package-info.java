/** Checks the ledger in the background. */
@NullMarked
package tallygate.gateway.payment.verify;

import org.jspecify.annotations.NullMarked;
