/** Connections, transactions, parameter binding and error classification. */
@NullMarked
package tallygate.gateway.jdbc;

import org.jspecify.annotations.NullMarked;
