package tallygate.gateway.ingest;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.rendering.Raised;

/** Records raised and resolved alerts. */
public final class RecordingAlerts implements Alerts {
    private final List<Alert> raised = new CopyOnWriteArrayList<>();
    private final List<String> resolved = new CopyOnWriteArrayList<>();

    @Override
    public void raise(Alert alert) {
        Raised.alert(alert);
        raised.add(alert);
    }

    @Override
    public void resolve(String kind, String subject) {
        resolved.add(kind + " " + subject);
    }

    public List<Alert> raised() {
        return List.copyOf(raised);
    }

    public List<String> resolved() {
        return List.copyOf(resolved);
    }
}
