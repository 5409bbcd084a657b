/** Reads the tasks that the rules of forwarding compare. {@link PaymentOrder} applies those rules to a claim. */
@NullMarked
package tallygate.gateway.mysql.forwarding;

import org.jspecify.annotations.NullMarked;
