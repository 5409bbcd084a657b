package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tallygate.callback.EffectKind;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.LoggedCorrection;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.store.LongIds;

/**
 * Reads the ledger. Every method may throw {@link tallygate.gateway.runtime.StoreException}.
 *
 * <p>Entries are clustered by time, so a period costs only its own rows.
 */
public final class LedgerStore {
    private static final int TEST_ENTRIES_MAX = 50_000;
    private static final String NEWEST_IS_TEST = "SELECT is_test FROM ledger_entry ORDER BY occurred_at DESC LIMIT 1";
    private static final String ALL_ARE_TESTS =
            "SELECT MIN(is_test) = 1 AND COUNT(*) < ? AS is_test FROM (SELECT is_test FROM ledger_entry ORDER BY"
                    + " occurred_at DESC LIMIT ?) newest";

    private static final String SELECT = """
        SELECT e.occurred_at, e.effect_key, e.account, e.provider, e.kind, e.delta_minor, e.currency, e.order_id, e.payment_id,
               e.corrects, e.task_id, e.is_test, e.is_unverified, e.entered_at, e.overlong, t.status, t.wait_reason, t.payment_flags, t.is_resend
          FROM ledger_entry e FORCE INDEX (%s)
          LEFT JOIN async_task t ON t.id = e.task_id
        """;
    private static final String OF_ORDER = SELECT.formatted("k_order")
            + " WHERE e.order_id = ? ORDER BY e.occurred_at, e.entered_at, e.effect_key LIMIT 5000";

    /** An empty list of accounts, or an empty currency, matches all. Account names contain no comma. */
    private static final String PAGE = SELECT.formatted("PRIMARY") + """
         WHERE e.occurred_at < ? AND (e.occurred_at > ? OR e.occurred_at = ? AND e.effect_key > ?) AND e.is_test = ?
           AND (? = '' OR FIND_IN_SET(e.account, CAST(? AS BINARY))) AND (? = '' OR e.currency = ?)
           AND e.entered_at >= ? AND e.entered_at < ?
         ORDER BY e.occurred_at, e.effect_key
         LIMIT ?
        """;

    private static final String WITHOUT_AMOUNT = """
        SELECT effect_key, currency, payment_flags, payment_facts
          FROM async_task FORCE INDEX (k_biz)
         WHERE biz_id = ? AND effect_key IS NOT NULL AND payment_flags & ({flag.booked} | {flag.additional_route} | {flag.voided}) = 0
           AND (amount_minor IS NULL OR payment_flags <> 0)
           AND NOT (status = {task.pending} AND wait_reason = {wait.held}) AND status <> {task.compensated}
        """;
    private static final String NEXT_KEY = """
        SELECT payment_key FROM payment FORCE INDEX (uk_key)
         WHERE payment_key >= ? AND LOCATE(':', payment_key) > 0
         ORDER BY payment_key
         LIMIT 1
        """;

    private static final String LIVE_ENTRY =
            "SELECT 1 FROM ledger_entry WHERE account = ? AND NOT is_test ORDER BY occurred_at DESC LIMIT 1";

    /**
     * @param until exclusive
     * @param accounts empty for all
     * @param currency empty for all
     * @param entered when the entries were entered, which for a correction is long after its time
     */
    public record Filter(
            Instant from, Instant until, List<String> accounts, String currency, boolean isTest, Period entered) {
        public Filter(Instant from, Instant until, List<String> accounts, String currency, boolean isTest) {
            this(from, until, accounts, currency, isTest, Period.ALWAYS);
        }
    }

    /** The last entry of the previous page. */
    public record Cursor(Instant time, String effectKey) {
        public static Cursor after(LedgerRow row) {
            return new Cursor(row.time(), row.effectKey());
        }

        /** @throws IllegalArgumentException if the text is not what {@link #text} returns */
        public static Cursor parse(String text) {
            String[] parts = text.split("_", 2);
            if (parts.length != 2 || !parts[0].matches("\\d{1,14}")) {
                throw new IllegalArgumentException("not a cursor of the ledger");
            }
            return new Cursor(Instant.ofEpochMilli(Long.parseLong(parts[0])), parts[1]);
        }

        public String text() {
            return time.toEpochMilli() + "_" + effectKey;
        }
    }

    public record Sum(String account, EffectKind kind, Money amount, long entries) {}

    private final Transactor database;

    public LedgerStore(Transactor database) {
        this.database = database;
    }

    /** Whether there are test entries and no live ones. False if there are too many test entries to tell quickly. */
    public boolean hasOnlyTestEntries() {
        return database.read(
                "look for live entries",
                session -> session.prepare(NEWEST_IS_TEST)
                                .first(row -> row.getBoolean("is_test"))
                                .orElse(false)
                        && session.prepare(ALL_ARE_TESTS, TEST_ENTRIES_MAX, TEST_ENTRIES_MAX)
                                .one(row -> row.getBoolean("is_test")));
    }

    public LedgerState state() {
        return database.read("read ledger state", LedgerHistory::state);
    }

    /** Oldest first. */
    public List<LedgerRow> ofOrder(String order) {
        return database.list("read order", LedgerStore::entry, OF_ORDER, IdColumns.column(order));
    }

    /** Oldest first. */
    public List<LedgerRow> page(Filter filter, Optional<Cursor> after, int limit) {
        Cursor start = after.orElse(new Cursor(filter.from(), ""));
        var period = new Period(start.time(), filter.until());
        String accounts = String.join(",", filter.accounts());
        return database.read("read ledger", session -> {
            List<Period> parts = filter.entered().from().equals(Period.ALWAYS.from())
                    ? List.of(period)
                    : new HourSums(session)
                            .partsEnteredSince(period, filter.entered().from());
            List<LedgerRow> rows = new ArrayList<>();
            for (int i = 0; i < parts.size() && rows.size() < limit; i++) {
                Period part = parts.get(i);
                byte[] afterKey = IdColumns.column(part.from().equals(start.time()) ? start.effectKey() : "");
                rows.addAll(session.prepare(PAGE, part.until(), part.from(), part.from(), afterKey, filter.isTest())
                        .addAll(accounts, accounts, filter.currency(), filter.currency())
                        .addAll(filter.entered().from(), filter.entered().until(), limit - rows.size())
                        .list(LedgerStore::entry));
            }
            return rows;
        });
    }

    /**
     * The sums of each period. An account, kind and currency may have several.
     *
     * @param periods in ascending order. One that is not summarised yet is read with one statement, so keep each to a day.
     */
    public Map<Period, List<Sum>> sums(List<Period> periods, boolean isTest) {
        return database.read("sum ledger", session -> new HourSums(session).of(periods, isTest));
    }

    /** Reads the period's entries, and makes sure that {@link #sums} agrees with them. */
    public void checkSums(Period period) {
        for (Optional<Period> rest = Optional.of(period); rest.isPresent(); ) {
            Period next = rest.get();
            rest = database.autocommit("check ledger sums", session -> new HourSums(session).check(next));
        }
    }

    /** By currency, how many of the order's effects have no entry because their amount is not known. */
    public Map<String, Long> unknownAmounts(String order) {
        return database.run("count effects without amount", Transactor.Mode.READ, session -> {
            Map<String, Long> counts = new TreeMap<>();
            session.prepare(WITHOUT_AMOUNT, IdColumns.column(order)).forEach(row -> {
                boolean movesMoney = EffectKeys.kind(row.text("effect_key"))
                        .filter(kind -> kind.sign() != 0)
                        .isPresent();
                if (movesMoney && PaymentColumns.read(row).reverses().isEmpty()) {
                    counts.merge(row.getString("currency"), 1L, Long::sum);
                }
            });
            return counts;
        });
    }

    /**
     * The payments that are known under these keys.
     *
     * @param keys any id of a payment, or {@link tallygate.gateway.ledger.EffectKey#lookupKey} of one of its effects
     * @throws IllegalArgumentException if one of them is damaged
     */
    public Map<String, Payment> payments(String account, Collection<String> keys) {
        return database.run("read payments", Transactor.Mode.READ, session -> payments(session, account, keys));
    }

    /** The latest corrections that have changed the order, oldest first. */
    public List<LoggedCorrection> correctionsOf(String order) {
        return database.read("read corrections", session -> OrderCorrections.of(session, order));
    }

    /** Leaves out the tasks that no correction applies to. */
    public Map<TaskId, Correction.Target> correctionTargets(List<TaskId> tasks) {
        return database.read("read correction targets", session -> Corrections.targets(session, tasks));
    }

    /**
     * What a correction of the task's payment would enter. Nothing is stored.
     *
     * @throws tallygate.gateway.runtime.StoreException REFUSED if it does not apply to the task
     */
    public Correction.Preview preview(TaskId task, Correction correction) {
        return database.transaction(
                "preview correction", session -> Corrections.preview(session, false, task, correction));
    }

    /** As {@link #payments(String, Collection)}, on the caller's connection. */
    public static Map<String, Payment> payments(JdbcSession session, String account, Collection<String> keys)
            throws SQLException {
        var rows = new PaymentRows(session, false);
        rows.load(keys.stream().map(key -> PaymentRows.key(account, key)).toList());
        Map<String, Payment> byRoot = new HashMap<>();
        Map<String, Payment> found = new HashMap<>();
        for (String key : keys) {
            String root = rows.root(PaymentRows.key(account, key));
            if (rows.exists(root)) {
                found.put(key, byRoot.computeIfAbsent(root, rows::payment));
            }
        }
        return found;
    }

    /** The question that a {@code booked-by-hand} discrepancy asks; empty for one of version 0.5.0. */
    public Optional<HandQuestion> question(String account, String reference) {
        return database.read("find question", session -> new HandQuestions(session).find(account, reference));
    }

    /** The payments that have this id, in any account. */
    public static List<Payment> paymentsWithId(JdbcSession session, String id) throws SQLException {
        List<String> keys = new ArrayList<>();
        // One index lookup per account. A semicolon follows the colon in byte order.
        for (Optional<String> account = accountFrom(session, "");
                account.isPresent();
                account = accountFrom(session, account.get() + ";")) {
            keys.add(PaymentRows.key(account.get(), id));
        }
        return intactPayments(session, keys);
    }

    private static Optional<String> accountFrom(JdbcSession session, String key) throws SQLException {
        return session.prepare(NEXT_KEY)
                .addBytes(key)
                .first(row -> row.text("payment_key").split(":", 2)[0]);
    }

    /** The distinct payments that have these ids, without damaged ones. */
    public static List<Payment> intactPayments(JdbcSession session, String account, Collection<String> ids)
            throws SQLException {
        return intactPayments(
                session, ids.stream().map(id -> PaymentRows.key(account, id)).toList());
    }

    /** The distinct payments of these keys of table {@code payment}, without damaged ones. */
    static List<Payment> intactPayments(JdbcSession session, List<String> keys) throws SQLException {
        var rows = new PaymentRows(session, false);
        rows.load(keys);
        return keys.stream()
                .map(rows::root)
                .distinct()
                .filter(rows::exists)
                .flatMap(root -> rows.intact(root).stream())
                .toList();
    }

    private static LedgerRow entry(Row row) throws SQLException {
        long task = row.getLong("task_id");
        return new LedgerRow(
                row.instant("occurred_at"),
                LongIds.text(row, "effect_key"),
                LongIds.text(row, "account"),
                row.getString("provider"),
                kind(row),
                new Money(row.getLong("delta_minor"), row.getString("currency")),
                LongIds.text(row, "order_id"),
                LongIds.text(row, "payment_id"),
                row.text("corrects"),
                task == 0 ? Optional.empty() : Optional.of(new TaskId(task)),
                task == 0 ? LedgerRow.Delivery.NONE : delivery(row),
                row.getBoolean("is_test"),
                row.getBoolean("is_unverified"),
                row.instant("entered_at"));
    }

    private static EffectKind kind(Row row) throws SQLException {
        return EffectKind.of(row.getString("kind")).orElseThrow();
    }

    /** From the status, wait reason and flags of a task. */
    public static LedgerRow.Delivery delivery(Row row) throws SQLException {
        if (!row.has("status")) {
            return LedgerRow.Delivery.EXPIRED;
        }
        if ((row.getInt("payment_flags") & PaymentFlag.IGNORED.bit()) != 0) {
            return LedgerRow.Delivery.IGNORED;
        }
        TaskStatus status = TaskStatus.of(row.getInt("status"));
        return switch (row.getBoolean("is_resend") && status != TaskStatus.COMPENSATED ? TaskStatus.SUCCESS : status) {
            case PENDING, PROCESSING ->
                row.getInt("wait_reason") == WaitReason.HELD.code()
                        ? LedgerRow.Delivery.HELD
                        : LedgerRow.Delivery.PENDING;
            case SUCCESS -> LedgerRow.Delivery.DELIVERED;
            case FAILED -> LedgerRow.Delivery.FAILED;
            case COMPENSATED -> LedgerRow.Delivery.RESOLVED;
        };
    }

    public boolean hasLiveEntry(byte[] account) {
        return database.exists("find live entry", LIVE_ENTRY, account);
    }
}
