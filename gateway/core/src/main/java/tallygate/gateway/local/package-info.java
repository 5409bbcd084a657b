/**
 * Runs the user's own Java on routes of {@code kind: local}, and keeps its mistakes on those routes. One call goes:
 *
 * <ol>
 *   <li>{@link LocalHandler} takes one of the route's slots and starts a {@link HandlerCall} on a platform thread, so
 *       code that spins stops no other route.
 *   <li>{@link HandlerInstance} begins a transaction in the user's {@link HandlerDatabase}, locks the order and inserts
 *       the idempotency key into {@code applied_effect}. If the key is there already, the task is done.
 *   <li>The user's code gets that connection through {@code TransactionGuard}, which does not let it end the
 *       transaction. Its writes and the key commit together.
 *   <li>{@link LocalHandlers} enforces the timeout. Java cannot stop a thread, so an overdue call loses its connection,
 *       and keeps its slot until it returns. {@link RunningStatements} first cancels its statement, since a server that
 *       waits for a lock does not notice a closed socket.
 * </ol>
 *
 * <p>A handler without a database gets no transaction, and must deduplicate by itself.
 */
@NullMarked
package tallygate.gateway.local;

import org.jspecify.annotations.NullMarked;
