/**
 * Decides, without I/O, what a booking enters and which task delivers each entry. Start with {@link BookingPlanner}.
 */
@NullMarked
package tallygate.gateway.payment.plan;

import org.jspecify.annotations.NullMarked;
