package tallygate.gateway.ingest.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.VerificationResult;
import tallygate.config.text.Language;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alert.Severity;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.ingest.TestClock;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.rendering.Raised;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

class KeyExpiryMonitorTest {
    private final TestClock clock = new TestClock();
    private final Map<String, Alert> open = new LinkedHashMap<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final KeyExpiryMonitor monitor = new KeyExpiryMonitor(
            clock,
            new Alerts() {
                @Override
                public void raise(Alert alert) {
                    Raised.alert(alert);
                    open.put(alert.subject(), alert);
                }

                @Override
                public void resolve(String kind, String subject) {
                    open.remove(subject);
                }
            },
            meters);

    /** A provider stub that only has keys. */
    private record KeysOnlyProvider(List<HeldKey> keys) implements BoundProvider {
        @Override
        public VerificationResult judge(RawRequest request, Optional<Instant> at) {
            throw new AssertionError("nobody asked");
        }

        @Override
        public CallbackResponse tryAgain() {
            return CallbackResponse.empty(503);
        }

        @Override
        public boolean isSlow() {
            return false;
        }
    }

    private EndpointTable table(HeldKey... keys) {
        return new EndpointTable(List.of(new Endpoint(
                "shop",
                "shop",
                "wechatpay-v3",
                EventRouting.to("orders", false, false),
                new KeysOnlyProvider(List.of(keys)),
                Set.of("POST"),
                List.of(),
                IpAllowList.everyone(),
                Integer.MAX_VALUE,
                Set.of())));
    }

    private HeldKey expiring(String slot, Duration in) {
        return new HeldKey(
                "id-of-" + slot,
                slot,
                Optional.empty(),
                Optional.of(clock.instant().plus(in)));
    }

    private static HeldKey endless(String slot) {
        return new HeldKey("id-of-" + slot, slot, Optional.empty(), Optional.empty());
    }

    @Test
    void raisesSeverityAsExpiryApproaches() {
        EndpointTable table = table(expiring("certificates[A]", Duration.ofDays(31)));
        monitor.check(table);
        assertThat(open).isEmpty();
        assertThat(meters.get("tallygate.key.expires.seconds").gauge().value()).isEqualTo(31 * 86_400.0);
        for (Severity severity : List.of(Severity.NOTICE, Severity.WARNING, Severity.CRITICAL)) {
            clock.tick(Duration.ofDays(severity == Severity.NOTICE ? 2 : severity == Severity.WARNING ? 23 : 6));
            monitor.check(table);
            assertThat(open.get("shop certificates[A]").severity()).isEqualTo(severity);
        }
        clock.tick(Duration.ofDays(1));
        monitor.check(table);
        assertThat(open.get("shop certificates[A]").summary()).contains(" expired at ");
        assertThat(meters.get("tallygate.key.expires.seconds").gauge().value()).isNegative();
    }

    @Test
    void keyWithSuccessorGetsOnlyANotice() {
        monitor.check(table(expiring("certificates[A]", Duration.ofHours(3)), endless("certificates[B]")));
        assertThat(open.get("shop certificates[A]").severity()).isEqualTo(Severity.NOTICE);
        assertThat(open.get("shop certificates[A]").summary()).contains("a successor is configured");
        assertThat(new AlertWording(Language.ENGLISH)
                        .describe(
                                "key-ends",
                                "shop",
                                "",
                                open.get("shop certificates[A]").facts()))
                .contains("Remove the old one");
    }

    @Test
    void aKeyOfAnotherKindIsNoSuccessor() {
        monitor.check(table(expiring("certificates[A]", Duration.ofHours(3)), endless("secrets[0]")));
        assertThat(open.get("shop certificates[A]").severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void anAlertEndsWhenItsKeyIsReplaced() {
        monitor.check(table(expiring("certificates[A]", Duration.ofHours(3))));
        assertThat(open).hasSize(1);
        monitor.check(table(endless("certificates[B]")));
        assertThat(open).isEmpty();
        assertThat(meters.find("tallygate.key.expires.seconds").gauges()).isEmpty();
    }
}
