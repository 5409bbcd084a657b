/** Decides which routes get a payment, by the content of its events. */
@NullMarked
package tallygate.gateway.selection;

import org.jspecify.annotations.NullMarked;
