package tallygate.gateway.alert;

import java.util.List;

/**
 * One notification to a channel.
 *
 * @param raised new, or still there and due for a reminder
 * @param resolved alerts resolved since they were sent
 * @param omitted number of alerts that did not fit
 */
public record AlertMessage(List<Alert> raised, List<Alert> resolved, int omitted) {
    public AlertMessage {
        raised = List.copyOf(raised);
        resolved = List.copyOf(resolved);
    }

    /** The highest severity raised; NOTICE if the message only resolves alerts. */
    public Alert.Severity severity() {
        return raised.stream().map(Alert::severity).max(Enum::compareTo).orElse(Alert.Severity.NOTICE);
    }
}
