package tallygate.gateway.saga;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.participant.sample.Mode;
import tallygate.callback.participant.sample.SampleOrder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.saga.start.SagaStarter;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.stepped.SteppedGateway;

/** The sample order saga, with four services in separate schemas, under every kind of step failure. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SagaFlowTest {
    private static final int SECONDS_MAX = 60;

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final SampleOrder sample = start(database);
    private SteppedGateway gateway;
    private Database stores;
    private SagaStarter starter;
    private int orders;

    private static SampleOrder start(TestDatabases.TestDatabase database) {
        String url = database.settings().url();
        try {
            SampleOrder sample = SampleOrder.listen();
            sample.open(
                    url.substring(0, url.lastIndexOf('/') + 1),
                    database.settings().username(),
                    database.settings().password(),
                    url.substring(url.lastIndexOf('/') + 1) + "_");
            return sample;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @BeforeAll
    void open(@TempDir Path folder) throws IOException, SQLException {
        gateway = new SteppedGateway(
                folder,
                "routes: { r: { handler: { kind: saga, saga: order-create } } }\n"
                        + sample.yaml("whsec_" + "c2FnYS1r".repeat(4)),
                database);
        stores = gateway.stores();
        starter = new SagaStarter(stores.sagas(), stores.definitions(), stores.arrivals());
    }

    @AfterAll
    void close() throws SQLException {
        sample.close();
        gateway.close();
    }

    @BeforeEach
    void healthy() {
        for (String name : new String[] {"order", "stock", "coupon", "payment"}) {
            sample.behave(name, Mode.OK, Mode.OK);
        }
    }

    private SagaId begin() {
        String order = "o-" + ++orders;
        StartResult started = starter.begin("order-create", order, order, new JsonValue.Nothing(), () -> false);
        assertThat(started).isInstanceOf(StartResult.Fresh.class);
        return ((StartResult.Fresh) started).saga().id();
    }

    private long status(SagaId saga) {
        return number("SELECT status FROM saga_instance WHERE saga_id = '" + saga + "'");
    }

    private long number(String sql) {
        try {
            return gateway.number(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    private String books() throws IOException {
        return sample.books("order") + sample.books("stock") + sample.books("coupon") + sample.books("payment");
    }

    private void ends(SagaId saga, int status) {
        for (int second = 0; second < SECONDS_MAX && status(saga) != status; second++) {
            gateway.advance(Duration.ofSeconds(1));
        }
        assertThat(status(saga)).isEqualTo(status);
    }

    @Test
    void aHealthyFlowIsCompletedAndStartedOnlyOnce() throws IOException {
        SagaId saga = begin();
        ends(saga, 2);
        assertThat(starter.begin("order-create", "o-" + orders, "o-" + orders, new JsonValue.Nothing(), () -> false))
                .isInstanceOf(StartResult.Known.class);
        assertThat(number("SELECT COUNT(*) FROM saga_log WHERE saga_id = '" + saga + "' AND action_status = 1"))
                .isEqualTo(4);
    }

    @Test
    void rejectedPaymentCompensatesEarlierStepsInReverse() throws IOException {
        String before = books();
        sample.behave("payment", Mode.REFUSE, Mode.OK);
        SagaId saga = begin();
        ends(saga, 4);
        assertThat(sample.books("payment")).isEqualTo(before.substring(before.indexOf("{\"charged")));
        assertThat(number("SELECT COUNT(*) FROM saga_log WHERE saga_id = '" + saga + "' AND action_status = 3"))
                .isEqualTo(3);
        assertThat(number("SELECT COUNT(*) FROM saga_log WHERE request_id = '" + saga + ":c:s4'"))
                .isZero();
        assertThat(number("SELECT (SELECT mark FROM saga_log WHERE request_id = '" + saga
                        + ":c:s1') > (SELECT mark FROM saga_log WHERE request_id = '" + saga + ":c:s3')"))
                .isEqualTo(1);
    }

    @Test
    @Tag("O-135")
    void queriesStatusAfterLostResponseAndPaysOnce() throws IOException {
        String before = sample.books("payment");
        sample.behave("payment", Mode.LOSE, Mode.OK);
        SagaId saga = begin();
        ends(saga, 2);
        assertThat(charged(sample.books("payment")) - charged(before)).isEqualTo(100);
    }

    @Test
    @Tag("F-40")
    @Tag("full")
    void aStepThatHangsIsCompensatedThoughItNeverRan() throws IOException {
        long before = charged(sample.books("payment"));
        sample.behave("payment", Mode.HANG, Mode.OK);
        SagaId saga = begin();
        ends(saga, 4);
        assertThat(charged(sample.books("payment"))).isEqualTo(before);
        assertThat(number("SELECT action_status FROM saga_log WHERE request_id = '" + saga + ":c:s4'"))
                .isEqualTo(3);
    }

    @Test
    void repeatedRequestIsAppliedOnce() throws IOException {
        long before = charged(sample.books("payment"));
        sample.behave("payment", Mode.TWICE, Mode.OK);
        ends(begin(), 2);
        assertThat(charged(sample.books("payment")) - before).isEqualTo(100);
    }

    @Test
    @Tag("O-134")
    @Tag("F-39")
    void deadLettersFailingCompensationAndContinues() {
        sample.behave("coupon", Mode.OK, Mode.FAIL);
        sample.behave("payment", Mode.REFUSE, Mode.OK);
        SagaId saga = begin();
        ends(saga, 5);
        assertThat(number("SELECT COUNT(*) FROM compensation_dead_letter WHERE saga_id = '" + saga
                        + "' AND step_name = 'coupon' AND tries = 4"))
                .isEqualTo(1);
        assertThat(number("SELECT COUNT(*) FROM saga_log WHERE saga_id = '" + saga + "' AND action_status = 3"))
                .isEqualTo(2);
        healthy();
        ends(begin(), 2);
    }

    @Test
    void manualRetryOfDeadLetterCompletesCompensation() {
        SagaId saga = dead();
        sample.behave("coupon", Mode.OK, Mode.OK);
        SagaAdminStore sagaAdmin = stores.sagaAdmin();
        assertThat(sagaAdmin.find(saga).orElseThrow().isFinal()).isFalse();
        assertThat(sagaAdmin.retry(saga + ":c:s3", new Actor("ann", "test"), "the coupon service is mended"))
                .isEqualTo(SagaAdminStore.ActionResult.MADE);
        ends(saga, 4);
        assertThat(sagaAdmin.find(saga).orElseThrow().isFinal()).isTrue();
        assertThat(number(
                        "SELECT COUNT(*) FROM compensation_dead_letter WHERE status = 0 AND saga_id = '" + saga + "'"))
                .isZero();
        assertThat(number("SELECT COUNT(*) FROM audit_log WHERE action = 'saga-retry' AND object_id = '" + saga + "'"))
                .isEqualTo(1);
        assertThat(sagaAdmin.timeline(saga))
                .extracting(SagaAdminStore.Line::what)
                .contains("sent", "call", "turn", "saga-retry");
    }

    @Test
    void manualSettlementNeedsTwoOperators() {
        SagaId saga = dead();
        ApprovalStore approvals = stores.approvals();
        Actor ann = new Actor("ann", "test");
        long request = approvals.request(new OperatorAction.SettleSaga(saga.value()), ann, "restored by hand");
        assertThat(approvals.decide(request, true, ann, "")).isEqualTo(ApprovalStore.Outcome.SAME_PERSON);
        assertThat(status(saga)).isEqualTo(5);
        assertThat(stores.sagaAdmin().deadLetters(true, 10))
                .anyMatch(letter -> letter.requestId().equals(saga + ":c:s3"));
        assertThat(approvals.decide(request, true, new Actor("bob", "test"), "seen"))
                .isEqualTo(ApprovalStore.Outcome.DONE);
        assertThat(stores.sagaAdmin().deadLetters(true, 10))
                .noneMatch(letter -> letter.requestId().equals(saga + ":c:s3"));
        assertThat(status(saga)).isEqualTo(4);
    }

    @Test
    void auditsSkippedCompensation() {
        SagaId saga = dead();
        assertThat(stores.sagaAdmin().skip(saga + ":c:s3", new Actor("ann", "test"), "done in the back office"))
                .isEqualTo(SagaAdminStore.ActionResult.MADE);
        ends(saga, 4);
        assertThat(stores.sagaAdmin().skip(saga + ":c:s3", new Actor("ann", "test"), "twice"))
                .isEqualTo(SagaAdminStore.ActionResult.STALE);
        assertThat(number("SELECT COUNT(*) FROM audit_log WHERE action = 'saga-skip' AND object_id = '" + saga + "'"))
                .isEqualTo(1);
    }

    @Test
    void rerunsARolledBackSagaOnceWithAnAuditEntry() throws IOException {
        long before = charged(sample.books("payment"));
        sample.behave("payment", Mode.FAIL, Mode.OK);
        SagaId saga = begin();
        SagaAdminStore sagaAdmin = stores.sagaAdmin();
        Actor operator = new Actor("operator", "test");
        ends(saga, 4);
        assertThat(sagaAdmin.awaitsReview(saga)).isTrue();

        healthy();
        assertThat(sagaAdmin.rerun(saga, operator, "fixed")).isEqualTo(SagaAdminStore.ActionResult.MADE);
        ends(saga.rerun(), 2);

        assertThat(sagaAdmin.rerun(saga, operator, "twice")).isEqualTo(SagaAdminStore.ActionResult.STALE);
        assertThat(sagaAdmin.rerun(saga.rerun(), operator, "completed")).isEqualTo(SagaAdminStore.ActionResult.STALE);
        assertThat(charged(sample.books("payment")) - before).isEqualTo(100);
        assertThat(sagaAdmin.awaitsReview(saga)).isFalse();
        assertThat(sagaAdmin.timeline(saga))
                .extracting(SagaAdminStore.Line::what)
                .containsOnlyOnce("saga-rerun");
    }

    private SagaId dead() {
        sample.behave("coupon", Mode.OK, Mode.FAIL);
        sample.behave("payment", Mode.REFUSE, Mode.OK);
        SagaId saga = begin();
        ends(saga, 5);
        return saga;
    }

    private static long charged(String books) {
        return Long.parseLong(books.replaceAll("\\D*(-?\\d+)\\D*", "$1"));
    }
}
