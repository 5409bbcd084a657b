/** Stores discrepancies. */
@NullMarked
package tallygate.gateway.mysql.discrepancy;

import org.jspecify.annotations.NullMarked;
