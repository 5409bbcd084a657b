package tallygate.gateway.payment.store;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.payment.EventFixture.event;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.EventFixture;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.signature.RawRequest;

/** Books and delivers events step by step, and checks the ledger after each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class BookingRig<R extends LedgerStoreRig> {
    protected static final Actor OPERATOR = new Actor("operator", "test");
    protected static final Duration LEASE = Duration.ofSeconds(30);

    protected final R rig;
    protected final IntakeStore intake;
    protected final PaymentStore payments;

    protected BookingRig(R rig) {
        this.rig = rig;
        this.intake = rig.connections().webhookIntake("writer", rig.ids()::next);
        this.payments = rig.payments(BookingContext.NONE, rig.ids()::next);
    }

    @BeforeEach
    void empty() {
        rig.empty();
        rig.execute("UPDATE ledger_history SET last_task_id = 0, is_complete = TRUE");
    }

    @AfterEach
    void theLedgerAddsUp() {
        assertThat(LedgerDifferences.in(new LedgerCheckStore(rig.connections().pool(), MySqlDiscrepancyStore.WRITER)))
                .isEmpty();
    }

    @AfterAll
    void close() {
        rig.close();
    }

    protected List<NewTask> checkout(String id) {
        return checkout(id, Instant.now());
    }

    protected List<NewTask> checkout(String id, Instant time) {
        return List.of(
                store(event("charge-" + id, "paid:" + id, 100).at(time).ids(id, "ch-" + id)),
                store(event("intent-" + id, "paid:" + id, 100).at(time).ids(id, "ch-" + id)),
                store(event("session-" + id, "paid:" + id, 100).at(time).ids(id).order(id)));
    }

    protected NewTask store(EventFixture builder) {
        NewTask task = task(builder, EventRouting.to("orders", false, false));
        return ((Insertion.Unbooked) intake.insert(List.of(task), 0, LEASE).getFirst()).stored();
    }

    protected NewTask task(EventFixture builder, EventRouting routing) {
        return task(builder, routing, EventRouting.Origin.SINGLE);
    }

    protected NewTask task(EventFixture builder, EventRouting routing, EventRouting.Origin origin) {
        PaymentEvent event = builder.build();
        EventRouting.Routed routed = routing.route("shop", event, origin).getFirst();
        var request = new RawRequest("POST", "https", "", "/", List.of(), event.content(), "");
        return new NewTask(
                rig.ids().next(),
                "shop",
                "e",
                "stripe",
                "orders",
                event,
                routed.effectKey(),
                request,
                new NewTask.Start.Due(),
                routed.payment());
    }

    protected TaskId book(EventFixture builder) {
        TaskId task = store(builder).id();
        payments.book(List.of(task));
        return task;
    }

    protected void bookLane() {
        rig.execute("UPDATE async_task SET next_retry_time = UTC_TIMESTAMP(3) WHERE wait_reason = 0 AND lane = "
                + LaneIds.BOOKING);
        payments.book(payments.due(Duration.ofDays(1)));
    }

    protected void bookDue() {
        List<TaskId> due = payments.due(Duration.ofDays(1));
        if (!due.isEmpty()) {
            payments.book(due);
        }
    }

    protected List<LeasedTask> claim() {
        return rig.work().claim(WorkStore.Scan.DUE, Set.of("orders"), 200, 1, LEASE, true);
    }

    protected List<String> deliverAll() {
        List<String> calls = new ArrayList<>();
        for (LeasedTask task : claim()) {
            rig.work().apply(List.of(new TaskTransition.Done(task.lease())));
            calls.add(task.effect()
                    .map(effect -> effect.deltaMinor() + " on " + task.bizId())
                    .orElse("no effect"));
        }
        return calls;
    }

    protected void fail(LastOutcome outcome) {
        rig.work()
                .apply(List.of(
                        new TaskTransition.Fail(claim().getFirst().lease(), outcome, Sentence.verbatim("failed"))));
    }

    protected long discrepancies(String kind) {
        return rig.number("SELECT COUNT(*) FROM discrepancy WHERE status = 0 AND kind = '" + kind + "'");
    }

    protected PaymentStore observed(Runnable observer) {
        return new ObservedBookings(rig, BookingContext.NONE).store(observer);
    }
}
