package tallygate.gateway.bootstrap.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.rendering.Raised;
import tallygate.gateway.schema.Finding;

class QueryPlanJobTest {
    private static final Finding GOOD = new Finding(Finding.Level.OK, "plan of claim", "range key=k_due", "");
    private static final Finding BAD =
            new Finding(Finding.Level.DEGRADED, "plan of claim", "ALL key=null", "Index k_due is missing.");

    private final AtomicLong nanos = new AtomicLong(5);
    private final List<String> alerts = new ArrayList<>();
    private List<Finding> plans = List.of(GOOD);
    private int checks;
    private final QueryPlanJob job = new QueryPlanJob(
            () -> {
                checks++;
                return plans;
            },
            new Alerts() {
                @Override
                public void raise(Alert alert) {
                    Raised.alert(alert);
                    alerts.add(alert.severity() + " " + alert.subject());
                }

                @Override
                public void resolve(String kind, String subject) {
                    alerts.add("resolved " + subject);
                }
            },
            nanos::get);

    @Test
    void checksDailyAndAlertsOnUnsafePlans() {
        job.run();
        job.run();
        assertThat(checks).isEqualTo(1);
        plans = List.of(BAD);
        nanos.addAndGet(Duration.ofHours(24).toNanos());
        job.run();
        assertThat(alerts).containsExactly("resolved plan of claim", "CRITICAL plan of claim");
        plans = List.of(GOOD);
        nanos.addAndGet(Duration.ofHours(24).toNanos());
        job.run();
        assertThat(alerts).endsWith("resolved plan of claim");
    }
}
