package tallygate.gateway.ingest.keys;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.provider.HeldKey;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alert.Severity;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.runtime.GaugeSet;

/**
 * Exports the time until each key expires, and alerts with rising severity. A key with a configured successor only gets
 * a notice.
 */
public final class KeyExpiryMonitor {
    private static final Duration NOTICE_FROM = Duration.ofDays(30);
    private static final Duration WARNING_FROM = Duration.ofDays(7);
    private static final Duration CRITICAL_FROM = Duration.ofDays(1);

    private final Clock clock;
    private final Alerts alerts;
    private final GaugeSet<Instant> gauge;
    private Set<String> raised = Set.of();

    private record Expiry(Endpoint endpoint, HeldKey key, Instant end) {
        String subject() {
            return endpoint.name() + " " + key.slot();
        }

        Tags tags() {
            return Tags.of("endpoint", endpoint.name(), "key", key.id(), "slot", key.slot());
        }
    }

    public KeyExpiryMonitor(Clock clock, Alerts alerts, MeterRegistry registry) {
        this.clock = clock;
        this.alerts = alerts;
        this.gauge = new GaugeSet<>(
                MultiGauge.builder("tallygate.key.expires.seconds")
                        .description("Time until a key expires; negative once it has expired.")
                        .register(registry),
                this::secondsUntil);
    }

    /** Call at startup, after every reload and periodically. */
    public synchronized void check(EndpointTable table) {
        List<Expiry> expiries = expiries(table);
        Map<Tags, Instant> ends = new HashMap<>();
        expiries.forEach(expiry -> ends.put(expiry.tags(), expiry.end()));
        gauge.set(ends);
        Set<String> open = new HashSet<>();
        for (Expiry expiry : expiries) {
            Optional<Severity> severity = severity(expiry);
            if (severity.isPresent()) {
                open.add(expiry.subject());
                alerts.raise(alert(expiry, severity.get()));
            }
        }
        raised.stream()
                .filter(subject -> !open.contains(subject))
                .forEach(subject -> alerts.resolve(AlertKind.KEY_ENDS, subject));
        raised = open;
    }

    private static List<Expiry> expiries(EndpointTable table) {
        List<Expiry> expiries = new ArrayList<>();
        for (Endpoint endpoint : table.endpoints()) {
            for (HeldKey key : endpoint.bound().keys()) {
                key.notAfter().ifPresent(end -> expiries.add(new Expiry(endpoint, key, end)));
            }
        }
        return expiries;
    }

    private double secondsUntil(Instant end) {
        return Duration.between(clock.instant(), end).toMillis() / 1e3;
    }

    private Optional<Severity> severity(Expiry expiry) {
        Duration left = Duration.between(clock.instant(), expiry.end());
        if (left.compareTo(NOTICE_FROM) > 0) {
            return Optional.empty();
        }
        if (hasSuccessor(expiry) || left.compareTo(WARNING_FROM) > 0) {
            return Optional.of(Severity.NOTICE);
        }
        return Optional.of(left.compareTo(CRITICAL_FROM) > 0 ? Severity.WARNING : Severity.CRITICAL);
    }

    /** Whether another key of the same setting outlasts this one by more than the notice period. */
    private boolean hasSuccessor(Expiry expiry) {
        Instant safe = clock.instant().plus(NOTICE_FROM);
        return expiry.endpoint().bound().keys().stream()
                .filter(other -> !other.slot().equals(expiry.key().slot()))
                .filter(other -> configKey(other).equals(configKey(expiry.key())))
                .anyMatch(other ->
                        other.notAfter().filter(end -> !end.isAfter(safe)).isEmpty());
    }

    private static String configKey(HeldKey key) {
        int bracket = key.slot().indexOf('[');
        return bracket < 0 ? key.slot() : key.slot().substring(0, bracket);
    }

    private Alert alert(Expiry expiry, Severity severity) {
        boolean isExpired = !expiry.end().isAfter(clock.instant());
        String summary = "key " + expiry.key().slot() + " of endpoint "
                + expiry.endpoint().name() + (isExpired ? " expired at " : " expires at ") + expiry.end()
                + (hasSuccessor(expiry)
                        ? "; a successor is configured: remove the old key once the provider has switched"
                        : "; callbacks signed with it are then rejected: get the new key from the provider, add it"
                                + " next to this one and reload");
        return new Alert(
                AlertKind.KEY_ENDS,
                expiry.subject(),
                severity,
                summary,
                Map.of(
                        "endpoint",
                        expiry.endpoint().name(),
                        "provider",
                        expiry.endpoint().provider(),
                        "key",
                        expiry.key().id(),
                        "slot",
                        expiry.key().slot(),
                        "ends",
                        expiry.end().toString(),
                        AlertWording.REASON,
                        hasSuccessor(expiry) ? "has-successor" : "no-successor"));
    }
}
