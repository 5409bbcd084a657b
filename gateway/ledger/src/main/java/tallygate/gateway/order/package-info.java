/** Answers "was it paid?" from the ledger: one line per payment, with its state and its delivery to every route. */
@NullMarked
package tallygate.gateway.order;

import org.jspecify.annotations.NullMarked;
