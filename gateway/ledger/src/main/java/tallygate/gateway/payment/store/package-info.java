/** SQL that links the events of a payment and keeps its ledger. */
@NullMarked
package tallygate.gateway.payment.store;

import org.jspecify.annotations.NullMarked;
