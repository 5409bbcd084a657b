package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.jdbc.Codes;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.admin.ChangeResult;

/** Stores see the tables of other modules through what the wiring passes in. */
@Tag("mysql")
class DatabaseTest {
    private static final Actor OPERATOR = new Actor("operator", "test");

    @AutoClose
    private final GatewayStoreRig rig = new GatewayStoreRig(TestDatabases.embedded());

    @Test
    void aSagaIsWorkUnlessItWaits() {
        startSaga();
        assertThat(hasWork()).isTrue();

        rig.execute(Codes.expand("""
            UPDATE saga_instance
               SET status = {saga.running}, waits_until = UTC_TIMESTAMP(3) + INTERVAL 1 HOUR, next_retry_time = waits_until
            """));
        assertThat(hasWork()).isFalse();

        rig.execute("UPDATE saga_instance SET next_retry_time = UTC_TIMESTAMP(3)");
        assertThat(hasWork()).isTrue();
    }

    @Test
    void aBulkJobIsWorkWhileItRuns() {
        rig.execute("INSERT INTO bulk_job (action, cause, requested_by, total) VALUES ('retry', '', 'operator', 1)");
        assertThat(hasWork()).isFalse();

        rig.execute(Codes.expand("UPDATE bulk_job SET status = {job.runs}"));
        assertThat(hasWork()).isTrue();
    }

    @Test
    void resumingARouteRecordsItsPauseOnce() {
        rig.stores().lanes().pause("orders", OPERATOR, "deployment");
        rig.stores().lanes().resume("orders", OPERATOR, "done");
        rig.stores().lanes().resume("orders", OPERATOR, "again");

        assertThat(rig.number("SELECT COUNT(*) FROM saga_pause WHERE route = 'orders'"))
                .isOne();
    }

    @Test
    void aTaskThatCameUnderARevokedKeyIsReleasedOnlyWithApproval() {
        TaskId suspect = held("suspect");
        TaskId later = held("later");
        rig.execute("""
            INSERT INTO key_revocation (endpoint, key_id, from_at, last_id, asked_by)
            VALUES ('shop-stripe', 'old', '2020-01-01', %d, 'operator')
            """.formatted(suspect.value()));

        assertThat(rig.stores().admin().release(suspect, OPERATOR, "checked"))
                .isInstanceOf(ChangeResult.NeedsApproval.class);
        assertThat(rig.stores().admin().release(later, OPERATOR, "checked")).isInstanceOf(ChangeResult.Made.class);
    }

    @Test
    void reconciliationSeesWhatSagasHaveClaimed() {
        startSaga();
        rig.execute(Codes.expand("UPDATE saga_instance SET status = {saga.completed}"));
        rig.execute("INSERT INTO saga_claim (saga_row, last_payment, currency, amount_minor) SELECT id, 0, 'EUR', 1200"
                + " FROM saga_instance");

        assertThat(rig.stores().orders().sagaTotals(List.of("A", "B"))).isEqualTo(Map.of("A", Map.of("EUR", 1200L)));
    }

    private void startSaga() {
        var saga = new NewSaga(
                SagaId.derived("checkout", "A"),
                new NewSaga.Kind("checkout", 1),
                "A",
                SagaDefinition.Lock.WAIT,
                new byte[] {'{', '}'},
                Optional.empty());
        rig.stores().sagas().start(saga, Optional.empty());
    }

    private TaskId held(String event) {
        return rig.insert(Samples.due(rig.ids().next(), event)
                        .withStart(new NewTask.Start.Held(Sentence.verbatim("unconfirmed")))
                        .task())
                .task();
    }

    private boolean hasWork() {
        return rig.stores().nodes().activity().hasUnfinishedWork();
    }
}
