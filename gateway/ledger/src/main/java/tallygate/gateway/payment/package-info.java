/**
 * Books stored events into the ledger after the ACK. {@link Booker} takes them in batches, and {@code plan} decides
 * what each adds to its {@link Payment}.
 */
@NullMarked
package tallygate.gateway.payment;

import org.jspecify.annotations.NullMarked;
