package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.schema.Finding;

/**
 * Checks the plans of hot queries daily, because tables grow and statistics age. A bad plan only raises an alert:
 * a stopped gateway loses more than a slow one.
 */
final class QueryPlanJob {
    private static final Logger log = LoggerFactory.getLogger(QueryPlanJob.class);
    private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

    private final Supplier<List<Finding>> plans;
    private final Alerts alerts;
    private final LongSupplier nanos;
    private final Set<String> raised = new HashSet<>();
    private long nextNanos;

    /** @param plans as the database has them now */
    QueryPlanJob(Supplier<List<Finding>> plans, Alerts alerts, LongSupplier nanos) {
        this.plans = plans;
        this.alerts = alerts;
        this.nanos = nanos;
        this.nextNanos = nanos.getAsLong();
    }

    /** Checks shortly after startup and then daily. */
    void run() {
        if (nanos.getAsLong() - nextNanos < 0) {
            return;
        }
        List<Finding> found = plans.get();
        nextNanos = nanos.getAsLong() + DAY_NANOS;
        for (Finding plan : found) {
            if (plan.level() == Finding.Level.OK) {
                raised.remove(plan.what());
                alerts.resolve(AlertKind.PLAN_UNSAFE, plan.what());
                continue;
            }
            if (raised.add(plan.what())) {
                log.warn("event=PLAN_UNSAFE {}: {} ({})", plan.what(), plan.value(), plan.advice());
            }
            alerts.raise(new Alert(
                    AlertKind.PLAN_UNSAFE,
                    plan.what(),
                    plan.level() == Finding.Level.DEGRADED ? Alert.Severity.CRITICAL : Alert.Severity.NOTICE,
                    "A hot query does not use its index (" + plan.what() + ": " + plan.value() + "). " + plan.advice(),
                    Map.of()));
        }
    }
}
