package tallygate.gateway.task.intake;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.EffectKeys;
import tallygate.signature.Reason;

/**
 * Records the events whose webhook was genuine but rejected, or never came so that the event had to be recovered from
 * the provider. The alerts {@code webhooks-rejected} and {@code gap-found} count them. All nodes share the table
 * {@code missed_webhook}, which keeps one row per event for a week; events with the same effect are one.
 *
 * <p>An <em>outage</em> is a time in which the account got no webhook at all, as opposed to losing only some.
 */
public final class MissedWebhookStore {
    public static final int LATEST_MAX = 5_000;

    static final String PURGE =
            "DELETE FROM missed_webhook WHERE seen_at < UTC_TIMESTAMP(3) - INTERVAL 7 DAY ORDER BY seen_at LIMIT ?";

    private static final String ADD = """
        INSERT INTO missed_webhook (source, identity, event_id, endpoint, rejection, is_recovered, is_of_outage, biz_id,
                                    delta_minor, currency, occurred_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE
               seen_at = UTC_TIMESTAMP(3), rejection = IF(VALUES(rejection) = '', rejection, VALUES(rejection)),
               is_recovered = is_recovered OR VALUES(is_recovered), is_of_outage = is_of_outage OR VALUES(is_of_outage)
        """;

    private static final String IS_STORED = """
        SELECT 1 FROM async_task WHERE source = ? AND event_id = ?
        UNION ALL
        SELECT 1 FROM async_task WHERE effect_key IN (?, ?)
        """;

    private static final String COLUMNS = """
        SELECT biz_id, delta_minor, currency, occurred_at, endpoint, rejection, is_recovered, is_of_outage,
               TIMESTAMPDIFF(SECOND, noticed_at, UTC_TIMESTAMP(3)) AS age,
               TIMESTAMPDIFF(SECOND, seen_at, UTC_TIMESTAMP(3)) AS quiet_for
          FROM missed_webhook m
        """;

    /** A row from the future is left from before the clock was set back. */
    private static final String LATEST = COLUMNS + """
         WHERE source = ? AND seen_at <= UTC_TIMESTAMP(3)
           AND (is_recovered
                OR NOT EXISTS (SELECT 1 FROM async_task t WHERE t.source = m.source AND t.event_id = m.event_id)
                   AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.effect_key = m.identity))
         ORDER BY seen_at DESC LIMIT %d
        """.formatted(LATEST_MAX);

    private static final String RECOVERED_SINCE =
            " WHERE source = ? AND is_recovered AND seen_at > CAST(? AS DATETIME(3))";
    private static final String MARK_OUTAGE = "UPDATE missed_webhook SET is_of_outage = TRUE" + RECOVERED_SINCE;
    private static final String OUTAGE = COLUMNS + RECOVERED_SINCE + " ORDER BY seen_at DESC LIMIT " + LATEST_MAX;

    private static final String LAST_OF_OUTAGE =
            "SELECT occurred_at FROM missed_webhook WHERE source = ? AND is_of_outage ORDER BY occurred_at DESC LIMIT"
                    + " 1";

    private static final String ACCOUNTS =
            "SELECT DISTINCT source FROM missed_webhook WHERE seen_at > UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND";

    /**
     * One event, with its ages by the database's clock.
     *
     * @param rejection the code of the reason why its webhook was rejected; empty if none came
     * @param isOfOutage no webhook arrived at all at its time
     * @param age since it was first rejected or recovered
     * @param quietFor since it last was
     */
    public record Counted(
            String order,
            long deltaMinor,
            String currency,
            Instant occurredAt,
            String endpoint,
            String rejection,
            boolean isRecovered,
            boolean isOfOutage,
            Duration age,
            Duration quietFor) {}

    private final Transactor transactor;
    private final AtomicLong additions = new AtomicLong();

    public MissedWebhookStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /**
     * Adds the rejected events that are not stored as tasks.
     *
     * @param formerAccounts under which a task may be stored too
     */
    public void addRejected(
            String account, List<String> formerAccounts, String endpoint, Map<MissedWebhook, Reason> events) {
        List<String> names =
                Stream.concat(Stream.of(account), formerAccounts.stream()).toList();
        transactor.transaction("count rejected events", session -> {
            for (MissedWebhook event : inLockOrder(account, events.keySet().stream())) {
                if (!isStored(session, names, event)) {
                    add(session, account, endpoint, event, Optional.ofNullable(events.get(event)), false);
                }
            }
            return true;
        });
        additions.incrementAndGet();
    }

    private static boolean isStored(JdbcSession session, List<String> accounts, MissedWebhook event)
            throws SQLException {
        for (String account : accounts) {
            if (session.prepare(
                            IS_STORED,
                            IdColumns.column(account),
                            IdColumns.column(event.eventId()),
                            IdColumns.column(effectKey(account, event)),
                            IdColumns.column(effectKey(EffectKeys.ignoredScope(account), event)))
                    .exists()) {
                return true;
            }
        }
        return false;
    }

    /** @param outageEnd the events that happened before this time belong to an outage */
    public void addRecovered(String account, String endpoint, List<MissedWebhook> events, Instant outageEnd) {
        Stream<MissedWebhook> newest = events.stream()
                .sorted(Comparator.comparing(MissedWebhook::occurredAt).reversed())
                .limit(LATEST_MAX);
        List<MissedWebhook> rows = inLockOrder(account, newest);
        transactor.transaction("count recovered events", session -> {
            for (MissedWebhook event : rows) {
                add(
                        session,
                        account,
                        endpoint,
                        event,
                        Optional.empty(),
                        event.occurredAt().isBefore(outageEnd));
            }
            return true;
        });
        additions.incrementAndGet();
    }

    private static List<MissedWebhook> inLockOrder(String account, Stream<MissedWebhook> events) {
        return events.sorted(Comparator.comparing(event -> identity(account, event)))
                .toList();
    }

    /** @param rejection empty for a recovered event */
    private static void add(
            JdbcSession session,
            String account,
            String endpoint,
            MissedWebhook event,
            Optional<Reason> rejection,
            boolean isOfOutage)
            throws SQLException {
        session.prepare(ADD, IdColumns.column(account), IdColumns.column(identity(account, event)))
                .addAll(IdColumns.column(event.eventId()), TextColumns.truncate(endpoint, 64))
                .addAll(rejection.map(Reason::code).orElse(""), rejection.isEmpty(), isOfOutage)
                .addAll(IdColumns.column(event.order()), event.deltaMinor())
                .addAll(TextColumns.truncate(event.currency(), 16), event.occurredAt())
                .update();
    }

    private static String identity(String account, MissedWebhook event) {
        return event.effect().isEmpty() ? event.eventId() : effectKey(account, event);
    }

    private static String effectKey(String scope, MissedWebhook event) {
        return scope + ":" + event.effect();
    }

    /** Assigns the events that were recovered since the last webhook to an outage, and returns them. */
    public List<Counted> markOutage(String account, Instant lastWebhook) {
        byte[] source = IdColumns.column(account);
        return transactor.autocommit("mark outage of webhooks", session -> {
            session.update(MARK_OUTAGE, source, lastWebhook);
            return session.prepare(OUTAGE, source, lastWebhook).list(MissedWebhookStore::read);
        });
    }

    /** When the last event of any outage happened. */
    public Optional<Instant> lastOfOutage(String account) {
        return transactor.first(
                "find outage of webhooks",
                row -> row.instant("occurred_at"),
                LAST_OF_OUTAGE,
                IdColumns.column(account));
    }

    /** How often this node has added events. Reads nothing. */
    public long additions() {
        return additions.get();
    }

    /** The accounts with an event that was rejected or recovered within this time. */
    public Set<String> accounts(Duration within) {
        return Set.copyOf(transactor.list("find missed webhooks", row -> row.text("source"), ACCOUNTS, within));
    }

    /** The account's events, most recently seen first, without rejected ones whose webhook has been stored since. */
    public List<Counted> latest(String account) {
        return transactor.list("list missed webhooks", MissedWebhookStore::read, LATEST, IdColumns.column(account));
    }

    private static Counted read(Row row) throws SQLException {
        return new Counted(
                row.text("biz_id"),
                row.getLong("delta_minor"),
                row.getString("currency"),
                row.instant("occurred_at"),
                row.getString("endpoint"),
                row.getString("rejection"),
                row.getBoolean("is_recovered"),
                row.getBoolean("is_of_outage"),
                Duration.ofSeconds(row.getLong("age")),
                Duration.ofSeconds(row.getLong("quiet_for")));
    }
}
