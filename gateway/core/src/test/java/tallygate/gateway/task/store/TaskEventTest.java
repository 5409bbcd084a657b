package tallygate.gateway.task.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.database.RealRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.ConnectionPool;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.HoldReason;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.StoreRig;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Runs the statements of every event in every state on a real database, and compares the rows with the table. */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TaskEventTest {
    private static final String ROUTE = "orders";
    private static final TaskId ID = new TaskId(1_000);
    private static final Lease LEASE = new Lease(ID, 1);
    private static final Actor ACTOR = new Actor("ana", "test");

    private final RealRig rig = new RealRig(TestDatabases.embedded());
    private final ConnectionPool pool = new ConnectionPool(
            rig.database().settings(), new ConnectionFactory(rig.database().settings()));

    @AfterAll
    void close() {
        pool.close();
        rig.close();
    }

    @ParameterizedTest
    @EnumSource
    void theDatabaseFollowsTheTable(TaskEvent event) {
        var softly = new SoftAssertions();
        for (TaskState state : TaskState.values()) {
            store(state);
            meetConditionsOf(event);
            assertThat(rig.row(ID).state()).as("as stored").isEqualTo(state);
            long before = checksum();

            cause(event);

            softly.assertThat(rig.row(ID).state())
                    .as("after %s in %s", event, state)
                    .isEqualTo(event.after(state).orElse(state));
            // The mark that a revocation sets is its condition here, so only a hold changes the row further.
            boolean changes = event == TaskEvent.REVOKE_KEY ? state == TaskState.PENDING : event.appliesTo(state);
            softly.assertThat(checksum() != before)
                    .as("whether %s changes the row in %s", event, state)
                    .isEqualTo(changes);
        }
        softly.assertAll();
    }

    @Test
    void aHoldAndItsReleaseDoNotRestoreTheGuardOfBooking() {
        store(TaskState.PENDING);
        BookingUpdates.Change decided = change(TaskEvent.SCHEDULE);
        run(session -> BookingUpdates.hold(session, ID, Sentence.verbatim("asked")));
        run(session -> OperatorUpdates.release(session, ID));
        assertThat(rig.row(ID).state()).isEqualTo(TaskState.PENDING);

        assertThatThrownBy(() -> book(decided)).hasMessageContaining("changed while it was being booked");
    }

    /** The entries are as version 0.10.0 writes them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ledger | gateway | task-cancel | status=PENDING                                | withdrawn before the receiver had applied it | WITHDRAWN
        ana    | console | task-cancel | status=PENDING retry_count=0 wait_reason=NONE | withdrawn before the receiver had applied it | CANCELLED
        ana    | console | task-settle | status=FAILED retry_count=3 wait_reason=NONE  | paid by hand                                 | RESOLVED
        ledger | gateway | task-cancel | status=PENDING                                | booked by hand: the same money               | RESOLVED
        """)
    void readsWhyAnEarlierVersionEndedATask(
            String actor, String origin, String action, String before, String reason, TaskState expected) {
        store(TaskState.WITHDRAWN);
        // That version has reopened the task in between, and left the stored reason.
        set("lease_epoch = lease_epoch + 1");
        run(session -> {
            AuditSql.write(
                    session,
                    new Actor(actor, origin),
                    new AuditSql.Entry(action, "task", ID.toString(), before, "status=COMPENSATED", reason));
            return true;
        });

        assertThat(rig.row(ID).state()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        on hold: key k is revoked; confirm at the provider, then release              | 0    | REVOKED_KEY
        received under a revoked key                                                  | 2048 | REVOKED_KEY
        may be booked already: resolve it if it is, otherwise release it              | 0    | MAY_BE_BOOKED
        an imported task may have booked it already                                   | 0    | MAY_BE_BOOKED
        recovered by reconciliation, but this route needs the original callback       | 0    | INCOMPLETE_COPY
        older than the dedup memory: ask the provider                                 | 0    | TOO_OLD
        test event on an account that receives live events                            | 2048 | TEST_EVENT
        anything else                                                                 | 0    | OTHER
        """)
    void readsWhyATaskIsHeld(String error, int flags, HoldReason expected) {
        store(TaskState.HELD);
        set("last_error_sentence = NULL, last_error = '" + error + "', payment_flags = payment_flags | " + flags);

        assertThat(rig.row(ID).holdReason()).contains(expected);
    }

    @Test
    void aTaskMayBeAppliedUnlessEachAttemptWasRefused() {
        store(TaskState.PROCESSING);
        set("last_outcome = 0");
        assertThat(rig.row(ID).mayBeApplied()).as("running").isTrue();
        rig.work()
                .apply(List.of(new TaskTransition.Retry(
                        LEASE, Duration.ZERO, LastOutcome.REFUSED, Sentence.verbatim("HTTP 503"))));
        assertThat(rig.row(ID).mayBeApplied()).as("refused").isFalse();
        Lease second = rig.claim(WorkStore.Scan.DUE, ROUTE).getFirst().lease();
        rig.work().apply(List.of(new TaskTransition.Fail(second, LastOutcome.UNKNOWN, Sentence.verbatim("timeout"))));
        assertThat(rig.row(ID).mayBeApplied()).as("timed out").isTrue();
        store(TaskState.SUPPRESSED);
        assertThat(rig.row(ID).mayBeApplied()).as("never sent").isFalse();
    }

    /** A booked task that is due, and whose one attempt had an unknown outcome. The numbers are those of the schema. */
    private void store(TaskState state) {
        rig.delete(List.of("async_task", "task_attempt", "audit_log"));
        rig.lanes().register(Set.of(ROUTE));
        rig.execute("""
            INSERT INTO async_task (id, source, endpoint, route, lane, biz_type, biz_id, event_id, payload, attempts, lease_epoch,
                                    last_outcome, payment_flags, next_retry_time)
            SELECT 1000, 'shop', 'shop', route, lane, 'payment', 'A', 'evt', '{}', 1, 1, 2, 1 + 1048576, UTC_TIMESTAMP(3) - INTERVAL 1 SECOND
              FROM lane WHERE route = 'orders'
            """);
        set(
                switch (state) {
                    case PENDING -> "status = 0";
                    case HELD -> "wait_reason = 5, next_retry_time = '2200-01-01'";
                    case PROCESSING -> "status = 1, lease_owner = 5";
                    case DELIVERED -> "status = 2";
                    case SUPPRESSED -> "status = 2, attempts = 0, lease_epoch = 0, last_outcome = 0, effect_of = 999";
                    case FAILED -> "status = 3";
                    case RESOLVED -> "status = 4, end_reason = 1, end_epoch = 1";
                    case CANCELLED -> "status = 4, end_reason = 2, end_epoch = 1";
                    case REJECTED -> "status = 4, payment_flags = payment_flags | 2097152";
                    case WITHDRAWN -> "status = 4, end_reason = 4, end_epoch = 1";
                    case IGNORED -> "status = 4, payment_flags = payment_flags | 2 | 268435456";
                });
    }

    /** What else must be true for the event to happen at all. */
    private void meetConditionsOf(TaskEvent event) {
        switch (event) {
            case CLAIM_SUSPECT, RELEASE_SUSPECT, REVOKE_KEY -> set("suspect = 1");
            case RETRY -> set("next_retry_time = '2200-01-01'");
            case END_RESEND -> set("is_resend = TRUE");
            // An operator rejects an event that is not booked, or else a suspect.
            case RESOLVE, ANSWER_DUPLICATE -> set("payment_flags = payment_flags | IF(status = 0, 2097152, 0)");
            // A sibling is suppressed before its first attempt.
            case SUPPRESS -> set("lease_epoch = IF(status = 0, 0, lease_epoch)");
            default -> {}
        }
    }

    private void cause(TaskEvent event) {
        TaskRow task = rig.row(ID);
        String version = task.status().code() + "." + task.leaseEpoch() + "." + task.retryCount();
        Runnable action = switch (event) {
            case CLAIM -> () -> rig.claim(WorkStore.Scan.DUE, ROUTE);
            case LOSE_LEASE -> () -> rig.claim(WorkStore.Scan.EXPIRED, ROUTE);
            case CLAIM_SUSPECT -> () -> List.of(WorkStore.Scan.values()).forEach(scan -> rig.claim(scan, ROUTE));
            case SUCCEED -> () -> rig.work().apply(List.of(new TaskTransition.Done(LEASE)));
            case TRY_LATER -> () -> rig.work().apply(List.of(retry(LEASE)));
            case FAIL ->
                () -> rig.work()
                        .apply(List.of(new TaskTransition.Fail(LEASE, LastOutcome.REFUSED, Sentence.verbatim("no"))));
            case DECLINE -> () -> run(session -> SelectionUpdates.decline(session, LEASE));
            case SELECT ->
                () -> run(session -> {
                    SelectionUpdates.select(
                            session, List.of(ID), (_, route) -> Optional.of(new LaneIds.Lane(1, route)));
                    return true;
                });
            case LATE_SUCCESS -> () -> reportLate(new Outcome.Done("done"), TaskTransition.Done::new);
            case LATE_FAILURE -> () -> reportLate(new Outcome.Unknown(Sentence.verbatim("lost")), TaskEventTest::retry);
            case SCHEDULE, HAND_OVER, SUPPRESS, IGNORE, REOPEN, WITHDRAW -> () -> bookUnlessRefused(event);
            case ASK -> () -> run(session -> BookingUpdates.hold(session, ID, Sentence.verbatim("asked")));
            case ANSWER_DELIVER -> () -> run(session -> BookingUpdates.deliver(session, ID));
            case ANSWER_BOOKED ->
                () -> run(session -> BookingUpdates.endAsBooked(session, ID, ACTOR, Sentence.verbatim("same")));
            case ANSWER_DUPLICATE -> () -> run(session -> BookingUpdates.endAsDuplicate(session, ID, ACTOR));
            case RETRY ->
                () -> run(session -> OperatorUpdates.skipBackoff(session, ID)
                        || OperatorUpdates.reopen(session, ID, TaskStatus.FAILED));
            case RESOLVE -> () -> run(session -> OperatorUpdates.resolve(session, ID, task.status()));
            case RESEND -> () -> run(session -> OperatorUpdates.resend(session, ID, version, true));
            case END_RESEND -> () -> run(session -> OperatorUpdates.endResend(session, ID, task.status()));
            case TAKE_BACK -> () -> run(session -> OperatorUpdates.takeBack(session, ID, version));
            case RELEASE -> () -> run(session -> OperatorUpdates.release(session, ID));
            case RELEASE_SUSPECT ->
                () -> run(session -> OperatorUpdates.releaseSuspect(session, ID, version, ACTOR, "real"));
            case REVOKE_KEY -> () -> run(session -> OperatorUpdates.holdSuspects(session, "shop", 0, ID.value(), "k"));
        };
        action.run();
    }

    private static TaskTransition retry(Lease lease) {
        return new TaskTransition.Retry(lease, Duration.ofMinutes(1), LastOutcome.UNKNOWN, Sentence.verbatim("later"));
    }

    private void reportLate(Outcome outcome, Function<Lease, TaskTransition> transition) {
        var result = new LateResults.Result(ID.value(), OptionalInt.of(1), outcome);
        if (rig.work()
                        .takeOver(List.of(result), Set.of(ROUTE), StoreRig.ME, StoreRig.LEASE)
                        .getFirst()
                instanceof WorkStore.TakeOverResult.Leased leased) {
            rig.work().apply(List.of(transition.apply(leased.task().lease())));
        }
    }

    private void bookUnlessRefused(TaskEvent event) {
        try {
            book(change(event));
        } catch (StoreException e) {
            assertThat(e).hasMessageContaining("does not apply");
        }
    }

    private void book(BookingUpdates.Change change) {
        run(session -> {
            BookingUpdates.apply(session, List.of(change), StoreRig.ME);
            return true;
        });
    }

    /** With the columns that the planner sets along with each decision. */
    private BookingUpdates.Change change(TaskEvent event) {
        TaskRow task = rig.row(ID);
        PaymentInfo payment = switch (event) {
            case IGNORE -> task.payment().route().asIgnored();
            case WITHDRAW -> task.payment().route().withoutDecline();
            default -> task.payment();
        };
        int lane = (int) rig.number("SELECT lane FROM async_task");
        Optional<TaskId> carrier = Optional.of(new TaskId(999)).filter(_ -> event == TaskEvent.SUPPRESS);
        return new BookingUpdates.Change(
                new BookingUpdates.Seen(ID, task.state(), task.waitReason(), task.leaseEpoch(), 0, task.payment()),
                new BookingUpdates.Columns(lane, payment, carrier, OptionalLong.empty(), "", "A", ""),
                Optional.of(event),
                Duration.ZERO);
    }

    private <T> T run(Transactor.Work<T> work) {
        return pool.transaction("test", work);
    }

    private void set(String assignments) {
        rig.execute("UPDATE async_task SET " + assignments);
    }

    private long checksum() {
        return rig.number("""
            SELECT CRC32(CONCAT_WS(',', status, wait_reason, lease_epoch, attempts, retry_count, next_retry_time, payment_flags,
                                   suspect, end_reason, state_version)) FROM async_task
            """);
    }
}
