package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.HandQuestion.Side;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.HandAnswers;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.LongIds;

/**
 * Reads and writes table {@code hand_question}, inside the caller's transaction. A row is a {@link HandQuestion}: it
 * asks an operator whether a provider's movement and a hand booking are the same money. Example: a refund of 7.00 was
 * booked by hand, and a webhook then reports a refund of 7.00 for that order. Its task is held, and a discrepancy asks.
 *
 * <p>An answer reaches this table in two steps. First the operator resolves the discrepancy, which means "same money",
 * or releases the task, which means "another movement". Then the next booking of the payment notices that, and stores
 * it in the column {@code answer}. In between, the answer is <em>pending</em>: that column is still {@code NONE}, and
 * only the discrepancy or the task shows it. A question whose {@code outcome} is {@code NOTHING} holds no task, and so
 * takes no answer.
 */
final class HandQuestions {
    private static final String KIND = "d.kind = '" + LedgerFindings.BOOKED_BY_HAND + "'";
    private static final String DISCREPANCY =
            " discrepancy d ON d.source = q.account AND d.reference = q.reference AND " + KIND;
    /** Only an operator's resolution is an answer. {@code RECONCILE} is the actor when the gateway resolves it. */
    private static final String IS_RESOLVED =
            "d.status = {discrepancy.resolved} AND d.resolved_by <> '" + DiscrepancyStore.RECONCILE.name() + "'";

    private static final String PENDING_SAME = "SELECT 1 FROM hand_question q STRAIGHT_JOIN" + DISCREPANCY
            + " WHERE q.answer = 'NONE' AND q.task_id = ? AND q.outcome <> 'NOTHING' AND " + IS_RESOLVED;

    private static final String PENDING_ANOTHER = """
        SELECT 1 FROM hand_question q STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = q.task_id
         WHERE q.account = ? AND q.reference = ? AND q.answer = 'NONE' AND q.outcome <> 'NOTHING'
           AND t.status = {task.pending} AND t.wait_reason <> {wait.held} AND t.payment_flags & {flag.awaits_booking} <> 0
        """;

    private static final String SELECT =
            "SELECT q.*, " + IS_RESOLVED + " AS is_resolved FROM hand_question q LEFT JOIN" + DISCREPANCY + " WHERE ";
    private static final String FIND = SELECT + "q.account = ? AND q.reference = ?";
    private static final MultiRowSql BY_BOOKING = MultiRowSql.of(SELECT + "q.booking_id IN ((…))", "?");
    private static final MultiRowSql BY_TASK = MultiRowSql.of(SELECT + "q.answer = 'NONE' AND q.task_id IN ((…))", "?");

    /**
     * Version 0.5.0 had no such table. Its questions are only discrepancies, named after the movement that waits, and
     * are called <em>inherited</em> here.
     */
    private static final String INHERITED = "SELECT d.biz_id, d.ours_minor, " + IS_RESOLVED
            + " AS is_resolved FROM discrepancy d WHERE d.source = ? AND d.reference = ? AND d.task_id = ? AND " + KIND
            + " AND (d.status <> {discrepancy.resolved} OR " + IS_RESOLVED + ")";

    private static final MultiRowSql INHERITED_RESOLVED = MultiRowSql.of(
            "SELECT source, reference, task_id, biz_id, ours_minor FROM discrepancy d FORCE INDEX (k_order) WHERE"
                    + " biz_id IN ((…)) AND status = {discrepancy.resolved} AND " + KIND,
            "?");

    private static final String SAVE = """
        INSERT INTO hand_question (account, reference, booking_id, overlong, task_id, is_part, outcome, answer,
                                   movement_effect, movement_order, movement_minor, movement_currency, movement_time,
                                   booking_effect, booking_order, booking_minor, booking_currency, booking_time)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        ON DUPLICATE KEY UPDATE task_id = VALUES(task_id), outcome = VALUES(outcome), answer = VALUES(answer)
        """;

    /**
     * Finds an adjustment that was sent to the shop, and that an operator has said is the same money as the movement.
     * The subquery gives the movement's order, from the row with task 0 that replacing a hand booking leaves behind.
     */
    private static final String REPLACED_ADJUSTMENT = """
        SELECT 1 FROM hand_booking h STRAIGHT_JOIN hand_question q ON q.booking_id = CAST(h.task_id AS BINARY)
         WHERE h.order_id = (SELECT order_id FROM hand_booking WHERE reference = ? AND kind = ? AND account = ? AND task_id = 0 AND state = 'CONFIRMED')
           AND h.task_id <> 0 AND NOT h.is_in_shop AND q.movement_effect = ? AND q.answer IN ('SAME', 'SAME_UNDELIVERED')
        """;

    private static final String FORGET =
            "DELETE FROM hand_question WHERE account = ? AND reference = ? AND answer IN ('NONE', 'NOT_NEEDED')";

    private final JdbcSession session;

    HandQuestions(JdbcSession session) {
        this.session = session;
    }

    Optional<HandQuestion> find(String account, String reference) throws SQLException {
        return session.prepare(FIND, IdColumns.column(account), IdColumns.column(reference))
                .first(HandQuestions::question);
    }

    /** Whether "same money" has been said about the task, and booking has yet to apply it. */
    boolean hasPendingAnswerSame(TaskId task) throws SQLException {
        return session.prepare(PENDING_SAME, task).exists();
    }

    /** Whether the question's task has been released, and booking has yet to apply that. */
    boolean hasPendingAnswerAnother(String account, String reference) throws SQLException {
        return session.prepare(PENDING_ANOTHER, IdColumns.column(account), IdColumns.column(reference))
                .exists();
    }

    /** Whether the provider's movement has replaced an adjustment that was sent to the receivers. */
    boolean hasReplacedDeliveredAdjustment(List<String> accounts, EffectKey movement) throws SQLException {
        for (String account : accounts) {
            if (session.prepare(
                            REPLACED_ADJUSTMENT,
                            IdColumns.column(movement.reference()),
                            movement.kindCode(),
                            IdColumns.column(account))
                    .addBytes(movement.toString())
                    .exists()) {
                return true;
            }
        }
        return false;
    }

    /** Reads all questions about the bookings, and the unanswered ones that hold the tasks. */
    HandAnswers.Stored read(Collection<HandBooking> bookings, Collection<PaymentTask> tasks) throws SQLException {
        List<HandQuestion> questions = new ArrayList<>();
        Set<HandQuestion.Id> resolved = new HashSet<>();
        Row.Handler collect = row -> {
            questions.add(question(row));
            if (row.getBoolean("is_resolved")) {
                resolved.add(questions.getLast().id());
            }
        };
        Batches.forEach(
                session,
                BY_BOOKING,
                IdColumns.columns(bookings.stream().map(HandBooking::id).toList()),
                collect);
        Batches.forEach(session, BY_TASK, tasks.stream().map(PaymentTask::id).toList(), collect);
        List<HandAnswers.Inherited> inherited = new ArrayList<>();
        for (PaymentTask task : tasks.stream().filter(PaymentTask::awaitsAnswer).toList()) {
            String account = task.event().account();
            String effect = task.info().ledger().effect();
            session.prepare(INHERITED, IdColumns.column(account), IdColumns.column(effect), task.id())
                    .forEach(row -> {
                        inherited.add(new HandAnswers.Inherited(
                                account, effect, task.id().value(), row.text("biz_id"), row.getLong("ours_minor")));
                        if (row.getBoolean("is_resolved")) {
                            resolved.add(inherited.getLast().id());
                        }
                    });
        }
        return new HandAnswers.Stored(questions, resolved, inherited, resolvedInherited(bookings));
    }

    /** Reads the resolved discrepancies on the open bookings' orders, which are all that 0.5.0 kept of an answer. */
    private List<HandAnswers.Inherited> resolvedInherited(Collection<HandBooking> bookings) throws SQLException {
        List<String> orders = bookings.stream()
                .filter(HandBooking::isOpen)
                .map(HandBooking::order)
                .filter(order -> !order.isEmpty())
                .distinct()
                .toList();
        return Batches.list(
                session,
                INHERITED_RESOLVED,
                IdColumns.columns(orders),
                row -> new HandAnswers.Inherited(
                        row.text("source"),
                        row.text("reference"),
                        row.getLong("task_id"),
                        row.text("biz_id"),
                        row.getLong("ours_minor")));
    }

    private static HandQuestion question(Row row) throws SQLException {
        return new HandQuestion(
                LongIds.text(row, "account"),
                LongIds.text(row, "reference"),
                row.getLong("task_id"),
                LongIds.text(row, "booking_id"),
                side(row, "movement_"),
                side(row, "booking_"),
                row.getBoolean("is_part"),
                HandQuestion.Outcome.valueOf(row.getString("outcome")),
                HandQuestion.Answer.valueOf(row.getString("answer")));
    }

    private static Side side(Row row, String prefix) throws SQLException {
        return new Side(
                EffectKey.parse(row.text(prefix + "effect")),
                row.text(prefix + "order"),
                row.has(prefix + "minor")
                        ? Optional.of(new Money(row.getLong(prefix + "minor"), row.getString(prefix + "currency")))
                        : Optional.empty(),
                row.instant(prefix + "time"));
    }

    void save(HandQuestion question) throws SQLException {
        var overlong = new LongIds();
        Params values = session.prepare(SAVE)
                .addBlob(overlong.column("account", question.account()))
                .addBlob(overlong.column("reference", question.reference()))
                .addBlob(overlong.column("booking_id", question.bookingId()))
                .addBlob(overlong.bytes())
                .addAll(
                        question.task(),
                        question.isPart(),
                        question.outcome().name(),
                        question.answer().name());
        for (Side side : List.of(question.movement(), question.booking())) {
            values.addBytes(side.effect().toString())
                    .addBytes(side.order())
                    .add(side.amount().stream().mapToLong(Money::minor).findFirst())
                    .add(side.amount().map(Money::currency).orElse(""))
                    .add(side.time());
        }
        values.update();
    }

    /** Deletes the question, unless it has an answer. */
    void forget(String account, String reference) throws SQLException {
        session.update(FORGET, IdColumns.column(account), IdColumns.column(reference));
    }
}
