package tallygate.gateway.bootstrap.jobs;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.recovery.GapCheck;
import tallygate.gateway.task.intake.WebhookHistory;
import tallygate.gateway.task.work.LaneStore;

/** Raises {@code gap-found} if no webhook has arrived since a lost one was due. {@link IntakeAlertsJob} ends it. */
final class GapAlert {
    private final WebhookHistory history;
    private final LaneStore lanes;
    private final Supplier<GatewayConfig> config;
    private final Alerts alerts;

    GapAlert(WebhookHistory history, LaneStore lanes, Supplier<GatewayConfig> config, Alerts alerts) {
        this.history = history;
        this.lanes = lanes;
        this.config = config;
        this.alerts = alerts;
    }

    void check(Account.Target target, GapCheck.Checked.Complete checked) {
        if (checked.lastLost().isEmpty() || isPaused(target.routing().main().route())) {
            return;
        }
        Optional<Instant> last = Silence.lastWebhook(
                history, Silence.endpointsOfSameAccount(config.get(), target.endpoint()), Instant.EPOCH);
        if (last.orElse(Instant.MIN).isBefore(checked.lastLost().get())) {
            alerts.raise(Silence.since(
                    last,
                    new Alert(
                            AlertKind.GAP_FOUND,
                            target.endpoint(),
                            Alert.Severity.CRITICAL,
                            "Events were recovered from the provider's list, and no webhook has arrived since they"
                                    + " happened. Check the provider's delivery log, then DNS, the certificate and"
                                    + " the proxy.",
                            Map.of("endpoint", target.endpoint(), "recovered", Long.toString(checked.recovered())))));
        }
    }

    /** Routes are paused during a restore. */
    private boolean isPaused(String route) {
        return lanes.lanes().stream()
                .anyMatch(lane -> lane.route().equals(route) && lane.pause().isPresent());
    }
}
