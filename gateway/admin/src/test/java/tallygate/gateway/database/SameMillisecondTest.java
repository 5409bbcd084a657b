package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.recovery.Inquiry;
import tallygate.gateway.reconcile.recovery.InquiryStore;
import tallygate.gateway.reconcile.recovery.MySqlInquiryStore;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.admin.MySqlSagaAdminStore;
import tallygate.gateway.saga.monitor.SagaMonitorStore;
import tallygate.gateway.saga.sql.MySqlSagaStore;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaAdminStore.ActionResult;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;
import tallygate.gateway.stepped.SteppedClock;

/** Repeats guarded updates with the database's clock stopped. One that writes the values it finds has not lost its guard. */
@Tag("mysql")
class SameMillisecondTest {
    private static final Duration LEASE = Duration.ofMinutes(1);
    private static final String SAGA = "sg0123456789abcdef0123456789abcdef";
    private static final String UNDO = SAGA + ":c:s1";

    private SteppedClock clock;
    private LedgerStoreRig rig;
    private Connections connections;

    @BeforeEach
    void open() throws SQLException {
        TestDatabase database = TestDatabases.embedded();
        clock = new SteppedClock(Instant.now());
        rig = new LedgerStoreRig(new TestDatabase(clock.drive(database.settings()), database.root()));
        connections = rig.connections();
    }

    @AfterEach
    void close() throws SQLException {
        rig.close();
        clock.close();
    }

    @Test
    void onlyTheOwnerRenewsADutyUntilItExpires() {
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 1, LEASE))
                .isTrue();
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 1, LEASE))
                .isTrue();
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 2, LEASE))
                .isFalse();
        clock.pass(LEASE);
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 2, LEASE))
                .isTrue();
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 1, LEASE))
                .isFalse();
    }

    @Test
    void aDownloadIsRescheduledToTheEndOfItsLease() {
        FetchStore fetches = new FetchStore(connections.pool());
        fetches.enqueue(new FetchStore.Item("shop", LocalDate.of(2026, 3, 1), ""));
        FetchStore.Leased leased = fetches.leaseDue(List.of("shop"), LEASE).orElseThrow();
        for (int i = 0; i < 3; i++) {
            assertThat(fetches.reschedule(leased, LEASE, "", Sentence.EMPTY)).isTrue();
        }
    }

    @Test
    void anInquiryIsRescheduledToTheEndOfItsLease() {
        InquiryStore inquiries = new MySqlInquiryStore(connections.pool(), connections.cipher());
        var inquiry = new Inquiry(
                "shop", Inquiry.Reason.values()[0], "r", "shop", "t", "o", OptionalLong.empty(), "", Optional.empty());
        inquiries.open(inquiry, Duration.ZERO, Duration.ofDays(1));
        InquiryStore.Leased leased = inquiries.leaseDue(1, LEASE).getFirst();
        for (int i = 0; i < 3; i++) {
            assertThat(inquiries.reschedule(leased, LEASE, "", "")).isTrue();
        }
    }

    @Test
    void aSagaTransitionMayLeaveItsRequestAsItIs() {
        compensatingSaga();
        SagaSnapshot saga = new MySqlSagaStore(connections.urgent(), connections.cipher(), MySqlDiscrepancyStore.WRITER)
                .claim(Set.of(new NewSaga.Kind("order", 1)), 10, 9, LEASE)
                .getFirst();
        SagaLogEntry entry = saga.entries().get(UNDO);
        var transition = new Transition(
                saga.lease(),
                SagaStatus.COMPENSATING,
                SagaStatus.COMPENSATING,
                1,
                List.of(new Transition.Write(Optional.of(entry), entry, "stock")),
                new Transition.Details(List.of(), List.of(), Sentence.EMPTY, false),
                new Transition.LeaseAction.Keep(LEASE));
        for (int i = 0; i < 3; i++) {
            assertThat(new MySqlSagaStore(connections.urgent(), connections.cipher(), MySqlDiscrepancyStore.WRITER)
                            .apply(transition))
                    .isEqualTo(TransitionResult.APPLIED);
        }
    }

    @Test
    void aRefusedCompensationIsNotTakenForSettled() {
        compensatingSaga();
        for (int i = 0; i < 3; i++) {
            assertThat(new MySqlSagaStore(connections.urgent(), connections.cipher(), MySqlDiscrepancyStore.WRITER)
                            .deliver(UNDO, 0, new Reply.Failed(Sentence.verbatim("locked"), "")))
                    .isInstanceOf(SagaStore.DeliveryResult.Stored.class);
        }
    }

    @Test
    void aSagaThatIsHeldAgainCanBeRetriedAgain() {
        compensatingSaga();
        for (int i = 0; i < 3; i++) {
            rig.execute("UPDATE saga_instance SET held = 1");
            assertThat(new MySqlSagaAdminStore(connections.pool(), connections.cipher())
                            .retry(UNDO, new Actor("ann", "test"), "repaired"))
                    .isEqualTo(ActionResult.MADE);
        }
    }

    private void compensatingSaga() {
        rig.execute("""
            INSERT INTO saga_instance (saga_id, saga_type, version, status, payload, next_retry_time)
            VALUES ('%s', 'order', 1, 3, '{}', UTC_TIMESTAMP(3))
            """.formatted(SAGA));
        rig.execute("""
            INSERT INTO saga_log (request_id, saga_id, step_seq, step_name, action_status, tries, mark)
            VALUES ('%s', '%s', 1, 'stock', 5, 1, 1)
            """.formatted(UNDO, SAGA));
    }
}
