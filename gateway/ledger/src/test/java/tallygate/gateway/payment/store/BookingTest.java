package tallygate.gateway.payment.store;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.payment.EventFixture.event;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.PaymentFacts.Basis;
import tallygate.callback.Sentence;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Booking transactions on a real database, step by step and without a running gateway. */
@Tag("mysql")
class BookingTest extends BookingRig<LedgerStoreRig> {
    BookingTest() {
        super(new LedgerStoreRig(TestDatabases.embedded()));
    }

    @Test
    void theNumberOfStatementsDoesNotGrowWithThePayments() {
        var statements = new AtomicInteger();
        PaymentStore counted = observed(statements::incrementAndGet);
        List<Integer> counts = new ArrayList<>();
        for (int size : List.of(1, 2, 64)) {
            List<PaymentTask> batch = IntStream.range(0, size)
                    .boxed()
                    .flatMap(i -> checkout(size + "-" + i).stream())
                    .map(PaymentTask::of)
                    .toList();
            statements.set(0);
            counted.bookNew(batch, (_, _) -> false, 1, LEASE);
            counts.add(statements.get());
        }
        assertThat(counts.subList(1, 3))
                .as("lock, hand bookings, payments, entries, tasks by their three transitions, and commit")
                .containsExactly(8, 8);
        assertThat(rig.number("SELECT COUNT(*) FROM ledger_entry WHERE delta_minor = 100 AND order_id <> ''"))
                .isEqualTo(67);

        List<PaymentTask> late = IntStream.range(0, 8)
                .boxed()
                .flatMap(i -> checkout("late-" + i, Instant.now().minus(Duration.ofHours(2 + i))).stream())
                .map(PaymentTask::of)
                .toList();
        statements.set(0);
        counted.bookNew(late, (_, _) -> false, 1, LEASE);
        assertThat(statements)
                .as("one more discards the summaries of their hours")
                .hasValue(9);
    }

    @Test
    void anEarlierVersionsAttemptWhoseLeaseHasExpiredMayHaveBeenApplied() {
        TaskId paid = store(event("paid", "paid:p", 100).ids("p").order("A")).id();
        payments.book(List.of(paid));
        rig.work().claim(WorkStore.Scan.DUE, Set.of("orders"), 1, 1, LEASE, true);
        rig.execute("UPDATE async_task SET next_retry_time = UTC_TIMESTAMP(3), payment_flags = payment_flags & ~"
                + PaymentFlag.LEDGER.bit());

        assertThat(rig.work().claim(WorkStore.Scan.EXPIRED, Set.of("orders"), 1, 1, LEASE, true))
                .isEmpty();
        assertThat(rig.row(paid).lastOutcome()).isEqualTo(LastOutcome.UNKNOWN);
    }

    @Test
    void aCrashAtAnyStatementLosesNothingAndBooksNothingTwice() {
        boolean hasCrashed = true;
        int crashes = 0;
        for (; hasCrashed; crashes++) {
            String id = "p" + crashes;
            book(event("session-" + id, "paid:" + id, 100)
                    .ids(id)
                    .order("wrong-" + id)
                    .rank(2));
            deliverAll();
            TaskId intent = store(
                            event("intent-" + id, "paid:" + id, 100).ids(id).order(id))
                    .id();
            var left = new AtomicInteger(crashes);
            try {
                observed(() -> {
                            if (left.getAndDecrement() == 0) {
                                throw new StoreException(StoreException.Kind.UNAVAILABLE, "crash");
                            }
                        })
                        .book(List.of(intent));
                hasCrashed = false;
            } catch (StoreException e) {
                assertThat(e).hasMessage("crash");
            }
            payments.book(List.of(intent));
            assertThat(deliverAll()).containsExactlyInAnyOrder("-100 on wrong-" + id, "100 on " + id);
        }
        assertThat(crashes).isGreaterThan(8);
    }

    @Test
    void twoNodesBookOnePaymentOnce() {
        for (int i = 0; i < 20; i++) {
            CompletableFuture.allOf(checkout("race-" + i).stream()
                            .map(task -> CompletableFuture.runAsync(
                                    () -> payments.book(List.of(task.id())), Thread::startVirtualThread))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
        rig.advance(Duration.ofSeconds(5));
        bookDue();
        assertThat(deliverAll()).hasSize(20).doesNotHaveDuplicates().allMatch(call -> call.startsWith("100 on race-"));
    }

    @Test
    void aDamagedPaymentIsReportedAndDelaysNoOther() {
        book(event("paid", "paid:pay_1", 100).order("A"));
        deliverAll();
        String intact = new String(
                PaymentCodec.encode(new LedgerStore(rig.connections().pool())
                        .payments("shop", List.of("pay_1"))
                        .get("pay_1")),
                StandardCharsets.UTF_8);
        rig.execute("UPDATE payment SET state = '{\"facts\": 7}'");
        TaskId refund = store(event("refund", "refunded:1", 10)).id();
        TaskId other = store(event("other", "paid:q", 5).ids("q").order("B")).id();

        payments.book(List.of(refund, other));

        assertThat(deliverAll()).containsExactly("5 on B");
        assertThat(rig.row(refund).lastError().english()).contains("not booked", "facts");
        assertThat(discrepancies("booking-failed")).isOne();

        rig.execute("UPDATE payment SET state = '" + intact + "' WHERE payment_key = 'shop:pay_1'");
        rig.advance(Duration.ofMinutes(2));
        bookDue();
        assertThat(deliverAll()).containsExactly("-10 on A");
        assertThat(discrepancies("booking-failed")).isZero();
        assertThat(rig.row(refund).lastError().english()).isEmpty();
    }

    @Test
    void anEntryThatWasOnlyRefusedEndsUndeliveredWithItsReversal() {
        book(event("session", "paid:pay_1", 100).order("customer").rank(2));
        fail(LastOutcome.REFUSED);
        book(event("intent", "paid:pay_1", 100).order("A"));

        assertThat(deliverAll()).containsExactly("100 on A");
        assertThat(new LedgerStore(rig.connections().pool()).ofOrder("customer"))
                .extracting(LedgerRow::delivery)
                .containsExactly(LedgerRow.Delivery.NONE, LedgerRow.Delivery.NONE);
        assertThat(rig.number("SELECT COUNT(*) FROM async_task WHERE effect_key = 'shop:paid:pay_1' AND status = 4"))
                .as("the key stays taken, so that an earlier version does not book it again after a rollback")
                .isOne();
    }

    @Test
    void afterAnUnknownOutcomeTheEntryAndItsReversalAreBothDelivered() {
        book(event("session", "paid:pay_1", 100).order("customer").rank(2));
        fail(LastOutcome.UNKNOWN);
        book(event("intent", "paid:pay_1", 100).order("A"));

        assertThat(deliverAll()).containsExactlyInAnyOrder("100 on customer", "-100 on customer", "100 on A");
    }

    @Test
    void aReversalWaitsForTheRunningAttemptEvenIfAnotherEventComesMeanwhile() {
        book(event("session", "paid:pay_1", 100).order("customer").rank(2));
        LeasedTask running = claim().getFirst();
        book(event("intent", "paid:pay_1", 100).order("A"));
        book(event("refund", "refunded:1", 10));
        assertThat(deliverAll()).containsExactly("-10 on A");

        rig.work()
                .apply(List.of(new TaskTransition.Fail(
                        running.lease(), LastOutcome.REFUSED, Sentence.verbatim("no such order"))));
        rig.execute("UPDATE async_task SET link_due = UTC_TIMESTAMP(3) WHERE link_due IS NOT NULL");
        bookDue();

        assertThat(deliverAll()).containsExactly("100 on A");
    }

    @Test
    void aTaskThatIsResolvedBeforeItIsBookedCountsAndIsNotDelivered() {
        TaskId paid = store(event("paid", "paid:pay_1", 100).order("A")).id();
        rig.admin().change(new StateChange(paid, TaskStatus.PENDING, TaskStatus.COMPENSATED, OPERATOR, "by hand"));
        bookDue();
        book(event("sibling", "paid:pay_1", 100));

        assertThat(deliverAll()).isEmpty();
        assertThat(new LedgerStore(rig.connections().pool()).ofOrder("A"))
                .extracting(LedgerRow::delivery)
                .containsExactly(LedgerRow.Delivery.RESOLVED);
    }

    @Test
    void aWebhookEndsTheHeldRecoveryOfItsPayment() {
        EventRouting routing = EventRouting.to("orders", false, false);
        NewTask recovered = task(
                        event("recovered", "paid:pay_1", 100).order("A"), routing, EventRouting.Origin.RECONSTRUCTED)
                .held(Sentence.verbatim("confirm it"));
        intake.insert(List.of(recovered), 0, LEASE);
        bookDue();
        book(event("paid", "paid:pay_1", 100).order("A"));

        assertThat(deliverAll()).containsExactly("100 on A");
        assertThat(rig.row(recovered.id()).status()).isEqualTo(TaskStatus.SUCCESS);
    }

    @Test
    void bookingDoesNotMakeARowLonger() {
        String lengths =
                "SELECT SUM(LENGTH(padding) + LENGTH(biz_id) + COALESCE(LENGTH(effect_key), 0) + IF(effect_of IS NULL,"
                        + " 0, 8)) FROM async_task WHERE id = ";
        List<NewTask> tasks = checkout("6f1c2a9e-5b7d-4c38-9e21-0a4d8b3f7c55");
        List<Long> before = tasks.stream()
                .map(task -> rig.number(lengths + task.id().value()))
                .toList();

        payments.book(tasks.stream().map(NewTask::id).toList());

        for (int i = 0; i < tasks.size(); i++) {
            assertThat(rig.number(lengths + tasks.get(i).id().value())).isLessThanOrEqualTo(before.get(i));
        }
        assertThat(deliverAll()).hasSize(1);
    }

    /** The rows are those of version 0.2.0: flags 9 are tracked and booked, 265 adds a running total. */
    @Test
    void bookingContinuesFromEarlierTasksThatAreNotEnteredYet() {
        rig.execute("UPDATE ledger_history SET is_complete = FALSE");
        assertThat(payments.state()).isEqualTo(LedgerState.ENTERING_HISTORY);
        rig.execute("""
            INSERT INTO async_task (id, source, endpoint, route, event_id, provider_txn_id, biz_id, amount_minor, currency, effect_key,
                                    status, lease_epoch, attempts, payment_flags, payment_facts)
            VALUES (1, 'shop', 'e', 'orders', 'paid', 'pay_1', 'A', 100, 'EUR', 'shop:paid:pay_1', 2, 1, 1, 9, 'id: pay_1\\n'),
                   (2, 'shop', 'e', 'orders', 'r1', 'pay_1', 'A', 10, 'EUR', 'shop:refunded:1', 2, 1, 1, 265, 'id: pay_1\\n'),
                   (3, 'shop', 'e', 'orders', 'other', 'q', 'B', 5, 'EUR', 'shop:paid:q', 2, 1, 1, 9, 'id: q\\n')
            """);
        book(event("again", "paid:pay_1", 100).order("A"));
        book(event("r2", "refunded:2", 30).basis(Basis.RUNNING_TOTAL));
        assertThat(deliverAll()).containsExactly("-20 on A");
        assertThat(payments.state()).isEqualTo(LedgerState.ENTERING_HISTORY);

        assertThat(payments.enterHistory()).isEqualTo(LedgerState.COMPLETE);
        assertThat(deliverAll()).isEmpty();
        assertThat(rig.number("SELECT SUM(delta_minor) FROM ledger_entry")).isEqualTo(75);
    }

    @Test
    void theStoredFormOfAPaymentStaysReadable() {
        String stored = """
            {"facts":[{"event":"e","account":"shop","ids":["p"],"effect":"refunded:1","minor":5,"currency":"EUR",\
            "basis":"RUNNING_TOTAL","reverses":"paid:p","uncaptured":3,"final":true,"deliveredOrder":"A","order":"B",\
            "tier":"MODIFICATION","rank":2,"time":1000,"mode":"TEST","source":"HISTORY","state":"HELD","follows":"c"}],\
            "entries":[{"account":"shop","key":"refund-reversed:1:refunded-correction-1","corrects":"refunded:1","minor":5,\
            "currency":"EUR","order":"A","payment":"p","time":1000,"reverses":"refunded:1","test":true,"unverified":true}],\
            "tasks":[{"id":9,"scope":"@audit","route":"audit","event":"e"}],\
            "carriers":[{"scope":"@audit","key":"refunded:1","task":9},{"key":"refunded:1"}]}\
            """;
        assertThat(PaymentCodec.encode(PaymentCodec.decode(stored.getBytes(StandardCharsets.UTF_8))))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(stored);
    }
}
