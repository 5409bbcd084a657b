/** Provider-independent statement rows, and the table readers that the providers' parsers share. */
@NullMarked
package tallygate.gateway.reconcile.statement;

import org.jspecify.annotations.NullMarked;
