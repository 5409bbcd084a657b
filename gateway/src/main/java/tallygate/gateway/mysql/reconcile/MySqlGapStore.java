package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.reconcile.recovery.GapStore;

/** Stores the checkpoints of gap checks. */
public final class MySqlGapStore implements GapStore {
    private static final String REGISTER = """
        INSERT INTO event_gap_mark (source, confirmed_until, configured_at)
        VALUES (?, '1970-01-01 00:00:00', UTC_TIMESTAMP(3))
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

    private static final String LEASE = """
        UPDATE event_gap_mark
           SET lease_until = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE source = ? AND lease_until <= UTC_TIMESTAMP(3)
        """;

    private static final String RELEASE = "UPDATE event_gap_mark SET lease_until = UTC_TIMESTAMP(3) WHERE source = ?";

    private static final String READ = "SELECT confirmed_until, configured_at FROM event_gap_mark WHERE source = ?";

    private static final String OPENING =
            "SELECT configured_at FROM event_gap_mark WHERE source = ? AND configured_at IS NOT NULL";

    /** The checkpoint never moves backwards. */
    private static final String CONFIRM = """
        UPDATE event_gap_mark
           SET confirmed_until = GREATEST(confirmed_until, CAST(? AS DATETIME(3))), checked_at = UTC_TIMESTAMP(3),
               lease_until = UTC_TIMESTAMP(3)
         WHERE source = ?
        """;

    private static final MultiRowSql KNOWN =
            MultiRowSql.of("SELECT event_id FROM async_task WHERE source = ? AND event_id IN ((…))", "?");

    private static final String RECEIVED_TYPES = """
        SELECT DISTINCT event_type
          FROM (SELECT source, event_type, remote_address FROM async_task ORDER BY id DESC LIMIT 20000) latest
         WHERE source = ? AND COALESCE(remote_address, '') NOT LIKE 'recovered:%'
        """;

    private final Transactor transactor;

    public MySqlGapStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public void register(String source) {
        transactor.transaction("register account", session -> register(session, source));
    }

    @Override
    public void backdate(String source, Instant opening) {
        transactor.transaction("backdate account", session -> {
            register(session, source);
            return session.update(BACKDATE, opening, IdColumns.column(source));
        });
    }

    /** An account that already has tasks, after an upgrade or a restore, was configured before its first one. */
    private static boolean register(JdbcSession session, String source) throws SQLException {
        boolean isNew = session.update(REGISTER, IdColumns.column(source)) > 0;
        if (isNew) {
            for (Instant first :
                    session.prepare(EARLY_TASK, IdColumns.column(source)).list(row -> row.instant("created_at"))) {
                session.update(BACKDATE, first, IdColumns.column(source));
            }
        }
        return isNew;
    }

    @Override
    public Instant openedAt(String account, List<String> formerNames) {
        Instant own = opening(account).orElseGet(() -> {
            register(account);
            return opening(account).orElseThrow();
        });
        return formerNames.stream()
                .flatMap(name -> opening(name).stream())
                .reduce(own, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    private Optional<Instant> opening(String account) {
        return transactor.first(
                "read account opening", row -> row.instant("configured_at"), OPENING, IdColumns.column(account));
    }

    @Override
    public Set<String> receivedTypes(String source) {
        return new HashSet<>(transactor.list(
                "received event types", row -> row.getString("event_type"), RECEIVED_TYPES, IdColumns.column(source)));
    }

    @Override
    public Optional<Mark> lease(String source, Duration lease) {
        return transactor.transaction("lease gap checkpoint", session -> {
            register(session, source);
            int leased = session.update(LEASE, lease, IdColumns.column(source));
            if (leased > 1) {
                throw new IllegalStateException(leased + " gap marks share account " + source);
            }
            if (leased == 0) {
                return Optional.empty();
            }
            return session.prepare(READ, IdColumns.column(source))
                    .first(row -> new Mark(row.instant("confirmed_until"), row.instant("configured_at")));
        });
    }

    @Override
    public void release(String source) {
        transactor.update("release gap checkpoint", RELEASE, IdColumns.column(source));
    }

    @Override
    public Set<String> known(String source, Collection<String> eventIds) {
        return transactor.read(
                "known events", session -> AccountKeys.known(session, KNOWN, "event_id", source, eventIds));
    }

    @Override
    public void confirm(String source, Instant until) {
        transactor.update("confirm gap mark", CONFIRM, until, IdColumns.column(source));
    }
}
