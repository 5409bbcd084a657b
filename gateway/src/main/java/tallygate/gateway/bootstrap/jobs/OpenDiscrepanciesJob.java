package tallygate.gateway.bootstrap.jobs;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;

/** Exports the number of unsettled discrepancies and alerts while there are any. */
final class OpenDiscrepanciesJob {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    private final DiscrepancyStore store;
    private final Alerts alerts;
    private final AtomicLong unsettled = new AtomicLong();

    OpenDiscrepanciesJob(DiscrepancyStore store, Alerts alerts, MeterRegistry meters) {
        this.store = store;
        this.alerts = alerts;
        Gauge.builder("tallygate.discrepancies.open", unsettled::get)
                .description("Unresolved discrepancies.")
                .register(meters);
    }

    void run() {
        List<DiscrepancyStore.Count> counts = store.counts();
        long open = counts.stream().mapToLong(DiscrepancyStore.Count::unsettled).sum();
        unsettled.set(open);
        if (counts.stream().noneMatch(OpenDiscrepanciesJob::isDue)) {
            alerts.resolve(AlertKind.DISCREPANCIES_OPEN, "reconcile");
        } else {
            alerts.raise(new Alert(
                    AlertKind.DISCREPANCIES_OPEN,
                    "reconcile",
                    Alert.Severity.WARNING,
                    "Open discrepancies: " + open,
                    Map.of("open", Long.toString(open))));
        }
    }

    private static boolean isDue(DiscrepancyStore.Count count) {
        Duration delay = DiscrepancyKind.of(count.kind())
                .map(DiscrepancyKind::alertDelay)
                .orElse(Duration.ZERO);
        return delay.isZero() || count.oldestSeconds() >= delay.toSeconds();
    }
}
