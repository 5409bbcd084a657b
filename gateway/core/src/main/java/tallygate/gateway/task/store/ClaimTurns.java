package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.Ordering;

/**
 * Sorts the tasks that one claim has locked on an ordered route. A <em>head</em> runs now. A task <em>behind</em> an
 * older, unfinished one is parked until that one wakes it. A <em>young</em> task waits until it is
 * {@link Ordering#settle} old, by which time any older acknowledged event is committed and can go first.
 */
public final class ClaimTurns {
    /** Minimum delay before a parked task is rechecked without a wake-up. Grows with its age. */
    private static final long RECHECK_MICROS = 30_000_000;

    private final Ordering ordering;
    private final List<LeasedRows.Claimed> heads = new ArrayList<>();
    private final List<TaskId> young = new ArrayList<>();
    private final List<TaskId> behind = new ArrayList<>();

    public ClaimTurns(Ordering ordering) {
        this.ordering = ordering;
    }

    public void place(LeasedRows.Claimed row, Duration age, boolean hasOlder) {
        if (hasOlder) {
            behind.add(row.id());
        } else if (ordering.settle().isPositive() && age.compareTo(ordering.settle()) < 0) {
            young.add(row.id());
        } else {
            runNow(row);
        }
    }

    void runNow(LeasedRows.Claimed row) {
        heads.add(row);
    }

    /** Makes a candidate wait after all. */
    public void holdBack(LeasedRows.Claimed row) {
        heads.remove(row);
        behind.add(row.id());
    }

    /** Those that run now, in the order in which they were placed. */
    public List<LeasedRows.Claimed> heads() {
        return Collections.unmodifiableList(heads);
    }

    public void parkOthers(JdbcSession session) throws SQLException {
        park(session, TaskOrderingSql.LET_SETTLE, ordering.settle().toMillis() * 1000, young);
        park(session, TaskOrderingSql.PARK, RECHECK_MICROS, behind);
    }

    private static void park(JdbcSession session, MultiRowSql statement, long micros, List<TaskId> ids)
            throws SQLException {
        int parked = Batches.updateAll(session, statement, ids.stream().sorted().toList(), micros);
        if (parked != ids.size()) {
            throw new IllegalStateException(
                    parked + " of " + ids.size() + " locked rows were parked: their state changed under the lock");
        }
    }
}
