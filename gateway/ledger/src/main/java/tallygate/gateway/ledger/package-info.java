/** The booking rules, without I/O: from the facts of a payment to its order and its ledger entries. */
@NullMarked
package tallygate.gateway.ledger;

import org.jspecify.annotations.NullMarked;
