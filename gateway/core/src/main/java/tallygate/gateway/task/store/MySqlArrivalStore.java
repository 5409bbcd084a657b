package tallygate.gateway.task.store;

import java.util.Optional;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.work.ArrivalStore;

/** Makes an order's early callbacks due once the merchant reports that the order exists. */
public final class MySqlArrivalStore implements ArrivalStore {
    /** Assignments are made from left to right, so the status is read before anything it decides is written. */
    private static final String ARRIVED = """
        UPDATE async_task
           SET signalled = IF(status = {task.processing}, 1, 0),
               next_retry_time = IF(status = {task.pending}, UTC_TIMESTAMP(3), next_retry_time),
               wait_reason = IF(status = {task.pending}, {wait.none}, wait_reason)
         WHERE biz_id = ? AND (? = '' OR route = ?) AND ((status = {task.pending} AND wait_reason = {wait.early}) OR status = {task.processing})
        """;

    private final Transactor transactor;

    public MySqlArrivalStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public int arrived(String bizId, Optional<String> route) {
        if (bizId.isEmpty()) {
            return 0;
        }
        return transactor.update("arrived", ARRIVED, IdColumns.column(bizId), route.orElse(""), route.orElse(""));
    }
}
