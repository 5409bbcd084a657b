package tallygate.gateway.selection;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import tallygate.callback.Delivery;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;

/**
 * Finds a task's payment and reads its stored events, so that a route's {@code select} condition can be evaluated on
 * all of them. A <em>follow-on</em> event is a refund, dispute or reversal, which does not decide against its payment.
 */
public final class StoredPayments {
    /** Bounds the reads for one decision. The earliest events count. */
    private static final int EVENTS_MAX = 50;

    private static final Set<String> FOLLOW_ON_TYPES = Set.of("refund", "dispute");

    private final LedgerStore ledger;
    private final AdminStore tasks;
    private final BiFunction<TaskRow, TaskContent, Delivery> deliveries;

    public StoredPayments(LedgerStore ledger, AdminStore tasks, BiFunction<TaskRow, TaskContent, Delivery> deliveries) {
        this.ledger = ledger;
        this.tasks = tasks;
        this.deliveries = deliveries;
    }

    /** {@link Payment#EMPTY} if the task belongs to none. */
    Payment find(String account, PaymentInfo task) {
        List<String> keys = new ArrayList<>(task.ids());
        if (!task.ledger().effect().isEmpty()) {
            keys.add(EffectKey.parse(task.ledger().effect()).lookupKey());
        }
        if (keys.isEmpty()) {
            return Payment.EMPTY;
        }
        return ledger.payments(account, keys).values().stream()
                .findFirst()
                .orElse(Payment.EMPTY)
                .periodOf(keys.getFirst());
    }

    Optional<TaskRow> task(TaskId id) {
        return tasks.find(id);
    }

    Optional<TaskContent> content(TaskId id) {
        return tasks.content(id);
    }

    /**
     * Leaves out held and voided events and those whose payload has expired. Without a payment, the task's own event.
     */
    List<Evidence.Event> events(Payment payment, TaskId task, UnaryOperator<TaskContent> filter) {
        if (payment.members().isEmpty()) {
            return event(task, false, filter).stream().toList();
        }
        Set<String> wanted = new HashSet<>();
        Set<String> followOns = new HashSet<>();
        for (Fact fact : payment.facts()) {
            if (fact.admission().state() == Fact.Admission.State.ADMITTED) {
                wanted.add(fact.eventId());
            }
            if (fact.report()
                    .filter(report ->
                            report.effect().sign() != 0 && !report.effect().collects())
                    .isPresent()) {
                followOns.add(fact.eventId());
            }
        }
        return payment.members().stream()
                .filter(member -> wanted.remove(member.eventId()))
                .limit(EVENTS_MAX)
                .flatMap(member -> event(member.task(), followOns.contains(member.eventId()), filter).stream())
                .toList();
    }

    private Optional<Evidence.Event> event(TaskId id, boolean isFollowOn, UnaryOperator<TaskContent> filter) {
        return tasks.find(id)
                .filter(row -> !row.payment().event().isFollowUp())
                .flatMap(row -> tasks.content(id)
                        .map(content -> new Evidence.Event(
                                deliveries.apply(row, filter.apply(content)),
                                isFollowOn || FOLLOW_ON_TYPES.contains(row.bizType()))));
    }
}
