package tallygate.gateway.selection;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;

/**
 * Stores which routes have a payment. A payment is identified by its tasks, oldest first, including deleted ones. Every
 * method may throw {@link tallygate.gateway.runtime.StoreException}.
 */
public interface SelectionStore {
    /** By route. */
    Map<String, Decision> decisions(List<TaskId> payment);

    /**
     * Replaces the decisions under the payment's lock. A route that becomes selected gets the tasks that it had
     * ignored.
     *
     * @param presentName of the route that a task names
     * @return the decisions from before the change
     */
    Map<String, Decision> change(
            List<TaskId> payment,
            BiFunction<TaskId, String, String> presentName,
            UnaryOperator<Map<String, Decision>> change);

    /**
     * Ends a leased task as ignored.
     *
     * @param payment empty if the task belongs to none
     * @return false if the lease is lost or the route has selected the payment meanwhile
     */
    boolean ignore(Lease lease, String route, List<TaskId> payment);

    /** Gives a leased webhook of an unchanged shop back to booking, unsent. Does nothing if the lease is lost. */
    void bookAgain(Lease lease, String route);
}
