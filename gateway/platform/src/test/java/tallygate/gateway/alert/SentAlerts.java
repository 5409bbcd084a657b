package tallygate.gateway.alert;

import java.util.List;

/** The alerts of a message, as a JSON channel lists them. */
public final class SentAlerts {
    private SentAlerts() {}

    public static List<Alert> raised(AlertMessage message) {
        return message.incidents().stream().map(Incident::lead).toList();
    }

    public static List<Alert> resolved(AlertMessage message) {
        return message.endings().stream()
                .flatMap(ending -> ending.resolved().stream())
                .toList();
    }
}
