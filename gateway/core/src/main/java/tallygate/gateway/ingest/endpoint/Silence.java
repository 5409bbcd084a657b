package tallygate.gateway.ingest.endpoint;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.task.intake.WebhookHistory;

/**
 * Helps with alerts that say an account's webhooks have stopped, such as {@code no-traffic}. Such an alert carries the
 * time of the last webhook as a fact, so that any node can end it once a later webhook has come.
 */
public final class Silence {
    private static final String LAST_WEBHOOK = "last_webhook";

    private Silence() {}

    /** Returns the alert with the time of the last webhook added, if there was one. */
    public static Alert since(Optional<Instant> lastWebhook, Alert alert) {
        return lastWebhook
                .map(at -> alert.withFact(
                        LAST_WEBHOOK, at.truncatedTo(ChronoUnit.SECONDS).toString()))
                .orElse(alert);
    }

    /** Whether one of the endpoints has had a webhook after the second that the alert names. */
    public static boolean hasEnded(Alert alert, WebhookHistory history, List<String> endpoints) {
        Instant named = Optional.ofNullable(alert.facts().get(LAST_WEBHOOK))
                .map(Instant::parse)
                .orElse(Instant.EPOCH);
        return lastWebhook(history, endpoints, named)
                .filter(at -> !at.isBefore(named.plusSeconds(1)))
                .isPresent();
    }

    public static Optional<Instant> lastWebhook(WebhookHistory history, List<String> endpoints, Instant since) {
        return endpoints.stream()
                .flatMap(endpoint -> history.lastWebhook(endpoint, since).stream())
                .max(Instant::compareTo);
    }

    /** Empty if the endpoint has been removed. */
    public static Optional<String> accountOf(GatewayConfig config, String endpoint) {
        return config.endpoints().stream()
                .filter(one -> one.name().equals(endpoint))
                .map(EndpointConfig::account)
                .findFirst();
    }

    /**
     * All endpoints of the named endpoint's account, since a provider's event list does not say to which one an event
     * was sent. Empty if the endpoint has been removed.
     */
    public static List<String> endpointsOfSameAccount(GatewayConfig config, String name) {
        return config.endpoints().stream()
                .filter(endpoint -> endpoint.name().equals(name))
                .flatMap(named -> config.endpoints().stream()
                        .filter(other -> other.account().equals(named.account())))
                .map(EndpointConfig::name)
                .toList();
    }
}
