/** Discrepancies between our records and those of a provider or the shop. */
@NullMarked
package tallygate.gateway.discrepancy;

import org.jspecify.annotations.NullMarked;
