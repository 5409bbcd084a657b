/** Opens an upload, recognises each report by its header and runs its parser. */
@NullMarked
package tallygate.gateway.reconcile.statement.reader;

import org.jspecify.annotations.NullMarked;
