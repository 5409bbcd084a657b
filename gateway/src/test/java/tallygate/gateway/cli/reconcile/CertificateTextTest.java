package tallygate.gateway.cli.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.MatchResult;

class CertificateTextTest {
    @Test
    void givesTheFilesOwnSumAndWhatWasSetAside() {
        var certificate = CompletenessCertificate.parse("""
            {"sums": [{"kind": "pay", "currency": "EUR", "oursMinor": 1000, "theirsMinor": 1000}],
             "statement": {"rows": [{"kind": "pay", "currency": "EUR", "verdict": "before-opening", "sumMinor": 6500},
                                    {"kind": "pay", "currency": "EUR", "verdict": "matched", "sumMinor": 1000}]}}
            """);
        String reason = MatchResult.label("before-opening").in(ReconcileMixin.language());

        assertThat(CertificateText.of(certificate, ""))
                .containsSubsequence("EUR 75.00", "EUR 10.00", "EUR 65.00", reason)
                .containsOnlyOnce("10.00");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        UTC | 2026-03-08T00:00:00Z | 2026-03-09T00:00:00Z | from 2026-03-08T00:00:00Z to 2026-03-09T00:00:00Z
        Beijing | 2026-03-07T16:00:00Z | 2026-03-08T16:00:00Z | from 2026-03-08T00:00:00+08:00 to 2026-03-09T00:00:00+08:00
        New York, as its clocks change | 2026-03-08T05:00:00Z | 2026-03-09T04:00:00Z | from 2026-03-08T00:00:00-05:00 to 2026-03-09T00:00:00-04:00
        a late cutoff | 2026-03-08T22:00:00Z | 2026-03-09T22:00:00Z | from 2026-03-08T22:00:00Z to 2026-03-09T22:00:00Z
        """)
    void aDayIsShownInTheAccountsZone(String name, String from, String to, String expected) {
        JsonNode certificate = JsonNodeFactory.instance
                .objectNode()
                .put("day", "2026-03-08")
                .put("from", from)
                .put("to", to);

        assertThat(CertificateText.span(certificate, certificate)).as(name).isEqualTo(expected);
    }
}
