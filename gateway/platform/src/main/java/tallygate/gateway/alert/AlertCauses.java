package tallygate.gateway.alert;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Keeps an alert open while any of its causes lasts, and shows the most severe. Thread-safe. */
final class AlertCauses {
    private final AlertManager alerts;

    /** By the alert's key, what each cause has raised. */
    private final Map<String, Map<String, Alert>> open = new HashMap<>();

    AlertCauses(AlertManager alerts) {
        this.alerts = alerts;
    }

    /** See {@link Alerts#forCause}. */
    Alerts of(String cause) {
        return new Alerts() {
            @Override
            public void raise(Alert alert) {
                add(cause, alert);
            }

            @Override
            public void resolve(String kind, String subject) {
                // The resolution may also concern an alert that a stopped node raised.
                alerts.recordResolution(kind, subject, cause);
                remove(cause, kind, subject);
            }
        };
    }

    private synchronized void add(String cause, Alert alert) {
        Map<String, Alert> byCause = open.computeIfAbsent(alert.key(), _ -> new TreeMap<>());
        byCause.put(cause, alert);
        raiseMostSevere(byCause);
    }

    private synchronized void remove(String cause, String kind, String subject) {
        Map<String, Alert> byCause = open.get(Alert.key(kind, subject));
        if (byCause == null || byCause.remove(cause) == null) {
            return;
        }
        if (byCause.isEmpty()) {
            open.remove(Alert.key(kind, subject));
            alerts.resolve(kind, subject);
        } else {
            raiseMostSevere(byCause);
        }
    }

    private void raiseMostSevere(Map<String, Alert> byCause) {
        alerts.raise(Collections.max(byCause.values(), Comparator.comparing(Alert::severity)));
    }
}
