package tallygate.gateway.payment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;

/** Background job that passes what a new event says about a payment on to the events stored before it. Runs on every node. */
public final class PaymentLinker {
    private static final Logger log = LoggerFactory.getLogger(PaymentLinker.class);
    private static final int BATCH_SIZE = 128;

    private final PaymentStore store;

    public PaymentLinker(PaymentStore store) {
        this.store = store;
    }

    /** Links one batch of due events, and returns whether more may be due. */
    public boolean linkDue() {
        List<TaskId> due = store.claimUnlinked(BATCH_SIZE);
        List<TaskId> linked = new ArrayList<>();
        List<TaskId> later = new ArrayList<>();
        Map<TaskId, PaymentPlan> plans = new HashMap<>();
        for (TaskId task : due) {
            try {
                (link(task, plans) ? linked : later).add(task);
            } catch (StoreException e) {
                if (e.kind() != StoreException.Kind.REFUSED && e.kind() != StoreException.Kind.TRANSIENT) {
                    throw e;
                }
                log.warn("task={} could not be linked to its payment; retrying later: {}", task, e.getMessage());
                later.add(task);
            }
        }
        store.markLinked(linked);
        store.linkLater(later);
        return due.size() == BATCH_SIZE;
    }

    /** @param plans of the payments linked so far, by event: the events of a payment tend to be due together */
    private boolean link(TaskId task, Map<TaskId, PaymentPlan> plans) {
        if (!plans.containsKey(task)) {
            linkPayment(task, plans);
        }
        PaymentPlan plan = plans.get(task);
        return plan == null || (plan.changes().isEmpty() && !plan.needsAnotherLook(task));
    }

    private void linkPayment(TaskId task, Map<TaskId, PaymentPlan> plans) {
        List<PaymentEntry> events = store.eventsOfPayment(task);
        var plan = new PaymentPlan(events, Optional.empty());
        if (!plan.changes().isEmpty()) {
            events = store.update(task, locked -> new PaymentPlan(locked, Optional.empty()).changes());
            plan = new PaymentPlan(events, Optional.empty());
        }
        if (events.isEmpty()) {
            return;
        }
        plans.put(task, plan);
        // Starting from an event that shares a payment id with this one would load the same events again.
        PaymentEntry start = plan.planned(task);
        for (PaymentEntry event : events) {
            if (event.account().equals(start.account())
                    && !Collections.disjoint(event.paymentIds(), start.paymentIds())) {
                plans.put(event.id(), plan);
            }
        }
    }
}
