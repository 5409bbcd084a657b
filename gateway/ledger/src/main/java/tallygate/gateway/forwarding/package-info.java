/**
 * The rules of {@code format: original}, which forwards providers' own requests to an unchanged shop.
 * {@link ForwardingHandler} prepares such a request.
 *
 * <p>A <em>plugin</em> is the shop's existing webhook code. It often sets an order's state from whichever request came
 * last. So {@link PaymentOrder} lets <em>relatives</em> run only one at a time. These are tasks that share an order
 * number, or the provider's id of a payment, refund or other object. Start with the table of cases at
 * {@link QueuedTask}'s {@code blocks}.
 *
 * <p>A <em>refusal</em> is a response that may concern only this event, such as 400 or 500. A timeout, 429 or 503 is not
 * a refusal, because it says that the shop is down. The outcome {@code REFUSED} is something else: an attempt that is
 * known to have had no effect. {@link RefusalOrder} lets a task overtake relatives that the shop keeps refusing. An
 * event type that a working plugin has always refused is <em>unwanted</em>, and delays no others.
 *
 * <p>A {@link LateState} reaches the plugin after a newer event and may undo it. {@link LateStateHandler} reports it,
 * and sends the newer event again if that has no amount.
 *
 * <p>For example, Stripe sends {@code invoice.paid} and then {@code customer.subscription.deleted} for one
 * subscription. They are relatives, so the second waits. If the plugin keeps refusing the first with 500, the
 * cancellation overtakes it. When the invoice finally gets through, it is a late state, so the cancellation is sent
 * once more.
 */
@NullMarked
package tallygate.gateway.forwarding;

import org.jspecify.annotations.NullMarked;
