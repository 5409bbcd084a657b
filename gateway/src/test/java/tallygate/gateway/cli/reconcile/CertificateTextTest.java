package tallygate.gateway.cli.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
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
}
