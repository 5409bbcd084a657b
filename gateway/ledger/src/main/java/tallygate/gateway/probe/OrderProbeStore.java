package tallygate.gateway.probe;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.work.ProbeParameter;
import tallygate.gateway.task.work.ProbeStore;

/**
 * Stores the probes that ask a shop's database about a payment's order. Every method may throw {@link StoreException}.
 */
public interface OrderProbeStore {
    /**
     * @param isDelivered false if it is asked about only because another discrepancy says that the shop may lack it
     * @param noes how often the query has said no
     * @param response the shop's response to the delivery
     * @param netMinor what the ledger has of the order, in the task's account and currency; empty if it has no entry
     * @param reports the references under which the order or the payment has an unresolved {@code effect-missing}
     */
    record Probe(
            TaskRow task,
            boolean isDelivered,
            int noes,
            String response,
            OptionalLong netMinor,
            List<String> reports) {}

    /** The reference of an {@code effect-missing}. Several events can report a payment, and they share it. */
    static Optional<String> reference(ProbeParameter parameter, TaskRow task) {
        return parameter.valueIn(task).map(value -> parameter.code() + " " + value);
    }

    /** A route's query, by the digest of its text and its database. */
    record Query(String route, String digest) {}

    /**
     * @param isUnclear it has once given an unclear yes
     * @param unjudged while it has never said yes, how many orders it has said no to, counted up to a few
     * @param lastingError present if it has been failing for a minute
     */
    record Standing(boolean hasSaidYes, boolean isUnclear, int unjudged, Optional<Sentence> lastingError) {}

    /** @param again when they become due again unless this node records an answer */
    List<Probe> claim(String route, int limit, Duration again);

    /** Deletes the probes of delivered payments. */
    void forget(Collection<TaskId> tasks);

    /** Ends a probe that {@link #askAboutReported} would otherwise schedule again. */
    void end(TaskId task, ProbeStore.Answer answer);

    void recordNo(TaskId task, String response, Duration nextQuestion);

    /** Keeps a probe whose yes was unclear, to be asked again later or after an edit of the query. */
    void keep(TaskId task, Duration nextQuestion);

    void recordUnclear(Query query);

    /** What the ledger has of the task's payment; empty if the payment's own entry is not found. */
    OptionalLong paymentNetMinor(TaskRow task);

    void recordError(Query query, TaskId task, Sentence error, Duration nextQuestion);

    /** Makes the probes due that had a no before. */
    void recordFirstYes(Query query);

    /** Makes the route's probes due that have had a no. */
    void askAgain(String route);

    /** Registers a new query, and then asks again. */
    Standing review(Query query);

    /**
     * Schedules a probe, unless it has had one, for each task of the route that an open {@code copy-held},
     * {@code webhook-missing} or {@code signature-stale} covers.
     *
     * @return all those tasks
     */
    Set<TaskId> askAboutReported(String route);

    /** Whether the task's order has no other payment, booked or not, and belongs to no subscription. */
    boolean isOnlyPayment(TaskRow task);
}
