package tallygate.gateway.ingest.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.routing.AccountOpenings;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.Opening;

/**
 * Stores three times for each account: its <em>first start</em>, when the gateway first had it configured; its
 * <em>switch</em>, when the provider began to send its webhooks here; and its opening ({@code configured_at}).
 *
 * <p>The stored opening begins at the first start. Each time it is used, it moves forward to the switch, or to the
 * present if there has been none. Example: after a first start on 1 May it is 3 May when used on 3 May, and stays at 4
 * May once the first live webhook has come that day. While the configuration states an opening, the stored one is not
 * used and so does not move. An account with former names has a row for each, and the earliest time counts.
 */
public final class MySqlOpenings implements AccountOpenings {
    private static final String REGISTER = """
        INSERT INTO event_gap_mark (source, confirmed_until, configured_at, started_at)
        VALUES (?, '1970-01-01 00:00:00', UTC_TIMESTAMP(3), UTC_TIMESTAMP(3))
        ON DUPLICATE KEY UPDATE configured_at = COALESCE(configured_at,
            IF(confirmed_until < '1971-01-01', UTC_TIMESTAMP(3), confirmed_until - INTERVAL 1 DAY))
        """;

    /** Exact for up to 100,000 tasks. A larger account is sampled so that the statement stays short. */
    private static final String EARLY_TASK = """
        SELECT created_at FROM async_task
         WHERE id = (SELECT MIN(id) FROM (SELECT id FROM async_task WHERE source = ? LIMIT 100000) sampled)
        """;

    private static final String BACKDATE =
            "UPDATE event_gap_mark SET configured_at = LEAST(configured_at, CAST(? AS DATETIME(3))) WHERE source = ?";

    private static final String READ = """
        SELECT configured_at, COALESCE(started_at, configured_at) AS first_start, awaits_switch, switched_at,
               UTC_TIMESTAMP(3) AS read_at
          FROM event_gap_mark WHERE source = ? AND configured_at IS NOT NULL
        """;

    /** Sampled, so that a webhook does not wait for it. Erasure removes a webhook's address. */
    private static final String LIVE_WEBHOOK = """
        SELECT 1
          FROM (SELECT payment_flags, remote_address FROM async_task
                 WHERE source = ? AND event_id NOT LIKE 'tallygate-%%' AND event_id NOT LIKE '%1$s%%' AND event_id NOT LIKE '%2$s%%'
                 ORDER BY event_id DESC LIMIT 2000) sampled
         WHERE payment_flags & ({flag.test} | {flag.reconstructed}) = 0
           AND (remote_address IS NULL OR (remote_address <> '' AND remote_address NOT LIKE '%1$s%%'))
         LIMIT 1
        """.formatted(RecoveredRequests.MARK, InquiryTasks.ID_PREFIX);

    private static final String SET_AWAITS =
            "UPDATE event_gap_mark SET awaits_switch = ? WHERE source = ? AND awaits_switch IS NULL";

    private static final String SWITCH = """
        UPDATE event_gap_mark SET awaits_switch = FALSE, switched_at = UTC_TIMESTAMP(3) WHERE source = ? AND awaits_switch
        """;

    private static final String MOVE = """
        UPDATE event_gap_mark
           SET configured_at = GREATEST(configured_at, LEAST(CAST(? AS DATETIME(3)), COALESCE(switched_at, UTC_TIMESTAMP(3))))
         WHERE source = ?
        """;

    /**
     * The row of one of an account's names.
     *
     * @param awaitsSwitch empty until its tasks have been searched
     */
    private record Stored(
            String name,
            Instant opening,
            Instant firstStart,
            Optional<Boolean> awaitsSwitch,
            Optional<Instant> switchedAt,
            Instant readAt) {
        boolean isSwitched() {
            return !awaitsSwitch.orElseThrow();
        }

        /** How far the opening has to move. */
        Instant target() {
            return isSwitched() ? switchedAt.orElse(opening) : readAt;
        }
    }

    private final Transactor transactor;

    public MySqlOpenings(Transactor transactor) {
        this.transactor = transactor;
    }

    public void register(String source) {
        transactor.transaction("register account", session -> register(session, source));
    }

    /** An account that already has tasks, after an upgrade or a restore, was configured before its first one. */
    public static boolean register(JdbcSession session, String source) throws SQLException {
        boolean isNew = session.update(REGISTER, IdColumns.column(source)) > 0;
        if (isNew) {
            for (Instant first :
                    session.prepare(EARLY_TASK, IdColumns.column(source)).list(row -> row.instant("created_at"))) {
                session.update(BACKDATE, first, IdColumns.column(source));
            }
        }
        return isNew;
    }

    /** Records that the provider sends the account's webhooks here. Only the first call counts. */
    public void recordSwitch(String account) {
        if (!own(account).isSwitched()) {
            transactor.update("record switch", SWITCH, IdColumns.column(account));
        }
    }

    @Override
    public Opening opening(String account, EventRouting routing) {
        return routing.opened()
                .map(Opening::stated)
                .orElseGet(() -> byDefault(account, routing.formerAccounts(), routing.ordersKeepUrl()));
    }

    /** The opening of an account that states none. */
    Opening byDefault(String account, List<String> formerNames, boolean ordersKeepUrl) {
        List<Stored> names = names(account, formerNames);
        Instant target = earliest(names, Stored::target);
        names.stream()
                .filter(name -> name.opening().isBefore(target))
                .forEach(
                        name -> transactor.update("move account opening", MOVE, target, IdColumns.column(name.name())));
        return opening(names, latest(target, earliest(names, Stored::opening)), ordersKeepUrl);
    }

    /**
     * The stored opening as far as it has moved, without moving it, whether or not the configuration states another.
     */
    public Opening stored(String account, List<String> formerNames, boolean ordersKeepUrl) {
        List<Stored> names = names(account, formerNames);
        return opening(names, earliest(names, Stored::opening), ordersKeepUrl);
    }

    private static Opening opening(List<Stored> names, Instant at, boolean ordersKeepUrl) {
        Optional<Stored> switched = names.stream().filter(Stored::isSwitched).min(Comparator.comparing(Stored::target));
        return new Opening(
                switched.isPresent() ? Opening.Basis.SWITCHED : Opening.Basis.AWAITS_SWITCH,
                at,
                earliest(names, Stored::firstStart),
                switched.flatMap(Stored::switchedAt)
                        .filter(_ -> ordersKeepUrl)
                        .map(time -> latest(at, time.plus(Opening.OLD_ORDERS)))
                        .orElse(at));
    }

    private static Instant earliest(List<Stored> names, Function<Stored, Instant> time) {
        return names.stream().map(time).min(Comparator.naturalOrder()).orElseThrow();
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private List<Stored> names(String account, List<String> formerNames) {
        return Stream.concat(Stream.of(own(account)), formerNames.stream().flatMap(name -> find(name).stream()))
                .toList();
    }

    private Stored own(String account) {
        return find(account).orElseGet(() -> {
            register(account);
            return find(account).orElseThrow();
        });
    }

    private Optional<Stored> find(String name) {
        Optional<Stored> stored = read(name);
        if (stored.isEmpty() || stored.get().awaitsSwitch().isPresent()) {
            return stored;
        }
        // An earlier version's opening is kept if the account has had a live webhook.
        transactor.update("examine account", SET_AWAITS, !hasLiveWebhook(name), IdColumns.column(name));
        return read(name);
    }

    public boolean hasLiveWebhook(String account) {
        return transactor.exists("find live webhook", LIVE_WEBHOOK, IdColumns.column(account));
    }

    private Optional<Stored> read(String name) {
        return transactor.first(
                "read account opening",
                row -> new Stored(
                        name,
                        row.instant("configured_at"),
                        row.instant("first_start"),
                        row.has("awaits_switch") ? Optional.of(row.getBoolean("awaits_switch")) : Optional.empty(),
                        row.optionalInstant("switched_at"),
                        row.instant("read_at")),
                READ,
                IdColumns.column(name));
    }
}
