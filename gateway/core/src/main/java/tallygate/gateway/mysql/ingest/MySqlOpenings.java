package tallygate.gateway.mysql.ingest;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.task.routing.AccountOpenings;

/** Stores when each account was first configured. */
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

    private static final String OPENING =
            "SELECT configured_at FROM event_gap_mark WHERE source = ? AND configured_at IS NOT NULL";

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
}
