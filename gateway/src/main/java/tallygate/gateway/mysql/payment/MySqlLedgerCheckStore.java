package tallygate.gateway.mysql.payment;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.payment.LedgerCheckStore;
import tallygate.gateway.payment.LedgerStore;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentCheck;
import tallygate.gateway.payment.Period;
import tallygate.gateway.payment.RebuildPreview;
import tallygate.gateway.payment.StoredEntry;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;

/** Checks a page of payments with a few plain reads. Only one that seems to differ is checked again, under its lock. */
public final class MySqlLedgerCheckStore implements LedgerCheckStore {
    private static final int PAGE_SIZE = 128;

    private static final String TASKS = """
        SELECT id, source, payment_flags, payment_facts,
               (payment_flags & {flag.ledger} <> 0 OR effect_key IS NOT NULL)
                   AND COALESCE(occurred_at, created_at) >= ? AND COALESCE(occurred_at, created_at) < ? AS is_wanted
          FROM async_task FORCE INDEX (PRIMARY)
         WHERE id > ? %s
         ORDER BY id
         LIMIT ?
        """;

    private static final String ALL_TASKS = TASKS.formatted("");

    /** Leaves a payment ten seconds for its other events, so that it is checked once. */
    private static final String NEW_TASKS = TASKS.formatted("""
        AND id <= (TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00', UTC_TIMESTAMP(3) - INTERVAL 10 SECOND) DIV 1000) << 22
        """);

    private static final String PAYMENTS =
            "SELECT id, payment_key, part_of IS NULL AS is_root FROM payment WHERE id > ? ORDER BY id LIMIT ?";
    private static final String CLAIM = """
        UPDATE ledger_check SET next_step_time = UTC_TIMESTAMP(3) + INTERVAL 60 SECOND
         WHERE name = ? AND next_step_time <= UTC_TIMESTAMP(3)
        """;
    private static final String CURSOR = "SELECT position FROM ledger_check WHERE name = ?";
    private static final String ADVANCE = """
        UPDATE ledger_check SET position = ?, next_step_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND WHERE name = ?
        """;
    /** Held events are inserted with a placeholder in {@code link_due}, so the time of their last change counts. */
    private static final String BOOKING_DELAY = """
        SELECT COALESCE(TIMESTAMPDIFF(SECOND, MIN(since), UTC_TIMESTAMP(3)), 0)
          FROM ((SELECT next_retry_time AS since FROM async_task
                  WHERE status = {task.pending} AND lane = %d ORDER BY next_retry_time LIMIT 1)
                UNION ALL
                (SELECT GREATEST(link_due, updated_at) FROM async_task
                  WHERE link_due <= UTC_TIMESTAMP(3) ORDER BY link_due LIMIT 1)) waiting
        """.formatted(LaneIds.BOOKING);

    private final Transactor database;

    public MySqlLedgerCheckStore(Transactor database) {
        this.database = database;
    }

    /** @param suspects by payment key, an order under which to look for its rows */
    private record Screened(int checked, Map<String, String> suspects, String cursor, boolean isLast) {
        /** @param ids of the rows that the page has read */
        Screened(int checked, Map<String, String> suspects, List<Long> ids, long after) {
            this(checked, suspects, Long.toString(ids.isEmpty() ? after : ids.getLast()), ids.size() < PAGE_SIZE);
        }
    }

    @Override
    public Page check(Scan scan, String cursor, Period period) {
        Screened page = database.read("check ledger", session -> switch (scan) {
            case CHANGED, TASKS -> tasks(session, scan, number(cursor), period);
            case PAYMENTS -> payments(session, number(cursor), period);
            case ROWS -> rows(session, cursor, period);
        });
        List<Difference> differences = new ArrayList<>();
        page.suspects().forEach((payment, order) -> check(payment, order).ifPresent(differences::add));
        return new Page(page.checked(), differences, page.cursor(), page.isLast());
    }

    private static long number(String cursor) {
        return cursor.isEmpty() ? 0 : Long.parseLong(cursor);
    }

    private static Screened tasks(JdbcSession session, Scan scan, long after, Period period) throws SQLException {
        List<Long> ids = new ArrayList<>();
        Set<TaskId> doubtful = new HashSet<>();
        Map<TaskId, String> keys = new HashMap<>();
        session.prepare(scan == Scan.CHANGED ? NEW_TASKS : ALL_TASKS, period.from(), period.until(), after, PAGE_SIZE)
                .forEach(row -> {
                    ids.add(row.getLong("id"));
                    if (row.getBoolean("is_wanted")) {
                        TaskId task = row.taskId("id");
                        doubtful.add(task);
                        paymentKey(row).ifPresent(key -> keys.put(task, key));
                    }
                });
        var stored = new PaymentRows(session, false);
        stored.load(keys.values());
        doubtful.removeIf(task -> keys.containsKey(task) && stored.lists(keys.get(task), task));

        Map<String, String> suspects = new LinkedHashMap<>();
        int checked = scan == Scan.CHANGED ? screen(session, stored, keys.values(), period, suspects) : 0;
        for (UnlistedTask found : UnlistedTask.among(session, doubtful)) {
            suspects.merge(
                    found.payments().getFirst(),
                    found.task().booking().order(),
                    (one, other) -> one.isEmpty() ? other : one);
        }
        return new Screened(checked, suspects, ids, after);
    }

    /** Empty also for a damaged task, which booking reports. */
    private static Optional<String> paymentKey(Row task) throws SQLException {
        try {
            PaymentInfo info = PaymentColumns.read(task);
            String effect = info.ledger().effect();
            String id = effect.isEmpty()
                    ? info.paymentId()
                    : EffectKey.parse(effect).lookupKey();
            return id.isEmpty()
                    ? Optional.empty()
                    : Optional.of(PaymentRows.key(info.account(task.text("source")), id));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Screened payments(JdbcSession session, long after, Period period) throws SQLException {
        List<Long> ids = new ArrayList<>();
        Set<String> keys = new LinkedHashSet<>();
        session.prepare(PAYMENTS, after, PAGE_SIZE).forEach(row -> {
            ids.add(row.getLong("id"));
            if (row.getBoolean("is_root")) {
                keys.add(row.text("payment_key"));
            }
        });
        var stored = new PaymentRows(session, false);
        stored.load(keys);
        Map<String, String> suspects = new LinkedHashMap<>();
        return new Screened(screen(session, stored, keys, period, suspects), suspects, ids, after);
    }

    /** Adds the payments that seem to differ to the suspects, and returns how many it has checked. */
    private static int screen(
            JdbcSession session,
            PaymentRows stored,
            Collection<String> keys,
            Period period,
            Map<String, String> suspects)
            throws SQLException {
        Map<String, Payment> payments = new LinkedHashMap<>();
        for (String root : keys.stream()
                .map(stored::root)
                .filter(stored::exists)
                .distinct()
                .toList()) {
            Optional<Payment> payment = stored.intact(root);
            if (payment.isEmpty()) {
                suspects.put(root, "");
            } else if (payment.get().facts().stream().anyMatch(fact -> period.contains(fact.time()))) {
                payments.put(root, payment.get());
            }
        }
        int checked = payments.size() + suspects.size();
        Set<StoredEntry> rows = EntryRows.byKey(
                session,
                payments.values().stream()
                        .flatMap(payment -> StoredEntry.of(payment).stream())
                        .toList());
        PaymentCheck.Tasks tasks = PaymentTaskRows.forCheck(
                session,
                payments.values().stream()
                        .flatMap(payment -> payment.taskIds().stream())
                        .toList());
        payments.forEach((key, payment) -> {
            if (!addsUp(payment, rows, tasks)) {
                suspects.put(key, "");
            }
        });
        return checked;
    }

    private static boolean addsUp(Payment payment, Set<StoredEntry> rows, PaymentCheck.Tasks tasks) {
        try {
            List<StoredEntry> own =
                    StoredEntry.of(payment).stream().filter(rows::contains).toList();
            return PaymentCheck.differences(payment, own, tasks, List.of()).isEmpty();
        } catch (RuntimeException _) {
            return false;
        }
    }

    private static Screened rows(JdbcSession session, String cursor, Period period) throws SQLException {
        LedgerStore.Cursor after =
                cursor.isEmpty() ? new LedgerStore.Cursor(period.from(), "") : LedgerStore.Cursor.parse(cursor);
        List<StoredEntry> rows = EntryRows.page(session, after, period.until(), PAGE_SIZE);
        var stored = new PaymentRows(session, false);
        stored.load(rows.stream().map(MySqlLedgerCheckStore::paymentKey).toList());
        Map<String, List<StoredEntry>> expected = new HashMap<>();
        Map<String, String> suspects = new LinkedHashMap<>();
        for (StoredEntry row : rows) {
            String root = stored.root(paymentKey(row));
            if (!expected.computeIfAbsent(
                            root, _ -> StoredEntry.of(stored.intact(root).orElse(Payment.EMPTY)))
                    .contains(row)) {
                suspects.put(root, row.order());
            }
        }
        String next = rows.isEmpty()
                ? cursor
                : new LedgerStore.Cursor(
                                rows.getLast().time(),
                                IdColumns.text(rows.getLast().effectKey()))
                        .text();
        return new Screened(rows.size(), suspects, next, rows.size() < PAGE_SIZE);
    }

    private static String paymentKey(StoredEntry row) {
        return PaymentRows.key(row.account(), LockedLedger.idOf(row));
    }

    @Override
    public Optional<Difference> check(String payment, String order) {
        return database.transaction("check payment", session -> new LockedLedger(session, payment, order).check());
    }

    @Override
    public Optional<String> claim(Scan scan) {
        return database.autocommit(
                "claim ledger check",
                session -> session.update(CLAIM, scan.name()) == 1
                        ? session.prepare(CURSOR, scan.name()).first(row -> row.text("position"))
                        : Optional.empty());
    }

    @Override
    public void advance(Scan scan, String cursor, Duration pause) {
        database.update("advance ledger check", ADVANCE, cursor.getBytes(StandardCharsets.UTF_8), pause, scan.name());
    }

    @Override
    public RebuildPreview previewRebuild(String payment, String order) {
        return database.transaction("preview rebuild", session -> new LedgerRebuild(session, payment, order).preview());
    }

    @Override
    public Duration bookingDelay() {
        long seconds = database.read(
                "read booking delay", session -> session.prepare(BOOKING_DELAY).number());
        return Duration.ofSeconds(Math.max(0, seconds));
    }
}
