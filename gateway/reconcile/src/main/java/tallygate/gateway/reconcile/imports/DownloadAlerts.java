package tallygate.gateway.reconcile.imports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;

/**
 * Keeps the alerts about statement downloads in line with their queue. They therefore outlast a restart and the
 * download of another day, and end whichever node succeeds.
 */
final class DownloadAlerts {
    private static final String NOT_FETCHED = "A statement download failed and will be retried.";

    /**
     * A failure that is worth an alert, the most severe first. The download's stored detail has its cause.
     */
    enum Failure {
        MISCONFIGURED(
                "outcome.download.misconfigured",
                Cause.DOWNLOAD_MISCONFIGURED,
                AlertKind.STATEMENT_NOT_FETCHED,
                Alert.Severity.CRITICAL,
                NOT_FETCHED),
        REPEATED(
                "outcome.download.failing",
                Cause.DOWNLOAD_FAILING,
                AlertKind.STATEMENT_NOT_FETCHED,
                Alert.Severity.WARNING,
                NOT_FETCHED),
        REFUSED(
                "saga-error.refused",
                Cause.DOWNLOAD_REFUSED,
                AlertKind.STATEMENT_REFUSED,
                Alert.Severity.WARNING,
                "A downloaded statement was refused; the download will be retried.");

        private final String key;

        @SuppressWarnings("ImmutableEnumChecker")
        private final Cause cause;

        private final AlertKind kind;
        private final Alert.Severity severity;
        private final String summary;

        Failure(String key, Cause cause, AlertKind kind, Alert.Severity severity, String summary) {
            this.key = key;
            this.cause = cause;
            this.kind = kind;
            this.severity = severity;
            this.summary = summary;
        }

        Sentence detail(Sentence why) {
            return Sentence.of(key, why).causedBy(cause);
        }

        private Alert alert(FetchStore.View download) {
            return new Alert(
                            kind,
                            download.item().source(),
                            severity,
                            summary,
                            Map.of("day", download.item().day().toString()))
                    .withError(download.detail().arguments().getFirst());
        }
    }

    private record Key(AlertKind kind, String account) {}

    private final Alerts alerts;
    private Map<Key, Alert> raised = Map.of();

    DownloadAlerts(Alerts alerts) {
        this.alerts = alerts.forCause("download");
    }

    /** @param missing the downloads of all accounts that are still tried */
    void update(List<FetchStore.View> missing) {
        Map<Key, Alert> current = new HashMap<>();
        for (Failure failure : Failure.values()) {
            missing.stream()
                    .filter(download -> download.detail().is(failure.cause))
                    .forEach(download -> current.putIfAbsent(
                            new Key(failure.kind, download.item().source()), failure.alert(download)));
        }
        current.values().forEach(alerts::raise);
        raised.keySet().stream()
                .filter(key -> !current.containsKey(key))
                .forEach(key -> alerts.resolve(key.kind(), key.account()));
        raised = current;
    }
}
