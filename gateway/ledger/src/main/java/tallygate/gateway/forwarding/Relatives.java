package tallygate.gateway.forwarding;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.store.KnownRefusals;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.TaskOrderingSql;

/**
 * Reads the relatives of a batch of tasks, without locks. A task's relatives share its order, or an id of its object
 * or payment. Example: the refund {@code re_1} of payment {@code pi_1} for order A-1 is related to every task that
 * names one of the three. Three callers need them:
 *
 * <pre>
 * Caller             Method        Question
 * a booking          inOrder       Which new tasks may run at once, without a claim?
 * a claim            ofCandidates  What does {@link PaymentClaim} need to know about these due tasks?
 * an ended attempt   nextAfter     Which waiting tasks should be woken?
 * </pre>
 *
 * <p>Reading takes one statement if there are no relatives, and usually two otherwise. A key is <em>long</em> if it has
 * more tasks than one statement reads, as when a customer stands in for the order. Only its unfinished tasks are read.
 */
public final class Relatives {
    private static final String COLUMNS = """
        o.id, o.created_at, o.route, o.biz_id, o.provider_txn_id, o.payment_ref, o.biz_type, o.event_type, o.occurred_at,
        o.payment_flags, o.status, o.wait_reason, o.lease_epoch, o.retry_count,
        o.lane <> %d AND o.next_retry_time <= UTC_TIMESTAMP(3) AS is_due,
        o.status = {task.pending} AND o.lease_epoch > 0 AND %s AS is_refused,
        TIMESTAMPDIFF(MICROSECOND, o.created_at, UTC_TIMESTAMP(3)) DIV 1000 AS age_millis
        """.formatted(LaneIds.BOOKING, TaskOrderingSql.IS_REFUSED);

    /** Reads at most two entries of each index, and no row. */
    private static final String HAS_RELATIVE = String.join(
            " OR ",
            Index.ORDER.hasOther("biz_id"),
            Index.OBJECT.hasOther("provider_txn_id"),
            Index.OBJECT.hasOther("payment_ref"),
            Index.PAYMENT.hasOther("provider_txn_id"),
            Index.PAYMENT.hasOther("payment_ref"));

    private static final String BY_ID = " FROM async_task o FORCE INDEX (PRIMARY) WHERE o.id IN ((…))";
    private static final MultiRowSql ALL =
            MultiRowSql.of("SELECT " + COLUMNS + ", " + HAS_RELATIVE + " AS has_relative" + BY_ID, "?");
    private static final MultiRowSql WITH_RELATIVE =
            MultiRowSql.of("SELECT " + COLUMNS + BY_ID + " AND (" + HAS_RELATIVE + ")", "?");

    private static final MultiRowSql BY_KEY =
            forEachIndex("FORCE INDEX (%1$s) WHERE o.%2$s IN ((…)) ORDER BY o.%2$s LIMIT ?");

    /** The server reads whichever is shorter: the keys' history, or the list of all unfinished tasks. */
    private static final MultiRowSql UNFINISHED = forEachIndex(
            "FORCE INDEX (%1$s, k_due) WHERE o.%2$s IN ((…)) AND o.status IN ({task.pending}, {task.processing}, ?)");

    /**
     * A byte that UTF-8 never has. It ends every list, because for a list of one key MariaDB sorts that key's whole
     * history.
     */
    private static final String NO_KEY = Character.toString(0xFF);

    private static final int ROWS_MIN = 32;
    private static final int ROWS_PER_KEY = 4;

    private enum Index {
        ORDER("k_biz", "biz_id"),
        OBJECT("k_txn", "provider_txn_id"),
        PAYMENT("k_payment", "payment_ref");

        private final String key;
        private final String column;

        Index(String key, String column) {
            this.key = key;
            this.column = column;
        }

        /** A scalar subquery, because the server may turn EXISTS into a scan of the whole index. */
        String hasOther(String own) {
            return "(o.%3$s <> '' AND o.%3$s IS NOT NULL AND (SELECT 1 FROM async_task r FORCE INDEX (%1$s) WHERE r.%2$s = o.%3$s AND r.id <> o.id LIMIT 1) IS NOT NULL)"
                    .formatted(key, column, own);
        }
    }

    /** @param value one character for each stored byte, so that keys sort as in their index */
    private record Key(Index index, String value) {}

    private record Match(Key key, QueuedTask task) {}

    private final Map<TaskId, QueuedTask> batch = new HashMap<>();
    private final Map<TaskId, Set<Key>> keys = new HashMap<>();
    private final Map<Key, List<QueuedTask>> found = new HashMap<>();
    private final Set<Key> longKeys = new HashSet<>();

    private Relatives() {}

    /** @param tasks those that are about to be leased, each with its payment's facts */
    static Relatives ofCandidates(JdbcSession session, Map<TaskId, PaymentInfo> tasks, boolean isFailureBlocking)
            throws SQLException {
        var relatives = new Relatives();
        Batches.forEach(session, ALL, tasks.keySet(), row -> {
            QueuedTask task = read(row);
            relatives.batch.put(task.id(), task);
            // Only two ids are indexed and decide the turn. A late state is looked for under all of them.
            List<String> ids = task.isPrompt()
                    ? List.of()
                    : tasks.getOrDefault(task.id(), PaymentInfo.NONE).ids().stream()
                            .map(id -> text(IdColumns.column(id)))
                            .toList();
            if (row.getBoolean("has_relative") || !task.ids().containsAll(ids)) {
                relatives.keys.put(task.id(), keysOf(task, ids));
            }
        });
        relatives.load(session, isFailureBlocking);
        return relatives;
    }

    /**
     * Those of the new tasks that may be leased without a claim. Each is stored already, so on every node it blocks the
     * later ones, before and after its lease is committed. The first row that fits decides.
     *
     * <pre>
     * The new task                                            Is leased  Why not
     * has a running or older pending relative on its route    no         A claim decides whose turn it is.
     * is prompt                                               yes
     * is an invoice or a Checkout of Stripe                   no         It may undo its subscription's state.
     * has a newer relative that a plugin may get first        no         It may be a late state.
     * has a long key                                          no         Its finished relatives were not read.
     * is anything else                                        yes
     * </pre>
     */
    public static Set<TaskId> inOrder(JdbcSession session, Map<TaskId, PaymentInfo> tasks) throws SQLException {
        Relatives relatives = ofCandidates(session, tasks, false);
        return relatives.batch.values().stream()
                .filter(task ->
                        task.isPrompt() || (relatives.isNewest(task) && !StripeEvents.setsSubscription(task.type())))
                .filter(task -> relatives.of(task).stream().noneMatch(other -> other.mayRunBefore(task)))
                .map(QueuedTask::id)
                .collect(Collectors.toSet());
    }

    /**
     * The tasks whose turn may have come now that these attempts have ended. Waking too many is harmless, because the
     * claim decides. The first row that fits decides.
     *
     * <pre>
     * A relative of the ended task                              Is woken
     * is on another route                                       no
     * is finished, running, held, or waits for its retry        no
     * is blocked by a waiting one that is neither refused       no
     *   nor unwanted
     * is anything else                                          yes
     * </pre>
     */
    static Set<TaskId> nextAfter(JdbcSession session, List<TaskId> ended, KnownRefusals refusals) throws SQLException {
        var relatives = new Relatives();
        List<QueuedTask> tasks = Batches.list(session, WITH_RELATIVE, ended, Relatives::read);
        tasks.forEach(task -> relatives.keys.put(task.id(), keysOf(task, List.of())));
        relatives.load(session, false);
        Set<TaskId> next = new TreeSet<>();
        for (QueuedTask task : tasks) {
            List<QueuedTask> waiting = relatives.of(task).stream()
                    .filter(other -> other.awaitsTurn() && other.queuesWith(task))
                    .toList();
            List<QueuedTask> impassable = waiting.stream()
                    .filter(other -> !other.progress().isRefused() && !refusals.isUnwanted(other.route(), other.type()))
                    .toList();
            waiting.stream()
                    .filter(other -> impassable.stream().noneMatch(before -> before.blocks(other, false)))
                    .forEach(other -> next.add(other.id()));
        }
        return next;
    }

    QueuedTask candidate(TaskId id) {
        QueuedTask task = batch.get(id);
        if (task == null) {
            throw new IllegalStateException("task " + id + " vanished under its lock");
        }
        return task;
    }

    /** On any route, oldest first. */
    List<QueuedTask> of(QueuedTask task) {
        Map<Arrival, QueuedTask> others = new TreeMap<>();
        for (Key key : keys.getOrDefault(task.id(), Set.of())) {
            found.getOrDefault(key, List.of()).forEach(other -> others.put(other.arrival(), other));
        }
        others.remove(task.arrival());
        return List.copyOf(others.values());
    }

    /** True if the shop can have had no newer event of this payment. The caller checks subscriptions. */
    boolean isNewest(QueuedTask task) {
        return Collections.disjoint(longKeys, keys.getOrDefault(task.id(), Set.of()))
                && of(task).stream()
                        .noneMatch(other -> other.flags().route().forwardsOriginal() && other.mayOvertake(task));
    }

    /** An id is one task's object and another's payment, so it is looked for in both indexes. */
    private static Set<Key> keysOf(QueuedTask task, List<String> furtherIds) {
        Set<Key> own = new HashSet<>();
        if (!task.order().isEmpty()) {
            own.add(new Key(Index.ORDER, task.order()));
        }
        Stream.concat(task.ids().stream(), furtherIds.stream()).forEach(id -> {
            own.add(new Key(Index.OBJECT, id));
            own.add(new Key(Index.PAYMENT, id));
        });
        return own;
    }

    /**
     * Reads each index in key order up to a limit. The key at which it stops is long, and the next round goes on after
     * it. Example: of the orders A, B and C, the limit is reached within B. A is then complete, B is long, and C is
     * left for the next round. At the end, the unfinished tasks of the long keys are read.
     */
    private void load(JdbcSession session, boolean isFailureBlocking) throws SQLException {
        Set<Key> unread = new HashSet<>();
        keys.values().forEach(unread::addAll);
        while (!unread.isEmpty()) {
            List<Key> part = take(unread);
            int limit = ROWS_MIN + ROWS_PER_KEY * width(part);
            List<Match> matches = query(session, BY_KEY, part, limit);
            for (Index index : Index.values()) {
                List<String> read = values(matches.stream().map(Match::key).toList(), index);
                if (read.size() == limit) {
                    String last = Collections.max(read);
                    longKeys.add(new Key(index, last));
                    part.stream()
                            .filter(key -> key.index() == index && key.value().compareTo(last) > 0)
                            .forEach(unread::add);
                }
            }
            matches.stream().filter(match -> !longKeys.contains(match.key())).forEach(this::add);
        }
        unread.addAll(longKeys);
        TaskStatus blocking = isFailureBlocking ? TaskStatus.FAILED : TaskStatus.PROCESSING;
        while (!unread.isEmpty()) {
            query(session, UNFINISHED, take(unread), blocking.code()).forEach(this::add);
        }
    }

    private void add(Match match) {
        found.computeIfAbsent(match.key(), _ -> new ArrayList<>()).add(match.task());
    }

    /** Removes as many keys as fit in one statement. */
    private static List<Key> take(Set<Key> unread) {
        List<Key> part = unread.stream().limit(MultiRowSql.MAX - 1).toList();
        part.forEach(unread::remove);
        return part;
    }

    private static List<String> values(List<Key> keys, Index index) {
        return keys.stream().filter(key -> key.index() == index).map(Key::value).toList();
    }

    /** The length of the longest list of keys. */
    private static int width(List<Key> keys) {
        return Stream.of(Index.values())
                .mapToInt(index -> values(keys, index).size())
                .max()
                .orElseThrow();
    }

    /** @param last the parameter that follows each list of keys */
    private static List<Match> query(JdbcSession session, MultiRowSql sql, List<Key> keys, int last)
            throws SQLException {
        int size = MultiRowSql.roundUp(width(keys) + 1);
        Params params = session.prepare(sql.exactly(size));
        for (Index index : Index.values()) {
            List<String> values = values(keys, index);
            for (int i = 0; i < size; i++) {
                String value = i < values.size() ? values.get(i) : NO_KEY;
                params.add(value.getBytes(StandardCharsets.ISO_8859_1));
            }
            params.add(last);
        }
        return params.list(row -> {
            Index index = Index.valueOf(row.getString("found_by"));
            return new Match(new Key(index, text(row.bytes(index.column))), read(row));
        });
    }

    /** @param condition a format that gets the index's name and its column */
    private static MultiRowSql forEachIndex(String condition) {
        return MultiRowSql.of(
                Stream.of(Index.values())
                        .map(index -> "(SELECT '" + index + "' AS found_by, " + COLUMNS + " FROM async_task o "
                                + condition.formatted(index.key, index.column) + ")")
                        .collect(Collectors.joining(" UNION ALL ")),
                "?");
    }

    private static String text(byte[] column) {
        return new String(column, StandardCharsets.ISO_8859_1);
    }

    private static QueuedTask read(Row row) throws SQLException {
        return new QueuedTask(
                new Arrival(row.instant("created_at"), new TaskId(row.getLong("id"))),
                row.getString("route"),
                text(row.bytes("biz_id")),
                Stream.of(text(row.bytes("provider_txn_id")), text(row.bytes("payment_ref")))
                        .filter(id -> !id.isEmpty())
                        .toList(),
                row.getString("biz_type"),
                row.getString("event_type"),
                row.optionalInstant("occurred_at"),
                PaymentInfo.NONE.withFlags(row.getInt("payment_flags")),
                new QueuedTask.Progress(
                        TaskStatus.of(row.getInt("status")),
                        WaitReason.of(row.getInt("wait_reason")),
                        row.getInt("lease_epoch"),
                        row.getInt("retry_count"),
                        row.getBoolean("is_due"),
                        row.getBoolean("is_refused"),
                        Duration.ofMillis(row.getLong("age_millis"))));
    }
}
