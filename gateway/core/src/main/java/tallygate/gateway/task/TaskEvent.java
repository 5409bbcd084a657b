package tallygate.gateway.task;

import static tallygate.gateway.task.TaskState.CANCELLED;
import static tallygate.gateway.task.TaskState.DELIVERED;
import static tallygate.gateway.task.TaskState.FAILED;
import static tallygate.gateway.task.TaskState.HELD;
import static tallygate.gateway.task.TaskState.IGNORED;
import static tallygate.gateway.task.TaskState.PENDING;
import static tallygate.gateway.task.TaskState.PROCESSING;
import static tallygate.gateway.task.TaskState.REJECTED;
import static tallygate.gateway.task.TaskState.RESOLVED;
import static tallygate.gateway.task.TaskState.SUPPRESSED;
import static tallygate.gateway.task.TaskState.WITHDRAWN;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state machine of a task: all that can happen to one, and the {@link TaskState} that follows. In a state that an
 * event's row does not list, an action of an operator or of booking is refused, and any other event changes nothing. A
 * <em>suspect</em> is a task that may be forged, because it arrived under a key that was later revoked.
 *
 * <p>The statements are in the package {@code task.store}, and {@code TaskEventTest} runs each of them in every state.
 */
public enum TaskEvent {
    // A node's worker

    /** A node leases a due task. */
    CLAIM(Cause.WORKER, move(PENDING, PROCESSING)),
    /** A claim finds a suspect of a revoked key that is due, or whose lease has expired. */
    CLAIM_SUSPECT(Cause.WORKER, move(PENDING, HELD), move(PROCESSING, HELD)),
    /** The node has crashed or stalled, and another takes over. The first one's outcome then changes nothing. */
    LOSE_LEASE(Cause.WORKER, move(PROCESSING, PROCESSING)),
    /** The receiver accepts the task. */
    SUCCEED(Cause.WORKER, move(PROCESSING, DELIVERED)),
    /** The attempt has failed and a retry is left, the task must wait, or the node gives it back unstarted. */
    TRY_LATER(Cause.WORKER, move(PROCESSING, PENDING)),
    /** The attempt has failed for good, or was the last. */
    FAIL(Cause.WORKER, move(PROCESSING, FAILED)),
    /** The route's {@code select} does not match the payment. */
    DECLINE(Cause.WORKER, move(PROCESSING, IGNORED)),
    /** A later event or a new configuration makes {@code select} match after all. */
    SELECT(Cause.WORKER, move(IGNORED, PENDING)),

    // A result that comes when no attempt waits for it; see LateResultRule

    /** The receiver reports a sent task as done. If it is held or a person has ended it, that is only reported. */
    LATE_SUCCESS(Cause.RECEIVER, move(List.of(PENDING, PROCESSING, FAILED), DELIVERED)),
    /** The receiver reports that the latest attempt has failed, and a retry is left. */
    LATE_FAILURE(Cause.RECEIVER, move(List.of(PENDING, PROCESSING), PENDING)),

    // Booking, which turns a payment's events into ledger entries and chooses the task that delivers each entry.
    // It keeps most holds. It ends that of a recovered copy once the webhook has come, and that of a booked suspect,
    // which the next claim holds again.

    /** The task is booked, and becomes due now or when the wait for its order ends. */
    SCHEDULE(Cause.BOOKING, move(List.of(PENDING, HELD), PENDING)),
    /** The task is booked, and the booking node leases it at once. */
    HAND_OVER(Cause.BOOKING, move(PENDING, PROCESSING)),
    /** Another task carries its entry. */
    SUPPRESS(Cause.BOOKING, move(List.of(PENDING, HELD), SUPPRESSED)),
    /** The route's {@code events} leave it out, or an operator has said that the shop has it. */
    IGNORE(Cause.BOOKING, move(List.of(PENDING, HELD), IGNORED)),
    /** Its entry has got an order, or may be applied and must arrive before its reversal. It gets all its retries. */
    REOPEN(Cause.BOOKING, move(List.of(PENDING, HELD, DELIVERED, FAILED), PENDING)),
    /** Its entry was voided or moved. */
    WITHDRAW(
            Cause.BOOKING,
            move(List.of(PENDING, HELD, FAILED, IGNORED, RESOLVED, CANCELLED, WITHDRAWN), WITHDRAWN),
            move(REJECTED, REJECTED)),
    /** Its money may be booked by hand, so an operator is asked. Ending it may have answered an earlier question. */
    ASK(Cause.BOOKING, move(List.of(PENDING, HELD, REJECTED), HELD)),
    /** The answer says that it is to be delivered. */
    ANSWER_DELIVER(Cause.BOOKING, move(List.of(PENDING, HELD, REJECTED), PENDING)),
    /** The answer says that the receiver has its money by hand. */
    ANSWER_BOOKED(Cause.BOOKING, move(List.of(PENDING, HELD, REJECTED), RESOLVED)),
    /** The answer says that the ledger has its money already. */
    ANSWER_DUPLICATE(Cause.BOOKING, move(List.of(PENDING, HELD, REJECTED), REJECTED)),

    // Operators. A void or a move changes the payment, and reaches the task through booking

    /** A failed task starts again with all its retries. One that waits for a retry becomes due now. */
    RETRY(Cause.OPERATOR, move(List.of(PENDING, FAILED), PENDING)),
    /** Ends it unsent. A suspect with money must be held, released or voided first. A genuine event is released first. */
    RESOLVE(Cause.OPERATOR, move(PENDING, CANCELLED), move(HELD, REJECTED), move(FAILED, RESOLVED)),
    /** Sends it once more. A replay, the outcome probe and the repair of a plugin's order of events do so too. */
    RESEND(Cause.OPERATOR, move(List.of(DELIVERED, SUPPRESSED), PENDING)),
    /** Resolving a task that an operator is sending again leaves it delivered, as it was. */
    END_RESEND(Cause.OPERATOR, move(List.of(PENDING, FAILED), DELIVERED)),

    /** The receiver lacks the money that a person had declared booked by hand. */
    TAKE_BACK(Cause.OPERATOR, move(List.of(RESOLVED, CANCELLED), PENDING)),

    /** Ends a hold. "The shop has it" does too, and booking then ignores the task. */
    RELEASE(Cause.OPERATOR, move(HELD, PENDING)),
    /** Confirms that a suspect is real. One that is neither held nor failed loses only its mark. */
    RELEASE_SUSPECT(
            Cause.OPERATOR,
            move(List.of(PENDING, HELD, FAILED), PENDING),
            stay(PROCESSING, DELIVERED, SUPPRESSED, RESOLVED, CANCELLED, WITHDRAWN, IGNORED)),
    /** The endpoint's key is revoked, which makes the task a suspect. */
    REVOKE_KEY(
            Cause.OPERATOR,
            move(List.of(PENDING, HELD), HELD),
            stay(PROCESSING, DELIVERED, SUPPRESSED, FAILED, RESOLVED, CANCELLED, REJECTED, WITHDRAWN, IGNORED));

    /** Who causes an event. */
    public enum Cause {
        WORKER,
        RECEIVER,
        BOOKING,
        OPERATOR
    }

    private final Cause cause;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<TaskState, TaskState> next = new EnumMap<>(TaskState.class);

    TaskEvent(Cause cause, Moves... moves) {
        this.cause = cause;
        for (Moves some : moves) {
            next.putAll(some.next());
        }
    }

    private record Moves(Map<TaskState, TaskState> next) {}

    private static Moves move(TaskState from, TaskState to) {
        return move(List.of(from), to);
    }

    private static Moves move(List<TaskState> from, TaskState to) {
        return new Moves(from.stream().collect(Collectors.toMap(state -> state, _ -> to)));
    }

    private static Moves stay(TaskState... states) {
        return new Moves(Stream.of(states).collect(Collectors.toMap(state -> state, state -> state)));
    }

    public Cause cause() {
        return cause;
    }

    /** Empty if the event is refused or changes nothing. */
    public Optional<TaskState> after(TaskState state) {
        return Optional.ofNullable(next.get(state));
    }

    public boolean appliesTo(TaskState state) {
        return next.containsKey(state);
    }
}
