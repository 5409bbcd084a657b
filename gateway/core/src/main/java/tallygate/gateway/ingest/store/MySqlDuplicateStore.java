package tallygate.gateway.ingest.store;

import java.util.List;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.intake.DuplicateStore;

/** Counts duplicates in separate rows, so that the task's row is not touched. */
public final class MySqlDuplicateStore implements DuplicateStore {
    /** Assignments are made from left to right: the address is chosen before the time it depends on is written. */
    private static final MultiRowSql ADD = MultiRowSql.fineGrained(
            """
            INSERT INTO callback_copy (task_id, copies, first_seen, last_seen, last_address)
            VALUES (…)
                ON DUPLICATE KEY UPDATE copies = copies + VALUES(copies),
                   last_address = IF(VALUES(last_seen) >= last_seen, VALUES(last_address), last_address),
                   first_seen = LEAST(first_seen, VALUES(first_seen)),
                   last_seen = GREATEST(last_seen, VALUES(last_seen))
            """,
            "(?, ?, UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND, UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND, NULLIF(?,"
                    + " ''))");

    private final Transactor transactor;

    public MySqlDuplicateStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public void add(List<Increment> copies) {
        transactor.transaction(
                "count duplicates",
                session -> Batches.update(
                        session,
                        ADD,
                        copies,
                        (to, one) -> to.addAll(
                                one.task(),
                                one.copies(),
                                one.firstAgo().toNanos() / 1000,
                                one.lastAgo().toNanos() / 1000,
                                one.lastAddress())));
    }
}
