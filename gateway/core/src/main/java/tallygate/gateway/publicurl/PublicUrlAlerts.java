package tallygate.gateway.publicurl;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Incidents;

/** The alerts that follow from the stored checks. Every node derives them, so a restart changes nothing. */
public final class PublicUrlAlerts {
    private PublicUrlAlerts() {}

    /** At most one alert, for all endpoints. */
    public static List<Alert> unreachable(List<UrlStatus> urls) {
        List<UrlStatus> failing = urls.stream().filter(UrlStatus::isUnreachable).toList();
        if (failing.isEmpty()) {
            return List.of();
        }
        return List.of(new Alert(
                AlertKind.ENDPOINT_UNREACHABLE,
                "public-url",
                Alert.Severity.CRITICAL,
                "Requests to a public URL no longer reach the gateway unchanged, so its webhooks probably fail too.",
                Map.of(
                        Incidents.ENDPOINTS,
                        join(failing, status -> status.url().endpoint(), Incidents.SEPARATOR),
                        "urls",
                        join(failing, status -> status.url().shown(), Incidents.SEPARATOR),
                        "error",
                        join(failing, UrlStatus::error, "; "))));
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
