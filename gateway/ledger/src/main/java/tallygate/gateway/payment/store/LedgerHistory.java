package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.callback.EffectKind;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;

/**
 * Finds tasks by the ids of their payments, through the indexes of {@code async_task}. Its main use is the ledger's
 * <em>history</em>: the tasks that versions without a ledger stored. Those are booked in the background, a window of
 * ids at a time, and table {@code ledger_history} records how far that has come. Until it is complete, booking also
 * looks up the earlier tasks of each payment. The check, the rebuild and hand bookings look up tasks of any version.
 */
final class LedgerHistory {
    private static final String IS_COMPLETE = "SELECT is_complete FROM ledger_history";
    private static final String CURSOR = "SELECT last_task_id FROM ledger_history";
    private static final String ADVANCE =
            "UPDATE ledger_history SET last_task_id = ?, is_complete = ? WHERE last_task_id = ?";
    private static final String EARLIER = "payment_flags & {flag.ledger} = 0";
    private static final String OF_A_PAYMENT = EARLIER
            + " AND (effect_key IS NOT NULL OR effect_of IS NOT NULL OR payment_facts IS NOT NULL"
            + " OR payment_flags = 0 AND provider_txn_id <> '')";
    private static final String WINDOW = "SELECT id, " + OF_A_PAYMENT
            + " AS is_wanted FROM async_task FORCE INDEX (PRIMARY) WHERE id > ? ORDER BY id LIMIT ?";
    private static final String OF_ORDER =
            "SELECT id FROM async_task FORCE INDEX (k_biz) WHERE biz_id = ? AND " + OF_A_PAYMENT + " LIMIT 1000";
    private static final Lookups OF_EARLIER = Lookups.where(EARLIER);
    private static final Lookups OF_ALL = Lookups.where("TRUE");
    private static final List<EffectKind> NAMED_BY_ID =
            List.of(EffectKind.PAID, EffectKind.CAPTURED, EffectKind.AUTHORISED);

    /** The tasks of the next stretch of ids that belong to payments. */
    record Window(List<TaskId> tasks, long afterId, long lastId, boolean isLast) {}

    private LedgerHistory() {}

    /** Finds tasks by transaction, payment and effect. */
    private record Lookups(MultiRowSql byTransaction, MultiRowSql byPayment, MultiRowSql byEffect) {
        static Lookups where(String condition) {
            return new Lookups(
                    by("k_txn", "provider_txn_id", condition),
                    by("k_payment", "payment_ref", condition),
                    by("uk_effect", "effect_key", condition));
        }

        private static MultiRowSql by(String index, String column, String condition) {
            return MultiRowSql.of(
                    "SELECT id, source FROM async_task FORCE INDEX (%s) WHERE %s IN ((…)) AND %s"
                            .formatted(index, column, condition),
                    "?");
        }
    }

    static LedgerState state(JdbcSession session) throws SQLException {
        return session.prepare(IS_COMPLETE)
                .first(row -> row.getBoolean("is_complete") ? LedgerState.COMPLETE : LedgerState.ENTERING_HISTORY)
                .orElseThrow(() -> new IllegalStateException("table ledger_history has lost its row"));
    }

    static Window next(JdbcSession session, int rowsMax, int tasksMax) throws SQLException {
        long after = session.prepare(CURSOR).number();
        long last = after;
        List<TaskId> tasks = new ArrayList<>();
        int seen = 0;
        try (Row rows = session.prepare(WINDOW, last, rowsMax).rows()) {
            while (tasks.size() < tasksMax && rows.next()) {
                seen++;
                last = rows.getLong("id");
                if (rows.getBoolean("is_wanted")) {
                    tasks.add(new TaskId(last));
                }
            }
        }
        return new Window(tasks, after, last, seen < rowsMax && tasks.size() < tasksMax);
    }

    /** False if another node has moved the cursor meanwhile. */
    static boolean advance(JdbcSession session, Window window) throws SQLException {
        return session.update(ADVANCE, window.lastId(), window.isLast(), window.afterId()) == 1;
    }

    static List<TaskId> ofOrder(JdbcSession session, String order) throws SQLException {
        return session.prepare(OF_ORDER, IdColumns.column(order)).list(row -> new TaskId(row.getLong("id")));
    }

    /** The earlier tasks that share an id or an effect with these. A few of them may belong to other payments. */
    static Set<TaskId> related(JdbcSession session, Collection<PaymentTask> tasks) throws SQLException {
        return related(session, OF_EARLIER, tasks);
    }

    /** Like {@code related}, but finds the tasks of any version. */
    static Set<TaskId> allRelated(JdbcSession session, Collection<PaymentTask> tasks) throws SQLException {
        return related(session, OF_ALL, tasks);
    }

    /** The tasks with the transaction ids of these, which include those of their events on other routes. */
    static Set<TaskId> allOfEvents(JdbcSession session, Collection<PaymentTask> tasks) throws SQLException {
        return find(
                session,
                OF_ALL,
                tasks.stream().map(task -> task.event().account()).collect(Collectors.toSet())::contains,
                tasks.stream()
                        .map(task -> task.event().transactionId())
                        .filter(id -> !id.isEmpty())
                        .toList(),
                List.of());
    }

    /** The tasks of any version and account that name the payments of these. */
    static Set<TaskId> atAnyAccount(JdbcSession session, Collection<PaymentTask> tasks) throws SQLException {
        List<String> ids = tasks.stream()
                .flatMap(task -> task.fact().ids().stream().limit(1))
                .distinct()
                .toList();
        return find(session, OF_ALL, _ -> true, ids, List.of());
    }

    /** The tasks of any version that name this key of a payment. */
    static Set<TaskId> allNaming(JdbcSession session, String account, String key) throws SQLException {
        List<String> effectKeys = key.startsWith("#") ? List.of(account + ":" + key.substring(1)) : List.of();
        // A task that names no payment and does not carry its effect has only that effect's reference.
        List<String> ids = List.of(key, key.replaceFirst("^#[a-z-]+:", ""));
        return find(session, OF_ALL, account::equals, ids, effectKeys);
    }

    private static Set<TaskId> related(JdbcSession session, Lookups lookups, Collection<PaymentTask> tasks)
            throws SQLException {
        Set<String> accounts = new HashSet<>();
        Set<String> ids = new LinkedHashSet<>();
        Set<String> effectKeys = new LinkedHashSet<>();
        for (PaymentTask task : tasks) {
            ids.addAll(task.fact().ids());
            for (String account : task.accounts()) {
                accounts.add(account);
                for (String effect : effects(task)) {
                    effectKeys.add(account + ":" + effect);
                    effectKeys.add(account + task.scope() + ":" + effect);
                }
            }
        }
        return find(session, lookups, accounts::contains, ids, effectKeys);
    }

    private static Set<TaskId> find(
            JdbcSession session,
            Lookups lookups,
            Predicate<String> accounts,
            Collection<String> ids,
            Collection<String> effectKeys)
            throws SQLException {
        Set<TaskId> found = new HashSet<>();
        Row.Handler collect = row -> {
            if (accounts.test(EffectKeys.account(row.text("source")))) {
                found.add(new TaskId(row.getLong("id")));
            }
        };
        Batches.forEach(session, lookups.byTransaction(), IdColumns.columns(ids), collect);
        Batches.forEach(session, lookups.byPayment(), IdColumns.columns(ids), collect);
        Batches.forEach(session, lookups.byEffect(), IdColumns.columns(effectKeys), collect);
        return found;
    }

    private static List<String> effects(PaymentTask task) {
        List<String> effects = new ArrayList<>();
        for (String key : task.fact().keys()) {
            if (key.startsWith("#")) {
                effects.add(key.substring(1));
            } else {
                NAMED_BY_ID.forEach(kind -> effects.add(kind.code() + ":" + key));
            }
        }
        task.fact().report().map(Report::effect).ifPresent(effect -> effects.add(effect.toString()));
        return effects;
    }
}
