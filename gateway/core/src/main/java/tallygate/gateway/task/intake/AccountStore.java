package tallygate.gateway.task.intake;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.schema.SchemaState;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskIds;

/** Finds stored accounts that the configuration no longer names, whose events would no longer be deduplicated. */
public final class AccountStore {
    /** Skip-scans uk_event by account; DISTINCT or GROUP BY may read the whole index. */
    private static final String NEXT_SOURCE = "SELECT MIN(source) AS next_source FROM async_task WHERE source > ?";

    /** Through uk_event it would read every task of the account. */
    private static final String UNFINISHED = """
        SELECT 1
          FROM async_task IGNORE INDEX (uk_event)
         WHERE source = ? AND status IN ({task.pending}, {task.processing})
         LIMIT 1
        """;

    /** Read from the unique index alone, which ends in the id. */
    private static final String SINCE = """
        SELECT 1
          FROM async_task FORCE INDEX (uk_event)
         WHERE source = ? AND id >= ?
         LIMIT 1
        """;

    private static final String PROVIDER = "SELECT provider FROM async_task WHERE source = ? LIMIT 1";

    private static final int ID_SHIFT = 22;

    private final Transactor transactor;

    public AccountStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /**
     * Returns the unknown accounts that have unfinished tasks, or tasks created since the given time. Works
     * before the schema exists.
     *
     * @throws tallygate.gateway.runtime.StoreException if the database is unavailable
     */
    public List<String> unconfigured(Set<String> known, Instant since) {
        return transactor.read("accounts", session -> {
            List<String> unconfigured = new ArrayList<>();
            if (SchemaState.read(session).checksums().isEmpty()) {
                return unconfigured;
            }
            for (byte[] source : sources(session)) {
                String account = new String(source, StandardCharsets.UTF_8);
                if (!known.contains(account)
                        && !known.contains(EffectKeys.account(account))
                        && isInUse(session, account, since)) {
                    unconfigured.add(account);
                }
            }
            return unconfigured;
        });
    }

    /** Lists the accounts, which prefix the event id index. There are a few dozen at most. */
    public static List<byte[]> sources(JdbcSession session) throws SQLException {
        List<byte[]> sources = new ArrayList<>();
        for (byte[] last = nextSource(session, new byte[0]); last != null; last = nextSource(session, last)) {
            sources.add(last);
        }
        return sources;
    }

    private static byte @Nullable [] nextSource(JdbcSession session, byte[] after) throws SQLException {
        return session.prepare(NEXT_SOURCE, after)
                .list(row -> row.getBytes("next_source"))
                .getFirst();
    }

    /** The provider of one of the account's tasks. Empty if it has none, or only tasks that an application inserted. */
    public Optional<String> provider(String account) {
        return transactor
                .first(
                        "provider of account",
                        row -> row.getString("provider"),
                        PROVIDER,
                        account.getBytes(StandardCharsets.UTF_8))
                .filter(name -> !name.isEmpty());
    }

    private static boolean isInUse(JdbcSession session, String account, Instant since) throws SQLException {
        long firstId = Math.max(0, since.toEpochMilli() - TaskIds.EPOCH_MILLIS) << ID_SHIFT;
        byte[] source = account.getBytes(StandardCharsets.UTF_8);
        return session.prepare(UNFINISHED, source).exists()
                || session.prepare(SINCE, source, firstId).exists();
    }
}
