package tallygate.gateway.mysql.ingest;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskIds;

/** Finds stored accounts that the configuration no longer names, whose events would no longer be deduplicated. */
public final class MySqlAccounts {
    /** Skip-scans the unique index. */
    private static final String ALL = """
        SELECT source
          FROM async_task
         GROUP BY source
        """;

    private static final String UNFINISHED = """
        SELECT 1
          FROM async_task
         WHERE source = ? AND status IN (0, 1)
         LIMIT 1
        """;

    /** Read from the unique index alone, which ends in the id. */
    private static final String SINCE = """
        SELECT 1
          FROM async_task
         WHERE source = ? AND id >= ?
         LIMIT 1
        """;

    private static final String PROVIDER = "SELECT provider FROM async_task WHERE source = ? LIMIT 1";

    private static final int ID_SHIFT = 22;

    private final Transactor transactor;

    public MySqlAccounts(Transactor transactor) {
        this.transactor = transactor;
    }

    /**
     * Returns the unknown accounts that have unfinished tasks, or tasks created since the given time.
     *
     * @throws tallygate.gateway.task.StoreException if the database is unavailable
     */
    public List<String> unconfigured(Set<String> known, Instant since) {
        return transactor.run("accounts", Transactor.Mode.READ, session -> {
            List<String> unconfigured = new ArrayList<>();
            for (String account : all(session)) {
                if (!known.contains(account)
                        && !known.contains(EffectKeys.account(account))
                        && isInUse(session, account, since)) {
                    unconfigured.add(account);
                }
            }
            return unconfigured;
        });
    }

    /** The provider of one of the account's tasks. Empty if it has none, or only tasks that an application inserted. */
    public Optional<String> provider(String account) {
        return transactor.run("provider of account", Transactor.Mode.READ, session -> {
            try (ResultSet row = session.prepare(PROVIDER)
                    .add(account.getBytes(StandardCharsets.UTF_8))
                    .query()) {
                return row.next()
                        ? Optional.of(row.getString("provider")).filter(name -> !name.isEmpty())
                        : Optional.empty();
            }
        });
    }

    private static Set<String> all(JdbcSession session) throws SQLException {
        Set<String> accounts = new TreeSet<>();
        try (ResultSet rows = session.prepare(ALL).query()) {
            while (rows.next()) {
                accounts.add(new String(rows.getBytes(1), StandardCharsets.UTF_8));
            }
        }
        return accounts;
    }

    private static boolean isInUse(JdbcSession session, String account, Instant since) throws SQLException {
        long firstId = Math.max(0, since.toEpochMilli() - TaskIds.EPOCH_MILLIS) << ID_SHIFT;
        byte[] source = account.getBytes(StandardCharsets.UTF_8);
        try (ResultSet open = session.prepare(UNFINISHED).add(source).query()) {
            if (open.next()) {
                return true;
            }
        }
        try (ResultSet recent = session.prepare(SINCE).add(source).add(firstId).query()) {
            return recent.next();
        }
    }
}
