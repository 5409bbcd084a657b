package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.bootstrap.factory.EndpointFactory;
import tallygate.gateway.task.routing.Sandboxes;

/**
 * Warns about endpoints with {@code environment: test} whose provider's sandbox events look live, as Alipay's do, so
 * that the setting decides whether money counts. The job warns if the account has live entries, in which case its
 * events still count as live, or if an event was booked as a test. Without such an endpoint, it runs no statement.
 */
public final class SandboxAlertsJob {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private final AlertManager alerts;
    private final Sandboxes sandboxes;
    private final Supplier<GatewayConfig> config;

    /** By endpoint, whether its account had live entries when it was first seen with that setting. */
    private final Map<String, Boolean> isLive = new HashMap<>();

    public SandboxAlertsJob(AlertManager alerts, Sandboxes sandboxes, Supplier<GatewayConfig> config) {
        this.alerts = alerts;
        this.sandboxes = sandboxes;
        this.config = config;
    }

    public void run() {
        List<EndpointConfig> endpoints = config.get().endpoints().stream()
                .filter(EndpointFactory::isSandbox)
                .toList();
        isLive.keySet().retainAll(endpoints.stream().map(EndpointConfig::name).toList());
        List<String> warned = alerts.unresolved(AlertKind.TEST_ENVIRONMENT).stream()
                .map(Alert::subject)
                .toList();
        List<Alert> open = new ArrayList<>();
        for (EndpointConfig endpoint : endpoints) {
            if (isLive.computeIfAbsent(
                    endpoint.name(), _ -> sandboxes.hasLiveEntries(endpoint.account(), endpoint.formerly()))) {
                open.add(alert(
                        endpoint,
                        "live",
                        "The endpoint has environment: test, but its account has live entries, so its payments"
                                + " still count as live. Set environment: live, or give the sandbox an account of"
                                + " its own."));
            } else if (sandboxes.hasAssumedTest(endpoint.account()) || warned.contains(endpoint.name())) {
                open.add(alert(
                        endpoint,
                        "test",
                        "A webhook was booked as a test, because the endpoint has environment: test. If its"
                                + " money is real, set environment: live."));
            }
        }
        alerts.replace(AlertKind.TEST_ENVIRONMENT, open);
    }

    private static Alert alert(EndpointConfig endpoint, String bookedAs, String summary) {
        return new Alert(
                AlertKind.TEST_ENVIRONMENT,
                endpoint.name(),
                Alert.Severity.WARNING,
                summary,
                Map.of("booked_as", bookedAs));
    }
}
