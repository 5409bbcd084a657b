/** What the ledger adds to the core's SQL: its status numbers, and its steps in the core's transactions. */
@NullMarked
package tallygate.gateway.ledger.store;

import org.jspecify.annotations.NullMarked;
