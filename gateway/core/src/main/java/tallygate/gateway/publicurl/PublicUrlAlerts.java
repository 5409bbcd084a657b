package tallygate.gateway.publicurl;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Incidents;

/**
 * Derives two alerts from the gateway's stored checks of its own public URLs: a URL is unreachable, or its certificate
 * expires soon. Every node derives them, so a restart changes nothing. A URL is <em>disarmed</em>, and raises no alert,
 * if webhooks kept arriving while its checks failed: the gateway then just cannot reach itself.
 */
public final class PublicUrlAlerts {
    private static final String SUBJECT = "public-url";

    private PublicUrlAlerts() {}

    /** At most one alert, for all endpoints. */
    public static List<Alert> unreachable(List<UrlStatus> urls) {
        List<UrlStatus> failing = urls.stream().filter(UrlStatus::isUnreachable).toList();
        if (failing.isEmpty()) {
            return List.of();
        }
        Map<String, String> facts = new HashMap<>(Map.of(
                Incidents.ENDPOINTS,
                join(failing, status -> status.url().endpoint(), Incidents.SEPARATOR),
                "urls",
                join(failing, status -> status.url().shown(), Incidents.SEPARATOR)));
        if (failing.stream().allMatch(status -> status.recent().isMixed())) {
            facts.put(AlertWording.REASON, AlertWording.SOME_FAIL);
        }
        Alert alert = AlertWording.alert(AlertKind.ENDPOINT_UNREACHABLE, SUBJECT, Alert.Severity.CRITICAL, facts)
                .withError(failing.stream()
                        .map(UrlStatus::error)
                        .distinct()
                        .reduce((first, second) -> Sentence.of("outcome.both", first, second))
                        .orElseThrow())
                .began(failing.stream()
                        .flatMap(status -> status.failingSince().stream())
                        .min(Instant::compareTo));
        String disarmed = disarmed(urls.stream());
        return List.of(disarmed.isEmpty() ? alert : alert.withFact("not_verified", disarmed));
    }

    /** If the alert has just ended, and a URL has left it by being disarmed, returns a last version that says so. */
    public static Optional<Alert> endWithoutPass(List<UrlStatus> before, List<UrlStatus> now) {
        List<PublicUrl> failing = before.stream()
                .filter(UrlStatus::isUnreachable)
                .map(UrlStatus::url)
                .toList();
        String disarmed = disarmed(now.stream().filter(status -> failing.contains(status.url())));
        if (disarmed.isEmpty() || now.stream().anyMatch(UrlStatus::isUnreachable)) {
            return Optional.empty();
        }
        return Optional.of(AlertWording.alert(
                AlertKind.ENDPOINT_UNREACHABLE,
                SUBJECT,
                Alert.Severity.CRITICAL,
                Map.of(AlertWording.REASON, "webhooks-arrive", "not_verified", disarmed)));
    }

    private static String disarmed(Stream<UrlStatus> urls) {
        return join(
                urls.filter(UrlStatus::isDisarmed).toList(),
                status -> status.url().shown(),
                Incidents.SEPARATOR);
    }

    private static String join(List<UrlStatus> urls, Function<UrlStatus, String> text, String separator) {
        return urls.stream().map(text).distinct().collect(Collectors.joining(separator));
    }

    /** @param ofListener the certificate of this node's own listener, which gets an alert unless a URL shows it too */
    public static List<Alert> certificates(List<UrlStatus> urls, Optional<CertificateLife> ofListener, Instant now) {
        List<Alert> alerts = new ArrayList<>();
        List<CertificateLife> seen = new ArrayList<>();
        for (UrlStatus status : urls) {
            status.certificate()
                    .filter(life -> status.passedAt().isPresent() && life.endsSoon(now) && !seen.contains(life))
                    .ifPresent(life -> {
                        seen.add(life);
                        alerts.add(life.alert(status.url().url().getAuthority()));
                    });
        }
        ofListener
                .filter(life -> life.endsSoon(now) && !seen.contains(life))
                .ifPresent(life -> alerts.add(life.alert("server.callbacks.tls")));
        return alerts;
    }
}
