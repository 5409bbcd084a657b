package tallygate.gateway.bootstrap.jobs;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.ingest.endpoint.Silence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.recovery.GapCheck;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;
import tallygate.gateway.task.intake.MissedWebhook;
import tallygate.gateway.task.intake.MissedWebhookStore;
import tallygate.gateway.task.intake.WebhookHistory;
import tallygate.gateway.task.work.LaneStore;

/**
 * Raises {@code gap-found} as critical when an account's webhooks have stopped altogether: events had to be recovered
 * from the provider, and no webhook has arrived since they happened. {@link IntakeAlertsJob} ends the alert at the next
 * webhook. Recovered events are also stored for {@link MissedWebhookAlerts}, which warns of partial losses.
 */
final class GapAlert {
    private static final int RECOVERIES_TO_ALERT = 3;

    private final MissedWebhookStore missed;
    private final WebhookHistory history;
    private final LaneStore lanes;
    private final OrderQuestionStore questions;
    private final Supplier<GatewayConfig> config;
    private final Alerts alerts;

    GapAlert(
            MissedWebhookStore missed,
            WebhookHistory history,
            LaneStore lanes,
            OrderQuestionStore questions,
            Supplier<GatewayConfig> config,
            Alerts alerts) {
        this.missed = missed;
        this.history = history;
        this.lanes = lanes;
        this.questions = questions;
        this.config = config;
        this.alerts = alerts;
    }

    /** Takes the result of comparing the provider's event list with the stored events. One lost event can alert. */
    void check(Account.Target target, GapCheck.Checked.Complete checked) {
        String endpoint = target.endpoint();
        Optional<String> account = Silence.accountOf(config.get(), endpoint);
        if (account.isEmpty()
                || checked.lost().isEmpty()
                || isPaused(target.routing().main().route())) {
            return;
        }
        Optional<Instant> last = store(account.get(), endpoint, checked.lost());
        if (checked.lost().stream().anyMatch(lost -> last.orElse(Instant.MIN).isBefore(lost.occurredAt()))) {
            Map<String, String> facts = outage(account.get(), endpoint, last);
            facts.put("recovered", Long.toString(checked.recovered()));
            alerts.raise(Silence.since(
                    last,
                    new Alert(
                            AlertKind.GAP_FOUND,
                            endpoint,
                            Alert.Severity.CRITICAL,
                            "Events were recovered from the provider's list, and no webhook has arrived since they"
                                    + " happened. Check the provider's delivery log, then DNS, the certificate and"
                                    + " the proxy.",
                            facts)));
        }
    }

    /** Takes payments that queries about open orders have recovered. Three without a webhook between them alert. */
    void countRecovered(String account, String endpoint, int orders, List<MissedWebhook> payments) {
        if (config.get().endpoints().stream().anyMatch(one -> one.name().equals(endpoint) && isPaused(one.route()))) {
            return;
        }
        Optional<Instant> last = store(account, endpoint, payments);
        int recovered = questions.countRecovered(account, orders, last);
        if (recovered >= RECOVERIES_TO_ALERT) {
            Map<String, String> facts = outage(account, endpoint, last);
            facts.put(AlertWording.REASON, "open-orders");
            facts.put("recovered", Integer.toString(recovered));
            alerts.raise(Silence.since(
                    last, AlertWording.alert(AlertKind.GAP_FOUND, endpoint, Alert.Severity.CRITICAL, facts)));
        }
    }

    /**
     * Stores recovered events. Those from before the first webhook after the last outage are assigned to that outage:
     * its last events are recovered after its end, and must not pass for a new, partial loss.
     *
     * @return when the account's last webhook arrived
     */
    private Optional<Instant> store(String account, String endpoint, List<MissedWebhook> events) {
        List<String> endpoints = Silence.endpointsOfSameAccount(config.get(), endpoint);
        Optional<Instant> last = Silence.lastWebhook(history, endpoints, Instant.EPOCH);
        Instant outageEnd = missed.lastOfOutage(account)
                .map(lost -> endpoints.stream()
                        .flatMap(one -> history.firstWebhook(one, lost).stream())
                        .min(Instant::compareTo)
                        .or(() -> last.filter(lost::isBefore))
                        .orElse(Instant.MAX))
                .orElse(Instant.MIN);
        missed.addRecovered(account, endpoint, events, outageEnd);
        return last;
    }

    private Map<String, String> outage(String account, String endpoint, Optional<Instant> lastWebhook) {
        return MissedWebhookAlerts.facts(
                account, endpoint, missed.markOutage(account, lastWebhook.orElse(Instant.EPOCH)));
    }

    /** Routes are paused during a restore. */
    private boolean isPaused(String route) {
        return lanes.lanes().stream()
                .anyMatch(lane -> lane.route().equals(route) && lane.pause().isPresent());
    }
}
