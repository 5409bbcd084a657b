package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.task.LongIds;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** Reads an account's tasks for {@link Bookings}. */
final class BookedTasks {
    static final Comparator<LocalPayment> OLDEST_FIRST =
            Comparator.comparingLong(task -> task.id().value());

    private static final String COLUMNS = """
        SELECT t.id, t.endpoint, t.biz_id, t.effect_key, t.provider_txn_id, t.amount_minor, t.currency, t.status, t.payment_flags,
               t.overlong
        """;

    private static final String NOT_VOIDED = " AND t.payment_flags & {flag.voided} = 0";
    private static final MultiRowSql BY_ID = by("(PRIMARY) WHERE t.id IN ((…))");
    private static final MultiRowSql BY_EFFECT = by("(uk_effect) WHERE t.effect_key IN ((…))" + NOT_VOIDED);
    private static final MultiRowSql BY_ORDER = by("(k_biz) WHERE t.source = ? AND t.biz_id IN ((…))" + NOT_VOIDED);

    private static final List<MultiRowSql> BY_PAYMENT = List.of(
            byPayment("async_task e FORCE INDEX (k_txn)", "e.provider_txn_id"),
            byPayment("async_task e FORCE INDEX (k_payment)", "e.payment_ref"),
            byPayment(
                    "payment_reference r FORCE INDEX (k_reference) STRAIGHT_JOIN async_task e FORCE INDEX (PRIMARY) ON"
                            + " e.id = r.task_id",
                    "r.reference"));

    private final JdbcSession session;
    private final String source;

    BookedTasks(JdbcSession session, String source) {
        this.session = session;
        this.source = source;
    }

    private static MultiRowSql by(String indexAndCondition) {
        return MultiRowSql.of(COLUMNS + " FROM async_task t FORCE INDEX " + indexAndCondition, "?");
    }

    /** An event that repeats an effect stands for the task that carries it. */
    private static MultiRowSql byPayment(String from, String column) {
        return MultiRowSql.of(COLUMNS + """
             , %2$s AS asked_id, e.provider_txn_id AS event_txn, e.payment_ref AS event_payment
              FROM %1$s STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = COALESCE(e.effect_of, e.id)
             WHERE e.source = ? AND %2$s IN ((…))
            """.formatted(from, column) + NOT_VOIDED, "?");
    }

    Map<Long, LocalPayment> byIds(Collection<TaskId> ids) throws SQLException {
        Map<Long, LocalPayment> found = new HashMap<>();
        Batches.forEach(session, BY_ID, ids, row -> found.put(row.getLong("id"), task(row)));
        return found;
    }

    /** Includes ignored refunds and disputes, but no ignored payment. */
    Map<String, LocalPayment> byEffects(Collection<String> effects) throws SQLException {
        List<String> keys = Stream.concat(
                        effects.stream()
                                .map(effect -> EffectKeys.ignoredScope(source) + ":" + effect)
                                .filter(key -> !EffectKeys.collects(key)),
                        effects.stream().map(effect -> source + ":" + effect))
                .toList();
        Map<String, LocalPayment> found = new HashMap<>();
        Batches.forEach(session, BY_EFFECT, IdColumns.columns(keys), row -> {
            LocalPayment task = task(row);
            found.merge(task.effect(), task, (one, other) -> one.status() == TaskStatus.COMPENSATED ? other : one);
        });
        return found;
    }

    List<LocalPayment> byOrders(Collection<String> orders) throws SQLException {
        return Batches.list(session, BY_ORDER, IdColumns.columns(orders), BookedTasks::task, IdColumns.column(source));
    }

    /** Has only the ids with a task. A Stripe charge also finds the tasks of its PaymentIntent. */
    Map<String, List<LocalPayment>> byPayments(Collection<String> ids) throws SQLException {
        Map<String, Set<LocalPayment>> tasks = new HashMap<>();
        Map<String, String> intents = new HashMap<>();
        Row.Handler collect = row -> {
            String id = row.text("asked_id");
            LocalPayment task = task(row);
            if (!task.effect().isEmpty()
                    && (!task.collects() || row.text("effect_key").startsWith(source + ":"))) {
                tasks.computeIfAbsent(id, _ -> new HashSet<>()).add(task);
            }
            for (String other : List.of(row.text("event_txn"), row.text("event_payment"))) {
                if (RowIds.isStripeCharge(id) && other.startsWith("pi_")) {
                    intents.put(id, other);
                }
            }
        };
        loadByPayments(ids, collect);
        loadByPayments(Set.copyOf(intents.values()), collect);
        Map<String, List<LocalPayment>> found = new HashMap<>();
        for (String id : ids) {
            found.put(
                    id,
                    Stream.of(id, intents.getOrDefault(id, id))
                            .flatMap(key -> tasks.getOrDefault(key, Set.of()).stream())
                            .distinct()
                            .sorted(OLDEST_FIRST)
                            .toList());
        }
        found.values().removeIf(List::isEmpty);
        return found;
    }

    private void loadByPayments(Collection<String> ids, Row.Handler handler) throws SQLException {
        for (MultiRowSql query : BY_PAYMENT) {
            AccountKeys.forEach(session, query, source, ids, handler);
        }
    }

    private static LocalPayment task(Row row) throws SQLException {
        boolean isUnbooked =
                (row.getInt("payment_flags") & (Flag.WITHHELD.bit() | Flag.BOOKED.bit())) == Flag.WITHHELD.bit();
        return new LocalPayment(
                row.taskId("id"),
                row.getString("endpoint"),
                LongIds.text(row, "biz_id"),
                Bookings.effectOf(row),
                LongIds.text(row, "provider_txn_id"),
                isUnbooked ? OptionalLong.empty() : row.optionalLong("amount_minor"),
                row.getString("currency"),
                TaskStatus.of(row.getInt("status")),
                false);
    }
}
