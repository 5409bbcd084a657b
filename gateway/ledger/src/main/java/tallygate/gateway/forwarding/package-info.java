/**
 * The rules of {@code format: original}, which forwards providers' own requests to an unchanged shop.
 * {@link ForwardingHandler} prepares a request, {@link QueuedTask} and {@link RefusalOrder} decide whose turn it is,
 * and {@link LateState} finds an event that may undo a newer one.
 */
@NullMarked
package tallygate.gateway.forwarding;

import org.jspecify.annotations.NullMarked;
