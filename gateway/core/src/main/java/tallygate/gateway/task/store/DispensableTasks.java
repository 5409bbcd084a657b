package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.Set;
import tallygate.gateway.task.TaskId;

/** Finds the refused deliveries that a shop can do without, so that alerts and reconciliation agree about them. */
public interface DispensableTasks {
    Set<TaskId> among(Collection<TaskId> unfinished) throws SQLException;

    /** Those of them whose refusal is no failure at all: a shop that takes payments turns down the end of an order. */
    Set<TaskId> endsOfOrders(Collection<TaskId> unfinished) throws SQLException;
}
