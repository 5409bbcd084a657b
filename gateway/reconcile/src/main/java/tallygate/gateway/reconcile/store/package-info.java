/** The SQL for statements, reports and orders. */
@NullMarked
package tallygate.gateway.reconcile.store;

import org.jspecify.annotations.NullMarked;
