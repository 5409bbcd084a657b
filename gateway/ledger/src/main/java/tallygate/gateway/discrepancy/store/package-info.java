/** Stores discrepancies. */
@NullMarked
package tallygate.gateway.discrepancy.store;

import org.jspecify.annotations.NullMarked;
