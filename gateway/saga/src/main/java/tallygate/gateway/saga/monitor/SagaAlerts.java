package tallygate.gateway.saga.monitor;

import java.util.Map;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.saga.store.SagaAdminStore;

/** The alerts for sagas that need attention. They are derived from stored state, so they survive a restart. */
public final class SagaAlerts {
    private SagaAlerts() {}

    static Alert rolledBack(SagaAdminStore.Row saga) {
        return new Alert(
                        AlertKind.SAGA_ROLLED_BACK,
                        saga.id().value(),
                        Alert.Severity.CRITICAL,
                        "a saga ran out of retries or time and was sent into rollback: run it again or accept the"
                                + " rollback",
                        Map.of("saga", saga.type(), "biz_id", saga.bizId()))
                .withError(saga.error());
    }

    public static Alert held(long row, String type, String bizId, Sentence why) {
        var facts = Map.of("saga", type, "biz_id", bizId);
        return new Alert(
                        AlertKind.SAGA_HELD,
                        "row " + row,
                        Alert.Severity.CRITICAL,
                        "a saga is suspended until an operator decides",
                        facts)
                .withError("why", why);
    }

    public static Alert deadLetter(String requestId, Map<String, String> facts) {
        return new Alert(
                AlertKind.SAGA_DEAD_LETTER,
                requestId,
                Alert.Severity.CRITICAL,
                "a saga step failed and needs an operator",
                facts);
    }

    static Alert awaitingRefunds(SagaMonitorStore.Stalled sagas) {
        return new Alert(
                AlertKind.SAGA_WAITING,
                sagas.type() + "/" + sagas.step() + "/refund",
                Alert.Severity.WARNING,
                "paid sagas are waiting for pending refunds that would return all their money",
                Map.of(
                        "sagas",
                        Long.toString(sagas.count()),
                        "biz_id",
                        sagas.bizId(),
                        AlertWording.REASON,
                        "refund-pending"));
    }

    static Alert stalled(SagaMonitorStore.Stalled sagas) {
        String subject = sagas.type() + "/" + sagas.step();
        Map<String, String> facts = Map.of("sagas", Long.toString(sagas.count()), "biz_id", sagas.bizId());
        Alert alert = sagas.isCompensating()
                ? new Alert(
                        AlertKind.SAGA_COMPENSATION_STUCK,
                        subject,
                        Alert.Severity.CRITICAL,
                        "a compensation keeps failing, so its step is not undone yet",
                        facts)
                : new Alert(
                        AlertKind.SAGA_WAITING,
                        subject,
                        Alert.Severity.CRITICAL,
                        "sagas are waiting for a participant that is unavailable",
                        facts);
        return alert.withError(sagas.error());
    }
}
