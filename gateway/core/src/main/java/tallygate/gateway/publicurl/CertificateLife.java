package tallygate.gateway.publicurl;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;

/** The time in which a TLS certificate is valid. */
public record CertificateLife(Instant from, Instant until) {
    private static final Duration WARNING_MAX = Duration.ofDays(14);

    public static CertificateLife of(X509Certificate certificate) {
        return new CertificateLife(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    /** True in the last fifth, since automatic renewal happens with a third left, however short the life is. */
    boolean endsSoon(Instant now) {
        Duration warning = Collections.min(List.of(Duration.between(from, until).dividedBy(5), WARNING_MAX));
        return !now.isBefore(until.minus(warning));
    }

    Alert alert(String server) {
        return new Alert(
                AlertKind.CERTIFICATE_ENDS,
                server,
                Alert.Severity.WARNING,
                "The TLS certificate that providers see ends soon or has ended. Renew it.",
                Map.of("ends", until.toString()));
    }
}
