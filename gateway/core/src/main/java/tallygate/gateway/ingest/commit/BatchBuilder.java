package tallygate.gateway.ingest.commit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.NewTask.Start;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.intake.HandOver;

/** Builds batches from queued events: sorts by key, merges duplicates and reserves worker capacity. */
final class BatchBuilder {
    private static final Logger log = LoggerFactory.getLogger(BatchBuilder.class);

    private static final Comparator<PendingEvent> BY_KEY = Comparator.comparing(p -> p.key);

    private final IngestLimits limits;
    private final HandOver handOver;
    private final IntUnaryOperator preferredBatchSize;
    private final ArrayDeque<PendingEvent> ready = new ArrayDeque<>();

    /** @param preferredBatchSize maps the number of ready rows to the store's preferred batch size; the rest waits */
    BatchBuilder(IngestLimits limits, HandOver handOver, IntUnaryOperator preferredBatchSize) {
        this.limits = limits;
        this.handOver = handOver;
        this.preferredBatchSize = preferredBatchSize;
    }

    /** Events waiting for a batch, oldest first. */
    ArrayDeque<PendingEvent> ready() {
        return ready;
    }

    /** @return the rows of the next batch; empty if nothing is ready */
    List<BatchRow> next(NodeIdentity identity) {
        if (ready.isEmpty()) {
            return new ArrayList<>();
        }
        int rows = preferredBatchSize.applyAsInt(Math.min(ready.size(), limits.batchRows()));
        List<PendingEvent> taken = new ArrayList<>(rows);
        long bytes = 0;
        while (taken.size() < rows && bytes < limits.batchBytes()) {
            PendingEvent pending = ready.poll();
            bytes += pending.bytes();
            taken.add(pending);
        }
        // The sort is stable, so the first delivery stays first. A common key order prevents deadlocks between writers.
        taken.sort(BY_KEY);
        List<BatchRow> batchRows = new ArrayList<>(taken.size());
        List<PendingEvent> conflicting = new ArrayList<>();
        for (int from = 0; from < taken.size(); ) {
            int to = from + 1;
            while (to < taken.size() && taken.get(to).key.equals(taken.get(from).key)) {
                to++;
            }
            batchRows.add(mergeDuplicates(identity, taken.subList(from, to), conflicting));
            from = to;
        }
        conflicting.reversed().forEach(ready::addFirst);
        return batchRows;
    }

    /**
     * @param conflicting receives deliveries with different content, which are inserted after the first has committed
     */
    private BatchRow mergeDuplicates(
            NodeIdentity identity, List<PendingEvent> sameKey, List<PendingEvent> conflicting) {
        PendingEvent first = sameKey.getFirst();
        List<PendingEvent> waiting = List.of(first);
        if (sameKey.size() > 1) {
            waiting = new ArrayList<>();
            for (PendingEvent pending : sameKey) {
                (pending.hasSameContentAs(first) ? waiting : conflicting).add(pending);
            }
        }
        return new BatchRow(first.task(identity.ids().next(), initialState(first)), waiting);
    }

    private Start initialState(PendingEvent pending) {
        if (!pending.row.hold().isEmpty()) {
            return new Start.Held(pending.row.hold());
        }
        if (pending.row.isInquiry()) {
            return new Start.Later(InquiryTasks.WINDOW);
        }
        PaymentInfo payment = pending.row.routed().payment();
        boolean isPayment =
                !pending.row.routed().effectKey().isEmpty() || !payment.ids().isEmpty();
        if (payment.route().isIgnored() || (isPayment && handOver.booksPayments())) {
            return new Start.Due();
        }
        return reserveCapacity(pending.route()) ? new Start.Leased() : new Start.Due();
    }

    private boolean reserveCapacity(String route) {
        try {
            return handOver.reserve(route);
        } catch (RuntimeException e) {
            log.error("route={} could not reserve worker capacity; inserting the task as pending", route, e);
            return false;
        }
    }
}
