/** The shop's own files: tables with mapped columns, and order exports. */
@NullMarked
package tallygate.gateway.reconcile.statement.custom;

import org.jspecify.annotations.NullMarked;
