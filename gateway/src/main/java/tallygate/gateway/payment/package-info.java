/** Books stored events into the ledger after the ACK, and decides which task delivers each entry to each route. */
@NullMarked
package tallygate.gateway.payment;

import org.jspecify.annotations.NullMarked;
