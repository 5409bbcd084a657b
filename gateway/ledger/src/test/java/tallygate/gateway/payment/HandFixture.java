package tallygate.gateway.payment;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.hand.HandActions;
import tallygate.gateway.payment.hand.HandAnswers;
import tallygate.gateway.payment.hand.HandPlanner;
import tallygate.gateway.payment.hand.PlannedPayment;
import tallygate.gateway.payment.plan.BookingPlanner;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/** The hand bookings and questions of a {@link BookingFixture}. Stores what {@link HandPlanner} decides, as the database would. */
public final class HandFixture {
    public final Map<String, HandBooking> bookings = new TreeMap<>();
    private final Map<String, HandQuestion> questions = new LinkedHashMap<>();
    private final Map<String, String> open = new LinkedHashMap<>();
    private final Set<HandQuestion.Id> resolved = new HashSet<>();
    private final BookingFixture fixture;
    private String refusal = "";

    HandFixture(BookingFixture fixture) {
        this.fixture = fixture;
    }

    /** @param tasks none for an acceptance */
    void book(PaymentEvent event, List<PaymentTask> tasks, boolean isInShop) {
        Instant time = event.occurredAt().orElseThrow();
        var booking = new HandBooking(
                "shop",
                EffectKey.parse(event.effect().orElseThrow().key()),
                tasks.isEmpty() ? 0 : tasks.getFirst().id().value(),
                event.bizId(),
                new Money(event.amountMinor().orElseThrow(), "EUR"),
                time,
                isInShop,
                HandBooking.State.OPEN,
                time);
        var planner = new AdjustmentPlanner(List.of(fixture.payment), List.of());
        if (tasks.isEmpty()) {
            save(booking);
            store(planner.accept(booking));
            return;
        }
        refusal = planner.obstacle(booking, false, bookings.values()).orElse("");
        if (refusal.isEmpty()) {
            store(planner.adjust(booking, tasks, List.copyOf(bookings.values())));
        } else {
            tasks.forEach(task -> fixture.rows.remove(task.id()));
        }
    }

    /** Returns the adjustments that have changed. */
    List<Fact> compare() {
        List<PaymentTask> tasks =
                fixture.rows.values().stream().map(BookingFixture.Row::read).toList();
        var unused = new AtomicLong(1_000);
        List<PaymentTask> released = tasks.stream()
                .map(task -> task.awaitsAnswer() ? task.released() : task)
                .toList();
        var planned = new PlannedPayment(
                fixture.payment,
                new BookingPlanner(fixture.payment, released, fixture, () -> new TaskId(unused.incrementAndGet()))
                        .plan()
                        .payment(),
                tasks);
        var stored = new HandAnswers.Stored(List.copyOf(questions.values()), resolved, List.of(), List.of());
        HandActions actions =
                new HandPlanner(List.of(planned), planned.concerned(bookings.values()), stored).plan(Map.of());
        store(actions);
        return actions.adjustments();
    }

    private void store(HandActions actions) {
        for (HandActions.TaskAction action : actions.tasks()) {
            BookingFixture.Row row = fixture.rows.get(action.task().id());
            row.setInfo(
                    action.step() == HandActions.Step.RESOLVE
                            ? action.info().booking().withAwaitsBooking(false)
                            : action.info());
            row.trigger = PaymentTask.Trigger.RECHECK;
            switch (action.step()) {
                case KEEP -> {}
                case HOLD -> row.setState(TaskStatus.PENDING, WaitReason.HELD);
                case RELEASE -> row.setState(TaskStatus.PENDING, WaitReason.NONE);
                case RESOLVE, REJECT -> row.setState(TaskStatus.COMPENSATED, WaitReason.NONE);
            }
        }
        actions.bookings().forEach(this::save);
        actions.questions().forEach(question -> questions.put(question.reference(), question));
        actions.findings().forEach(this::open);
        for (HandActions.Closing closing : actions.closings()) {
            open.remove(closing.reference());
            questions.computeIfPresent(
                    closing.reference(),
                    (_, question) -> question.answer() == HandQuestion.Answer.NONE ? null : question);
        }
    }

    private void save(HandBooking booking) {
        bookings.put(booking.effect() + " " + booking.task(), booking);
    }

    void open(DiscrepancyFinding finding) {
        HandQuestion question = questions.get(finding.reference());
        open.put(
                finding.reference(),
                question == null
                        ? finding.kind()
                        : question.movement().effect().reference() + "="
                                + question.booking().effect().reference() + "? " + question.outcome());
    }

    /** Resolves the discrepancy for which the task waits. */
    void answerSame(BookingFixture.Row row) {
        resolved.add(questions.values().stream()
                .filter(question -> question.answer() == HandQuestion.Answer.NONE
                        && question.task() == row.inserted.id().value())
                .findFirst()
                .orElseThrow()
                .id());
        row.trigger = PaymentTask.Trigger.RECHECK;
    }

    /** The open discrepancies, or why the last adjustment was refused. */
    public String describe() {
        String text = refusal.isEmpty() ? String.join("; ", open.values()) : refusal.replaceFirst(";.*", "");
        refusal = "";
        return text;
    }
}
