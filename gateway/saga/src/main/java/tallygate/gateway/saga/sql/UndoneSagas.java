package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.payment.OrderMoney;
import tallygate.gateway.saga.payment.StartingPayment;
import tallygate.gateway.saga.payment.UndoneSaga;
import tallygate.gateway.saga.store.TimeSpan;
import tallygate.gateway.task.EffectKeys;

/**
 * Opens the discrepancy {@code paid-but-undone} while the order of a rolled-back saga still holds the customer's money,
 * and closes it once the money is refunded or another saga answers for it. {@link UndoneSaga} decides; this class reads
 * its input and applies its verdict. A row of {@code saga_undone} says when a saga is checked next.
 */
final class UndoneSagas {
    private static final int BATCH = 100;
    private static final int REASON_CHARS_MAX = 300;
    private static final String KIND = DiscrepancyKind.PAID_BUT_UNDONE.code();
    /**
     * A route need not deliver refunds, so the ledger is read again: often at first, and less often as the saga ages.
     */
    private static final Duration RECHECK_MIN = Duration.ofSeconds(15);

    private static final Duration RECHECK_MAX = Duration.ofMinutes(5);
    private static final Duration RECHECK_REFUNDED = Duration.ofHours(12);
    /** How long after the rollback a refund that fails reopens the discrepancy, on a route that delivers no refunds. */
    private static final Duration WATCH_REFUNDED = Duration.ofDays(30);

    /** Schedules a check. A saga that no task started and whose order has no payment needs none. */
    private static final MultiRowSql WATCH = MultiRowSql.of("""
        INSERT INTO saga_undone (saga_row)
        SELECT s.id FROM saga_instance s
         WHERE s.id IN ((…)) AND (s.task_id IS NOT NULL OR EXISTS (SELECT 1 FROM saga_payment p WHERE p.biz_id = s.biz_id))
        ON DUPLICATE KEY UPDATE check_at = NULL
        """, "?");

    private static final String DUE =
            "SELECT saga_row FROM saga_undone WHERE check_at IS NULL OR check_at <= UTC_TIMESTAMP(3) ORDER BY check_at"
                    + " LIMIT "
                    + BATCH;
    private static final String WATCHED = """
        SELECT s.task_id, s.last_error AS why, s.last_error_sentence AS why_sentence,
                   TIMESTAMPDIFF(SECOND, s.updated_at, UTC_TIMESTAMP(3)) AS age_seconds,
               u.discrepancy_id, COALESCE(d.source, '') AS source, COALESCE(d.reference, '') AS reference
          FROM saga_undone u JOIN saga_instance s ON s.id = u.saga_row LEFT JOIN discrepancy d ON d.id = u.discrepancy_id
         WHERE u.saga_row = ?
        """;
    private static final String LAST_STEP = """
        SELECT step_name, IF(action_status = {step.failed}, last_error, NULL) AS error,
                   IF(action_status = {step.failed}, last_error_sentence, NULL) AS error_sentence
              FROM saga_log
         WHERE saga_id = ? AND request_id NOT LIKE '%:c:%'
         ORDER BY action_status <> {step.failed}, action_status = {step.done}, step_seq DESC LIMIT 1
        """;
    /** The order's payments. An entry names only the main route's task, so other tasks are matched by effect key. */
    private static final String PAYMENTS = """
        SELECT e.account, e.effect_key, e.payment_id, e.delta_minor, e.currency, e.task_id,
               COALESCE(t.source, '') AS task_source, COALESCE(t.effect_key, '') AS task_effect
          FROM ledger_entry e FORCE INDEX (k_order) LEFT JOIN async_task t ON t.id = ?
         WHERE e.order_id = ? AND e.delta_minor > 0
        """;

    /** The tasks of the given task's order and route that have an effect key. */
    private static final String OF_SAME_ROUTE = """
        SELECT t.id, t.effect_key, t.status = {task.success} AS is_done
          FROM async_task own STRAIGHT_JOIN async_task t FORCE INDEX (k_biz) ON t.biz_id = own.biz_id AND t.route = own.route
         WHERE own.id = ? AND t.effect_key IS NOT NULL AND t.status <> {task.compensated}
        """;

    private static final String CHECK_IN =
            "UPDATE saga_undone SET discrepancy_id = ?, check_at = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND WHERE"
                    + " saga_row = ?";
    private static final String FORGET = "DELETE FROM saga_undone WHERE saga_row = ?";

    private record Watched(
            long row,
            OptionalLong task,
            Sentence why,
            Duration age,
            OptionalLong discrepancy,
            String source,
            String reference) {}

    private record Delivery(long task, String effectKey, boolean isDone) {}

    private record LastStep(String name, Sentence error) {}

    private static final String POSTPONE =
            "UPDATE saga_undone SET check_at = UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE WHERE saga_row = ?";

    private final Transactor transactor;
    private final PayloadCipher cipher;
    private final DiscrepancyWriter discrepancies;

    UndoneSagas(Transactor transactor, PayloadCipher cipher, DiscrepancyWriter discrepancies) {
        this.cipher = cipher;
        this.transactor = transactor;
        this.discrepancies = discrepancies;
    }

    /** Has the saga checked at once. The caller has locked its row. */
    static void watch(JdbcSession session, long row) throws SQLException {
        watch(session, List.of(row));
    }

    static void watch(JdbcSession session, List<Long> rows) throws SQLException {
        Batches.updateAll(session, WATCH, rows);
    }

    /** @return whether more are due */
    boolean checkDue(Function<String, PaymentFeed> feeds) {
        List<Long> due = transactor.list("find undone sagas", row -> row.getLong("saga_row"), DUE);
        for (long row : due) {
            transactor.transaction("check undone saga", session -> check(session, row, feeds));
        }
        return due.size() == BATCH;
    }

    /** @return the number of rows changed in {@code saga_undone}, which is 0 if another node was first */
    private int check(JdbcSession session, long row, Function<String, PaymentFeed> feeds) throws SQLException {
        List<SagaSnapshot> readable = SagaRows.snapshots(session, cipher, List.of(row));
        if (readable.isEmpty()) {
            return session.update(POSTPONE, row);
        }
        SagaSnapshot saga = readable.getFirst();
        OrderSagas order = OrderSagas.lock(session, saga);
        Optional<Watched> found = session.prepare(WATCHED, row)
                .first(one -> new Watched(
                        row,
                        one.optionalLong("task_id"),
                        ErrorColumns.read(one, "why"),
                        Duration.ofSeconds(one.getLong("age_seconds")),
                        one.optionalLong("discrepancy_id"),
                        one.text("source"),
                        one.text("reference")));
        if (found.isEmpty()) {
            return 0;
        }
        Watched watched = found.get();
        LastStep step = session.prepare(LAST_STEP, saga.id().value())
                .first(one -> new LastStep(one.getString("step_name"), ErrorColumns.read(one, "error")))
                .orElse(new LastStep("–", Sentence.EMPTY));
        OrderMoney money = order.money(feeds.apply(saga.type()));
        List<UndoneSaga.Other> others = order.sagas().stream()
                .filter(other -> other.type().equals(saga.type()) || money.isShared(saga.type(), other.type()))
                .filter(other -> other.row() != row && !other.wasCancelledUnbegun())
                .map(other -> new UndoneSaga.Other(other.row(), other.id(), other.status(), other.task()))
                .toList();
        // If this saga was cancelled before its first step, the money is reported for the saga that waited for it.
        // Otherwise an operator could run this one again, and ship an order that never began.
        Optional<UndoneSaga.Other> begun = others.reversed().stream()
                .filter(other -> other.task().isEmpty())
                .findFirst()
                .filter(other -> other.status().isRolledBack());
        if (begun.isPresent()
                && order.sagas().stream().anyMatch(own -> own.row() == row && own.wasCancelledUnbegun())) {
            return apply(session, watched, new UndoneSaga.Verdict.Superseded(begun.get()));
        }
        Sentence reason = (step.error().isEmpty() ? watched.why() : step.error())
                .mapTexts(text -> TextColumns.truncate(text, REASON_CHARS_MAX));
        Optional<StartingPayment> payment = startingPayment(session, saga, watched.task());
        UndoneSaga.Verdict verdict =
                new UndoneSaga(saga, watched.task(), payment, others, step.name(), reason, money).verdict();
        if (verdict instanceof UndoneSaga.Verdict.Report(DiscrepancyFinding finding)) {
            verdict = new UndoneSaga.Verdict.Report(SagaPauses.lastRestore(session, saga)
                    .map(downtime -> withWarning(finding, downtime))
                    .orElse(finding));
        }
        // If a refund stopped this saga, keep checking until the route delivers that refund, which may start a saga.
        if (payment.isPresent()
                && step.error().is(Cause.MONEY_BACK)
                && !saga.bizId().isEmpty()
                && !reportTakenBack(order, saga, watched, payment.get(), money)
                && verdict instanceof UndoneSaga.Verdict.NoMoney) {
            verdict = new UndoneSaga.Verdict.Undecided();
        }
        return apply(session, watched, verdict);
    }

    /**
     * Reports each saga that the route has started for a refund or dispute which also stopped the payment's own saga.
     * The shop may then take back money that it never booked.
     *
     * @return false while such a saga is still to start
     */
    private boolean reportTakenBack(
            OrderSagas order, SagaSnapshot saga, Watched watched, StartingPayment payment, OrderMoney money)
            throws SQLException {
        List<Delivery> deliveries = order.session()
                .prepare(OF_SAME_ROUTE, watched.task())
                .list(row -> new Delivery(row.getLong("id"), row.text("effect_key"), row.getBoolean("is_done")));
        boolean isComplete = true;
        for (Delivery delivery : deliveries) {
            Optional<Money> amount = money.takenFrom(payment, delivery.effectKey());
            isComplete &= amount.isEmpty() || delivery.isDone();
            for (OrderSagas.Saga other : order.sagas()) {
                if (amount.isPresent() && other.task().equals(OptionalLong.of(delivery.task()))) {
                    Sentence text = Sentence.of(
                            "saga.taken-back",
                            saga.bizId(),
                            saga.id().value(),
                            payment.amount().text(),
                            other.id().value(),
                            amount.get().text());
                    discrepancies
                            .opener()
                            .open(
                                    order.session(),
                                    DiscrepancyFinding.of(
                                                    DiscrepancyKind.CORRECTION_UNDELIVERED.code(),
                                                    EffectKeys.account(payment.source()),
                                                    "saga:" + saga.id() + " #" + delivery.task(),
                                                    "saga",
                                                    text)
                                            .about(delivery.task(), saga.bizId())
                                            .withOurs(
                                                    OptionalLong.of(amount.get().minor()),
                                                    amount.get().currency()));
                    break;
                }
            }
        }
        return isComplete;
    }

    /** The saga's input names the payment. Once that is erased the ledger does, since a refund can still fail. */
    private static Optional<StartingPayment> startingPayment(JdbcSession session, SagaSnapshot saga, OptionalLong task)
            throws SQLException {
        if (saga.payload().length > 0 || task.isEmpty() || saga.bizId().isEmpty()) {
            return StartingPayment.of(saga);
        }
        List<StartingPayment> found = new ArrayList<>();
        session.prepare(PAYMENTS, task, IdColumns.column(saga.bizId())).forEach(row -> {
            String key = row.text("effect_key");
            String taskKey =
                    EffectKeys.account(row.text("task_source")) + ":" + EffectKeys.effect(row.text("task_effect"));
            if (row.getLong("task_id") == task.getAsLong() || key.equals(taskKey)) {
                var amount = new Money(row.getLong("delta_minor"), row.getString("currency"));
                found.add(new StartingPayment(row.text("account"), key, row.text("payment_id"), amount));
            }
        });
        return found.stream().findFirst();
    }

    /** Warns that a saga lost in a restore may have shipped the order, so that a rerun or a refund would be wrong. */
    private static DiscrepancyFinding withWarning(DiscrepancyFinding finding, TimeSpan downtime) {
        Sentence text = Sentence.of("saga.undone-after-restore", downtime.to().truncatedTo(ChronoUnit.SECONDS))
                .then(finding.sentence());
        return DiscrepancyFinding.of(finding.kind(), finding.source(), finding.reference(), finding.statement(), text)
                .about(finding.task(), finding.bizId())
                .withOurs(finding.oursMinor(), finding.currency());
    }

    private int apply(JdbcSession session, Watched watched, UndoneSaga.Verdict verdict) throws SQLException {
        return switch (verdict) {
            case UndoneSaga.Verdict.Report(DiscrepancyFinding finding) -> {
                DiscrepancyStore.Opened opened = discrepancies.opener().open(session, finding);
                if (!watched.discrepancy().equals(OptionalLong.of(opened.id()))) {
                    resolve(session, watched, Sentence.of("note.more-money", opened.id()));
                }
                yield opened instanceof DiscrepancyStore.Opened.Settled
                        ? session.update(FORGET, watched.row())
                        : checkAgain(session, watched, OptionalLong.of(opened.id()), RECHECK_MAX);
            }
            case UndoneSaga.Verdict.Undecided _ -> checkAgain(session, watched, watched.discrepancy(), RECHECK_MIN);
            case UndoneSaga.Verdict.NoMoney(boolean hadMoney) -> {
                resolve(session, watched, Sentence.of("note.money-gone"));
                yield hadMoney && watched.age().compareTo(WATCH_REFUNDED) < 0
                        ? session.update(CHECK_IN, watched.discrepancy(), RECHECK_REFUNDED, watched.row())
                        : session.update(FORGET, watched.row());
            }
            case UndoneSaga.Verdict.Superseded(UndoneSaga.Other by) -> {
                resolve(
                        session,
                        watched,
                        Sentence.of(
                                by.status().isRolledBack() ? "note.saga-reported-instead" : "note.saga-completed",
                                by.id()));
                if (by.status().isRolledBack()) {
                    watch(session, by.row());
                }
                yield session.update(FORGET, watched.row());
            }
        };
    }

    private static int checkAgain(JdbcSession session, Watched watched, OptionalLong discrepancy, Duration longest)
            throws SQLException {
        long seconds = Math.clamp(watched.age().toSeconds() / 60, RECHECK_MIN.toSeconds(), longest.toSeconds());
        return session.update(CHECK_IN, discrepancy, Duration.ofSeconds(seconds), watched.row());
    }

    private void resolve(JdbcSession session, Watched watched, Sentence how) throws SQLException {
        if (watched.discrepancy().isPresent()) {
            discrepancies.resolver().resolve(session, watched.source(), watched.reference(), KIND, how);
        }
    }
}
