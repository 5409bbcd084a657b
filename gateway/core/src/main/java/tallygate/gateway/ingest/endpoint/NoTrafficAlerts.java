package tallygate.gateway.ingest.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.task.intake.WebhookHistory;

/**
 * Raises {@code no-traffic} for each provider account whose usually steady webhooks have stopped, as judged by
 * {@link StoppedTraffic}. The account's next webhook ends the alert.
 */
public final class NoTrafficAlerts {
    /** The silence before a start may be the gateway's own downtime, so the providers get this long to send something. */
    private static final Duration AFTER_START = Duration.ofMinutes(2);

    private final WebhookHistory history;
    private final StoppedTraffic traffic;
    private Instant lastRun;
    private Duration pause = AFTER_START;

    public NoTrafficAlerts(WebhookHistory history, Instant startedAt) {
        this.history = history;
        this.traffic = new StoppedTraffic(history::arrivals);
        this.lastRun = startedAt;
    }

    /**
     * Returns the alerts that are open now.
     *
     * @param open the {@code no-traffic} alerts that were open until now
     * @param isExplained whether another alert says why an endpoint gets nothing; its account then gets no new alert
     */
    public List<Alert> update(
            Collection<Alert> open, GatewayConfig config, Predicate<String> isExplained, Instant now) {
        Map<String, List<String>> accounts = config.endpoints().stream()
                .collect(Collectors.groupingBy(
                        EndpointConfig::account, Collectors.mapping(EndpointConfig::name, Collectors.toList())));
        Map<String, Alert> byAccount = new HashMap<>();
        open.forEach(alert -> byAccount.put(alert.subject(), alert));
        if (Duration.between(lastRun, now).abs().compareTo(pause) >= 0) {
            lastRun = now;
            pause = StoppedTraffic.INTERVAL;
            traffic.find(accounts, now).forEach((account, lastStored) -> {
                List<String> endpoints = accounts.getOrDefault(account, List.of());
                if (endpoints.stream().noneMatch(isExplained)) {
                    byAccount.putIfAbsent(account, alert(account, endpoints, lastStored));
                }
            });
        }
        return byAccount.values().stream()
                .filter(alert -> {
                    List<String> endpoints = accounts.get(alert.subject());
                    return endpoints != null && !Silence.hasEnded(alert, history, endpoints);
                })
                .toList();
    }

    private Alert alert(String account, List<String> endpoints, Instant lastStored) {
        // The last webhook may be a repeat, which stores no task.
        return Silence.since(
                Silence.lastWebhook(history, endpoints, lastStored.minusSeconds(1))
                        .or(() -> Optional.of(lastStored)),
                AlertWording.alert(
                                AlertKind.NO_TRAFFIC,
                                account,
                                Alert.Severity.WARNING,
                                Map.of(
                                        "account",
                                        account,
                                        Incidents.ENDPOINTS,
                                        String.join(Incidents.SEPARATOR, endpoints)))
                        .began(Optional.of(lastStored)));
    }
}
