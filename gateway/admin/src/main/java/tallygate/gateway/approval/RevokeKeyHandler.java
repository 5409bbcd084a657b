package tallygate.gateway.approval;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tallygate.callback.Sentence;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.RevokeKey;
import tallygate.gateway.task.TaskIds;

/** Starts a key revocation, which a background job carries out. */
final class RevokeKeyHandler extends ActionHandler<RevokeKey> {
    private static final String NAME = "key-revoke";
    private static final String SEPARATOR = " from ";
    private static final String REVOCATION = """
        INSERT INTO key_revocation (endpoint, key_id, from_at, last_id, asked_by)
        VALUES (?, ?, CAST(? AS DATETIME(3)), ?, ?)
        """;

    private static final String IS_FUTURE =
            "SELECT 1 FROM DUAL WHERE CAST(? AS DATETIME(3)) > UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE";

    private static final String ANY_TASK =
            "SELECT 1 FROM async_task FORCE INDEX (PRIMARY) WHERE id >= ? AND endpoint = ? LIMIT 1";

    private final Predicate<String> isConfigured;

    RevokeKeyHandler(Predicate<String> isConfigured) {
        super(RevokeKey.class, List.of(NAME), Permission.CONFIGURE);
        this.isConfigured = isConfigured;
    }

    @Override
    public Proposal propose(JdbcSession session, RevokeKey action) throws SQLException {
        if (session.prepare(IS_FUTURE, Params.text(action.from())).exists()) {
            throw refused(action.from() + " is in the future, so no delivery would be held; check its time zone");
        }
        // An endpoint may have been removed from the configuration because of the leak.
        if (!isConfigured.test(action.endpoint())
                && !session.prepare(ANY_TASK, TaskIds.firstOf(action.from()), action.endpoint())
                        .exists()) {
            throw refused("there is no endpoint " + action.endpoint() + ", and no delivery since " + action.from()
                    + " has that name; check its spelling");
        }
        return new Proposal(
                new Approval.Action(NAME, "endpoint", action.endpoint()),
                action.key() + SEPARATOR + action.from(),
                Sentence.of("effect.revoke", action.endpoint(), action.from(), action.key()));
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        String detail = approved.detail();
        int at = detail.lastIndexOf(SEPARATOR);
        Instant from = Instant.parse(detail.substring(at + SEPARATOR.length()));
        Params insert = session.prepare(
                REVOCATION,
                approved.target().objectId(),
                detail.substring(0, at),
                Params.text(from),
                TaskIds.firstOf(from) - 1,
                approved.requestedBy());
        return Change.ifUpdated(insert, "", detail + ": tasks received since then are put on hold");
    }
}
