package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.ingest.store.InsertRow;
import tallygate.gateway.ingest.store.IntakeSql;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.LaneIds;

/** Inserts the tasks that the gateway creates for the ledger, inside the caller's transaction. */
public final class LedgerTaskInserts {
    private LedgerTaskInserts() {}

    public static void insertFollowUps(
            JdbcSession session, List<FollowUp> followUps, LaneIds lanes, PayloadCipher cipher) throws SQLException {
        insert(session, followUps.stream().map(followUp -> row(followUp, lanes)).toList(), cipher);
    }

    /** They wait in the booking lane, like a provider's events. */
    public static void insertEvents(JdbcSession session, List<NewTask> tasks, LaneIds lanes, PayloadCipher cipher)
            throws SQLException {
        insert(
                session,
                tasks.stream()
                        .map(task -> InsertRow.of(task, lanes.of(task.route()), 0, Duration.ZERO))
                        .toList(),
                cipher);
    }

    private static void insert(JdbcSession session, List<InsertRow> rows, PayloadCipher cipher) throws SQLException {
        List<InsertRow> rest = rows;
        while (!rest.isEmpty()) {
            int size = IntakeSql.INSERT.fit(rest.size());
            if (!InsertRow.insert(session, rest.subList(0, size), cipher)) {
                throw new StoreException(StoreException.Kind.TRANSIENT, "another task already has the key of an entry");
            }
            rest = rest.subList(size, rest.size());
        }
    }

    private static InsertRow row(FollowUp followUp, LaneIds lanes) {
        NewTask task = followUp.task();
        int lane = lanes.of(task.route());
        return followUp.purpose() == FollowUp.Purpose.UNDELIVERED || followUp.purpose() == FollowUp.Purpose.DECLINED
                ? InsertRow.ended(task, lane, TaskStatus.COMPENSATED, Sentence.EMPTY)
                : InsertRow.of(task, lane, 0, Duration.ZERO);
    }
}
