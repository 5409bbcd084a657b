package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.FullRefunds;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.hand.PlannedPayment;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.MySqlAdminStore;
import tallygate.gateway.task.store.TaskStates;

/**
 * Ends the hold of a recovered payment once it is refunded in full, inside a booking's transaction. A <em>copy</em> is
 * a payment that was recovered from a statement or a query. It is held if its route needs the webhook that never came.
 * After a full refund the shop has nothing to fulfil, so the copy is booked without being sent.
 *
 * <p>If a refund is then reversed or voided, the shop lacks a payment again, and a {@code copy-held} discrepancy says
 * so. {@link FullRefunds} has the rules. Only copies, and refunds that name no payment, cost statements.
 */
final class RefundedCopies {
    private final JdbcSession session;
    private final DiscrepancyWriter discrepancies;
    private final List<PlannedPayment> batch;

    RefundedCopies(JdbcSession session, DiscrepancyWriter discrepancies, List<PlannedPayment> batch) {
        this.session = session;
        this.discrepancies = discrepancies;
        this.batch = batch;
    }

    /** Call it after the batch's tasks are written. */
    void review() throws SQLException {
        for (PlannedPayment planned : batch) {
            review(planned);
        }
    }

    private void review(PlannedPayment planned) throws SQLException {
        List<Fact> before = planned.before().facts();
        List<Fact> after = planned.after().facts();
        boolean hasCopy = after.stream().anyMatch(FullRefunds::isCopy);
        if (!hasCopy && !FullRefunds.nameOnlyAnOrder(after)) {
            return;
        }
        Set<String> orders = new TreeSet<>(FullRefunds.orders(before));
        orders.addAll(FullRefunds.orders(after));
        List<Payment> others = OrderPayments.beside(session, planned.after(), orders);
        List<Payment> ofOrder =
                Stream.concat(others.stream(), Stream.of(planned.after())).toList();
        for (Payment payment : hasCopy ? List.of(planned.after()) : others) {
            review(
                    payment,
                    withRefunds(payment, ofOrder, this::beforeBatch),
                    withRefunds(payment, ofOrder, Payment::facts));
        }
    }

    private static List<Fact> withRefunds(Payment payment, List<Payment> ofOrder, Function<Payment, List<Fact>> facts) {
        return FullRefunds.withRefundsOfOrder(
                facts.apply(payment),
                ofOrder.stream()
                        .filter(other -> !other.equals(payment))
                        .map(facts)
                        .toList());
    }

    /** A batch may change several records of one order. */
    private List<Fact> beforeBatch(Payment payment) {
        return batch.stream()
                .filter(planned -> !Collections.disjoint(planned.after().taskIds(), payment.taskIds()))
                .map(PlannedPayment::before)
                .findFirst()
                .orElse(payment)
                .facts();
    }

    private void review(Payment payment, List<Fact> before, List<Fact> after) throws SQLException {
        for (Fact fact : payment.facts()) {
            if (FullRefunds.isCopy(fact) && (hasRefund(before) || hasRefund(after))) {
                review(fact, payment, before, after);
            }
        }
    }

    private static boolean hasRefund(List<Fact> facts) {
        return facts.stream()
                .flatMap(fact -> fact.report().stream())
                .anyMatch(report -> report.effect().is(EffectKind.REFUNDED));
    }

    private void review(Fact copy, Payment payment, List<Fact> before, List<Fact> after) throws SQLException {
        List<TaskId> tasks = payment.members().stream()
                .filter(member -> member.eventId().equals(copy.eventId()))
                .map(Payment.Member::task)
                .toList();
        if (FullRefunds.cover(copy, after)) {
            for (TaskId task : tasks) {
                MySqlAdminStore.releaseUnsent(
                        session, RevokedKeys::isSuspect, task, TaskStates.LEDGER, Sentence.of("note.was-refunded"));
            }
        }
        boolean wasKept = FullRefunds.isKeptWithoutWebhook(copy, before);
        boolean isKept = FullRefunds.isKeptWithoutWebhook(copy, after);
        if (wasKept == isKept) {
            return;
        }
        for (TaskId task : tasks) {
            // If an operator or the probe has released it, the shop has the payment.
            if (MySqlAdminStore.wasReleasedUnsentBy(session, task, TaskStates.LEDGER)) {
                report(finding(copy, task, payment), isKept);
            }
        }
    }

    private void report(DiscrepancyFinding finding, boolean isOpen) throws SQLException {
        if (isOpen) {
            discrepancies.opener().open(session, finding);
        } else {
            discrepancies
                    .resolver()
                    .resolve(
                            session,
                            finding.source(),
                            finding.reference(),
                            finding.kind(),
                            Sentence.of("outcome.note.not-held"));
        }
    }

    private static DiscrepancyFinding finding(Fact copy, TaskId task, Payment payment) {
        Report paid = copy.report().orElseThrow();
        Money amount = paid.amount().orElse(new Money(0, ""));
        String order = Balance.of(payment.facts()).orders().getOrDefault(copy.eventId(), "");
        Sentence why =
                Sentence.of("stuck.refund-reversed", copy.paymentKey(), amount.text(), order.isEmpty() ? "–" : order);
        return DiscrepancyFinding.of(
                        DiscrepancyKind.COPY_HELD.code(),
                        copy.account(),
                        paid.effect().toString(),
                        "delivery",
                        why)
                .about(task.value(), order)
                .withOurs(OptionalLong.of(amount.minor()), amount.currency());
    }
}
