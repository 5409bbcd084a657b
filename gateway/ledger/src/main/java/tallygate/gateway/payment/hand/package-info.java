/**
 * Decides, without I/O, whether an event reports money that an operator has booked by hand. Start with
 * {@link HandPlanner}.
 */
@NullMarked
package tallygate.gateway.payment.hand;

import org.jspecify.annotations.NullMarked;
