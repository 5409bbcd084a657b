package tallygate.gateway.publicurl;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;

class CertificateLifeTest {
    private static final Instant END = Instant.parse("2027-03-01T00:00:00Z");

    private static CertificateLife ofDays(int days) {
        return new CertificateLife(END.minus(Duration.ofDays(days)), END);
    }

    private static UrlStatus url(String endpoint, CertificateLife life, Optional<Instant> passedAt) {
        var url = new PublicUrl(endpoint, URI.create("https://pay.example/callbacks/" + endpoint));
        return new UrlStatus(
                url,
                END,
                1,
                passedAt,
                Optional.empty(),
                passedAt,
                0,
                Sentence.EMPTY,
                Optional.of(life),
                UrlStatus.Contradictions.NONE,
                RecentChecks.NONE,
                Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"398, 336", "90, 336", "45, 216", "5, 24"})
    void alertsInTheLastFifthAndAtMostFourteenDaysAhead(int days, int hoursAhead) {
        List<UrlStatus> urls = List.of(url("a", ofDays(days), Optional.of(END)));
        Instant first = END.minus(Duration.ofHours(hoursAhead));

        assertThat(PublicUrlAlerts.certificates(urls, Optional.empty(), first.minusSeconds(1)))
                .isEmpty();
        assertThat(PublicUrlAlerts.certificates(urls, Optional.empty(), first)).hasSize(1);
    }

    @Test
    void oneCertificateIsOneAlert() {
        CertificateLife life = ofDays(90);
        List<UrlStatus> urls = List.of(url("a", life, Optional.of(END)), url("b", life, Optional.of(END)));

        assertThat(PublicUrlAlerts.certificates(urls, Optional.of(life), END))
                .extracting(Alert::subject)
                .containsExactly("pay.example");
        assertThat(PublicUrlAlerts.certificates(List.of(), Optional.of(life), END))
                .extracting(Alert::subject)
                .containsExactly("server.callbacks.tls");
    }

    @Test
    void aUrlThatCountsAsNeverPassedRaisesNothing() {
        assertThat(PublicUrlAlerts.certificates(List.of(url("a", ofDays(90), Optional.empty())), Optional.empty(), END))
                .isEmpty();
    }
}
