package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrackedIncidentTest {
    private static Alert alert(Alert.Severity severity) {
        return new Alert(AlertKind.ROUTE_FAILING, "orders", severity, "failing", Map.of());
    }

    @Test
    void remembersWhichChannelGotOnlyAWarning() {
        Alert warning = alert(Alert.Severity.WARNING);
        var incident = new TrackedIncident(
                new Incident(
                        Incident.Key.of(warning),
                        warning.severity(),
                        Instant.EPOCH,
                        List.of(warning),
                        new IncidentCount(0, false, "", "")),
                Instant.EPOCH);

        incident.recordSent("mail", warning, Instant.EPOCH);
        incident.recordSent("pager", warning, Instant.EPOCH);
        incident.recordSent("pager", alert(Alert.Severity.CRITICAL), Instant.EPOCH);
        incident.recordSent("pager", warning, Instant.EPOCH);

        assertThat(List.of("mail", "pager", "chat"))
                .filteredOn(incident::lacksCritical)
                .containsExactly("mail");
    }
}
