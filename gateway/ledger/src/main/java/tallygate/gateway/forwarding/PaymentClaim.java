package tallygate.gateway.forwarding;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.ClaimTurns;
import tallygate.gateway.task.store.KnownRefusals;
import tallygate.gateway.task.store.LeasedRows;
import tallygate.gateway.task.work.Ordering;

/**
 * Decides which of the due tasks that one claim has locked may start now, on a route that sends the events of each
 * payment one at a time. The others are parked until their turn.
 *
 * <p>A task's <em>relatives</em> share its order number or a provider's id. A task is <em>refused</em> if its latest
 * response, such as 400 or 500, may concern only that event. It is <em>unwanted</em> if a working plugin has always
 * refused its event type.
 */
final class PaymentClaim {
    private final JdbcSession session;
    private final Ordering ordering;
    private final KnownRefusals refusals;
    private final ClaimTurns turns;

    /** Refused tasks that must be attempted again before another may pass them. */
    private final Set<TaskId> attemptFirst = new TreeSet<>();

    PaymentClaim(JdbcSession session, Ordering ordering, KnownRefusals refusals) {
        this.session = session;
        this.ordering = ordering;
        this.refusals = refusals;
        this.turns = new ClaimTurns(ordering);
    }

    /**
     * Places the candidates oldest first. The first row that fits decides.
     *
     * <pre>
     * The candidate                                                        Goes
     * is blocked by no relative; an unwanted one blocks only its like      ahead
     * is blocked only by refused ones, and {@link RefusalOrder} lets it    ahead
     * is anything else                                                     behind
     * </pre>
     *
     * <p>Of those that go ahead, a refund or dispute then yields to its payment, and unwanted ones start last.
     */
    List<LeasedRows.Claimed> heads(List<LeasedRows.Claimed> locked) throws SQLException {
        Relatives relatives = Relatives.ofCandidates(
                session,
                locked.stream()
                        .collect(Collectors.toMap(
                                LeasedRows.Claimed::id, row -> row.task().payment())),
                ordering.isFailureBlocking());
        List<LeasedRows.Claimed> byArrival = new ArrayList<>(locked);
        byArrival.sort(Comparator.comparing(row -> relatives.candidate(row.id()).arrival()));
        for (LeasedRows.Claimed row : byArrival) {
            QueuedTask task = relatives.candidate(row.id());
            List<QueuedTask> before = relatives.of(task).stream()
                    .filter(other -> blocks(other, task))
                    .toList();
            boolean mustWait = !before.isEmpty() && !passes(row, task, before);
            turns.place(
                    isNoLateState(row.task(), task, relatives)
                            ? new LeasedRows.Claimed(row.task().inOrder(), row.due(), row.effectOf())
                            : row,
                    task.progress().age(),
                    mustWait);
        }
        parkRefundsBehindTheirPayments(relatives);
        turns.parkOthers(session);
        RefusedTasks.makeDue(session, attemptFirst);
        return turns.heads().stream()
                .sorted(Comparator.comparing(row -> isUnwanted(relatives.candidate(row.id()))))
                .toList();
    }

    /**
     * True if the shop cannot have had a newer event that this one would undo, which spares the delivery its own search
     * for one. An unwanted task needs that search unless it is prompt, because any event may have passed it.
     */
    private boolean isNoLateState(LeasedTask leased, QueuedTask task, Relatives relatives) {
        return task.isPrompt() || (relatives.isNewest(task) && !isUnwanted(task) && !billsSubscription(leased));
    }

    private static boolean billsSubscription(LeasedTask task) {
        return StripeEvents.setsSubscription(task.eventType())
                && !StripeEvents.subscriptionOf(task.eventType(), task.content())
                        .isEmpty();
    }

    /** A payment passes a refund or dispute that came first and was turned down. They must not start together. */
    private void parkRefundsBehindTheirPayments(Relatives relatives) {
        List<LeasedRows.Claimed> early = turns.heads().stream()
                .filter(row -> turns.heads().stream()
                        .anyMatch(other ->
                                takesBack(row.task(), other.task()) && !isUnwanted(relatives.candidate(other.id()))))
                .toList();
        early.forEach(turns::holdBack);
    }

    /** Unwanted events delay no others. Those that are due together keep their order, in case the shop is repaired. */
    private boolean blocks(QueuedTask other, QueuedTask task) {
        return other.blocks(task, ordering.isFailureBlocking())
                && (!isUnwanted(other) || (isUnwanted(task) && (other.isRunning() || other.awaitsTurn())));
    }

    private boolean isUnwanted(QueuedTask task) {
        return ordering.passesRefused() && refusals.isUnwanted(task.route(), task.type());
    }

    /** Whether the tasks before this one are all refused, and {@link RefusalOrder} lets it pass them. */
    private boolean passes(LeasedRows.Claimed row, QueuedTask task, List<QueuedTask> before) throws SQLException {
        if (!ordering.passesRefused()
                || before.stream()
                        .anyMatch(other -> !other.progress().isRefused() || isUnwanted(other) || isStarting(other))) {
            return false;
        }
        RefusalOrder.Decision decision = RefusedTasks.decide(session, row, task, before);
        attemptFirst.addAll(decision.attemptFirst());
        return decision.passes();
    }

    private boolean isStarting(QueuedTask task) {
        return turns.heads().stream().anyMatch(head -> head.id().equals(task.id()));
    }

    /** Whether the task is a refund or dispute of the other's payment or order. */
    private static boolean takesBack(LeasedTask task, LeasedTask other) {
        return (task.bizType().equals("refund") || task.bizType().equals("dispute"))
                && other.bizType().equals("payment")
                && ((!task.bizId().isEmpty() && task.bizId().equals(other.bizId()))
                        || !Collections.disjoint(
                                task.payment().ids(), other.payment().ids()));
    }
}
