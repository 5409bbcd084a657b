package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.Ordering;

/** Decides whose turn it is on an ordered route. */
public interface ClaimOrder {
    /**
     * Returns the candidates that may run now, and parks the others. The caller has locked them. Older tasks are read
     * without locks, which is safe because after the settle time they can finish but no longer appear.
     */
    List<LeasedRows.Claimed> heads(JdbcSession session, Ordering ordering, List<LeasedRows.Claimed> locked)
            throws SQLException;

    /** The tasks whose turn may have come now that these attempts have ended, if they are ordered by payment. */
    Set<TaskId> nextAfter(JdbcSession session, List<TaskId> ended) throws SQLException;
}
