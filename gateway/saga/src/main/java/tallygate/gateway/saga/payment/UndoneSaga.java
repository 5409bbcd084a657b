package tallygate.gateway.saga.payment;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;

/**
 * Decides whether a saga that has rolled back leaves its customer with nothing for their money, which the caller
 * reports as {@code paid-but-undone}. If a payment started the saga, the money in question is what is left of that
 * payment. If the saga awaited its payment, it is the order's money that no other saga has claimed. Money is
 * <i>accepted</i> once an operator has resolved a report about it and kept it. Has no side effects.
 *
 * @param task the task that started the saga; empty if the API did
 * @param startedBy empty unless a payment has started the saga
 * @param others the order's other sagas of this type, and of the types that were given the same money
 * @param step the step that did not succeed
 * @param money the order's ledger entries, with what sagas have claimed and operators have accepted
 */
public record UndoneSaga(
        SagaSnapshot saga,
        OptionalLong task,
        Optional<StartingPayment> startedBy,
        List<Other> others,
        String step,
        Sentence reason,
        OrderMoney money) {
    /** @param task the one that started it, which its reruns keep */
    public record Other(long row, SagaId id, SagaStatus status, OptionalLong task) {}

    public sealed interface Verdict {
        /** The order holds money, so the caller opens or updates this discrepancy. */
        record Report(DiscrepancyFinding finding) implements Verdict {}

        /** Another saga is under way and may yet fulfil the order, so the caller checks again later. */
        record Undecided() implements Verdict {}

        /**
         * The order holds none of the money, so the caller closes the report.
         *
         * @param hadMoney money was refunded or moved. A refund can still fail, so the caller keeps checking
         */
        record NoMoney(boolean hadMoney) implements Verdict {}

        /** A later saga has ended and answers for the money now, so the caller closes this saga's report. */
        record Superseded(Other by) implements Verdict {}
    }

    /** @param reference changes when more money comes, so that accepting one payment does not hide the next */
    private record Held(String account, long task, String reference, List<Money> amounts) {}

    /** The saga that a {@code paid-but-undone} is about. */
    public static SagaId sagaOf(DiscrepancyFinding finding) {
        return new SagaId(finding.reference().split(" ")[0]);
    }

    public Verdict verdict() {
        // Each payment that starts a saga is a purchase of its own, such as a subscription's renewal. So only sagas
        // with the same starting task (or both with none) count, and completed ones that the API started.
        List<Other> forSameMoney = others.stream()
                .filter(other ->
                        other.task().equals(task) || (other.task().isEmpty() && other.status() == SagaStatus.COMPLETED))
                .toList();
        Optional<Other> successor = forSameMoney.stream()
                .filter(other ->
                        other.row() > saga.lease().row() && other.status().isEnded())
                .findFirst();
        if (successor.isPresent()) {
            return new Verdict.Superseded(successor.get());
        }
        if (forSameMoney.stream().anyMatch(other -> !other.status().isEnded())) {
            return new Verdict.Undecided();
        }
        return startingPayment()
                .or(this::awaitedPayments)
                .<Verdict>map(held -> new Verdict.Report(finding(held)))
                .orElseGet(() -> new Verdict.NoMoney(!money.booked().isEmpty()));
    }

    private Optional<Held> startingPayment() {
        return startedBy.filter(_ -> task.isPresent()).flatMap(paid -> {
            // Without an order no refund can be found, so only a rerun or an acceptance ends the report.
            Money left = saga.bizId().isEmpty() ? paid.amount() : money.leftOf(paid.effectKey(), paid.amount());
            return Optional.of(
                            new Held(paid.source(), task.getAsLong(), saga.id().value(), List.of(left)))
                    .filter(_ -> left.minor() > 0);
        });
    }

    private Optional<Held> awaitedPayments() {
        List<OrderMoney.Delivered> payments = money.deliveredTo(saga.type())
                .filter(entry -> entry.amount().minor() > 0)
                .toList();
        // Accepted money alone is not reported again, but a report gives all that the order holds.
        var withAccepted = new OrderMoney(money.delivered(), money.booked(), money.claims(), List.of());
        List<Money> amounts = payments.stream()
                .map(entry -> entry.amount().currency())
                .distinct()
                .filter(currency -> money.unclaimed(saga.type(), currency).minor() > 0)
                .map(currency -> withAccepted.unclaimed(saga.type(), currency))
                .toList();
        return amounts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Held(
                        payments.getLast().account(),
                        payments.getLast().task(),
                        saga.id() + (payments.size() == 1 ? "" : " #" + payments.size()),
                        amounts));
    }

    private DiscrepancyFinding finding(Held held) {
        Sentence text = Sentence.of(
                "saga.paid-but-undone",
                saga.bizId().isEmpty() ? "–" : saga.bizId(),
                Money.sums(held.amounts()),
                saga.type(),
                step,
                reason.isEmpty() ? Sentence.of("saga.undone-by-operator") : reason);
        Money first = held.amounts().getFirst();
        return DiscrepancyFinding.of(
                        DiscrepancyKind.PAID_BUT_UNDONE.code(), held.account(), held.reference(), "saga", text)
                .about(held.task(), saga.bizId())
                .withOurs(OptionalLong.of(first.minor()), first.currency());
    }
}
