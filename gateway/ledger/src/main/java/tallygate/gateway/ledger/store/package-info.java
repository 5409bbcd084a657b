/** Creates the ledger's stores. */
@NullMarked
package tallygate.gateway.ledger.store;

import org.jspecify.annotations.NullMarked;
