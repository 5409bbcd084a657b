/** Finds and stores events whose webhook never arrived, through providers' status queries and event lists. */
@NullMarked
package tallygate.gateway.reconcile.recovery;

import org.jspecify.annotations.NullMarked;
