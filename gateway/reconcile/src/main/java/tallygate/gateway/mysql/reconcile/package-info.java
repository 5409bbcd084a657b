/** SQL for statements, inquiries and discrepancies. */
@NullMarked
package tallygate.gateway.mysql.reconcile;

import org.jspecify.annotations.NullMarked;
