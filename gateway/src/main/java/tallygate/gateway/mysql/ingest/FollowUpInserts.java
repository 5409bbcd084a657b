package tallygate.gateway.mysql.ingest;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskStatus;

/** Inserts the tasks that the ledger creates, inside its transaction. */
public final class FollowUpInserts {
    private FollowUpInserts() {}

    public static void insert(JdbcSession session, List<FollowUp> followUps, LaneIds lanes, PayloadCipher cipher)
            throws SQLException {
        List<InsertRow> rest =
                followUps.stream().map(followUp -> row(followUp, lanes)).toList();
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
        return followUp.purpose() == FollowUp.Purpose.UNDELIVERED
                ? InsertRow.ended(task, lane, TaskStatus.COMPENSATED, "")
                : InsertRow.of(task, lane, 0, Duration.ZERO);
    }
}
