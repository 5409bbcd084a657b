/** Creates the ledger's stores. */
@NullMarked
package tallygate.gateway.mysql.ledger;

import org.jspecify.annotations.NullMarked;
