package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.imitation.StripeCallback;

/** Who is told of rejected webhooks with the default settings, and how urgently. */
@Tag("slow")
@Tag("mysql")
class RejectionAlertFlowTest {
    private static final String KIND = "endpoint-refuses-everything";
    private static final String OTHER_SECRET = "whsec_cmlnaHRyaWdodHJpZ2h0cmlnaHQ";
    private static final String CONFIG = OnCall.CONFIG + """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        """;

    @TempDir
    Path folder;

    private SteppedGateway gateway;
    private OnCall onCall;
    private int payments;

    private void start(String config) throws Exception {
        gateway = new SteppedGateway(folder, config);
        onCall = new OnCall(gateway);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void send(SteppedNode node, String secret, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            gateway.stripe(node, "shop", gateway.payment("A" + payments++, 100), secret);
            gateway.skip(ofSeconds(40));
        }
    }

    @Test
    void threeWrongSignaturesOnTwoNodesWarnUntilEitherAcceptsAWebhook() throws Exception {
        start(CONFIG);
        SteppedNode other = gateway.addNode();
        send(gateway.node(), OTHER_SECRET, 1);
        send(other, OTHER_SECRET, 1);
        gateway.advance(ofMinutes(10));
        assertThat(onCall.raised()).isEmpty();

        send(gateway.node(), OTHER_SECRET, 1);
        gateway.advance(ofMinutes(2));
        assertThat(onCall.raised()).containsExactly(KIND + " warning");

        send(other, SteppedGateway.SECRET, 1);
        gateway.advance(ofMinutes(2)).advance(ofMinutes(5));
        assertThat(onCall.resolved()).containsExactly(KIND);
    }

    @ParameterizedTest
    @CsvSource({"1, 45", "0, 20"})
    void allRejectionsAreKeptFromAnAddressThatHasSentAValidWebhook(int valid, int kept) throws Exception {
        start(CONFIG);
        send(gateway.node(), SteppedGateway.SECRET, valid);
        gateway.restart();

        send(gateway.node(), OTHER_SECRET, 45);
        gateway.runUntilIdle();

        assertThat(gateway.number("SELECT COUNT(*) FROM rejected_callback")).isEqualTo(kept);
    }

    @Test
    void aRestartDoesNotForgetTheCount() throws Exception {
        start(CONFIG);
        send(gateway.node(), OTHER_SECRET, 2);
        gateway.restart();
        send(gateway.node(), OTHER_SECRET, 1);
        gateway.advance(ofMinutes(2));
        assertThat(onCall.raised()).as("not yet five minutes").isEmpty();
        gateway.advance(ofMinutes(3));
        assertThat(onCall.raised()).containsExactly(KIND + " warning");
    }

    @Test
    void unsignedJunkDoesNotCountTowardsTheThree() throws Exception {
        start(CONFIG);
        send(gateway.node(), OTHER_SECRET, 2);
        for (int i = 0; i < 7; i++) {
            gateway.webhook("/callbacks/shop", Map.of(), "{}".getBytes(UTF_8));
            gateway.skip(ofMinutes(1));
        }
        gateway.advance(ofMinutes(2));
        assertThat(onCall.raised()).isEmpty();
    }

    @Test
    void aStrangerCannotPageAfterABurstOfWebhooks() throws Exception {
        start(CONFIG);
        for (int i = 0; i < 15; i++) {
            gateway.stripe("shop", gateway.payment("B" + i, 100));
        }
        gateway.runUntilIdle();
        send(gateway.node(), OTHER_SECRET, 12);
        gateway.advance(ofHours(1));
        assertThat(onCall.raised()).containsExactly(KIND + " warning");
    }

    @Test
    void aBusyShopWithAWrongKeyIsPagedAtOnce() throws Exception {
        start(CONFIG);
        send(gateway.node(), SteppedGateway.SECRET, 16);
        send(gateway.node(), OTHER_SECRET, 10);
        gateway.advance(ofMinutes(1));
        assertThat(onCall.raised()).containsExactly(KIND + " critical");
    }

    @Test
    void aSenderThatTheAllowListAdmitsIsNoStranger() throws Exception {
        start(CONFIG.replace("route: orders", "route: orders, allow-from: [127.0.0.1]"));
        send(gateway.node(), OTHER_SECRET, 3);
        gateway.advance(ofMinutes(5));
        assertThat(onCall.raised()).containsExactly(KIND + " critical");
    }

    @Test
    void validSignaturesWithAnOldTimestampPageAndNameTheClock() throws Exception {
        start(CONFIG);
        for (int i = 0; i < 3; i++) {
            var late = StripeCallback.signed(
                    gateway.payment("A" + i, 100),
                    SteppedGateway.SECRET,
                    gateway.now().minus(ofMinutes(7)));
            gateway.webhook("/callbacks/shop", late.headers(), late.body());
        }
        send(gateway.node(), OTHER_SECRET, 1);
        gateway.advance(ofMinutes(6));
        assertThat(onCall.raised()).containsExactly("webhooks-rejected warning", KIND + " critical");
        assertThat(onCall.first(KIND).path("summary").asText()).contains("NTP").doesNotContain("keys");
    }

    @Test
    void anExplicitCountWins() throws Exception {
        start(CONFIG + "ingest: { rejected-alert-count: 10 }\n");
        send(gateway.node(), OTHER_SECRET, 9);
        gateway.advance(ofMinutes(2));
        assertThat(onCall.raised()).isEmpty();
        send(gateway.node(), OTHER_SECRET, 1);
        gateway.advance(ofMinutes(1));
        assertThat(onCall.raised()).containsExactly(KIND + " critical");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestartDoesNotResolveARejectionOfTheOwnMerchant(boolean isVerifiedAgain) throws Exception {
        start(CONFIG.replace(
                "provider: stripe, secrets: [SECRET]",
                "provider: wechatpay-v2, secrets: [abcdefghabcdefghabcdefghabcdefgh], merchant-id: \"1900000109\""));
        gateway.webhook("/callbacks/shop", Map.of(), "<xml><mch_id>1900000109</mch_id></xml>".getBytes(UTF_8));
        gateway.advance(ofMinutes(1)).restart().advance(ofMinutes(1)).advance(ofMinutes(3));
        assertThat(onCall.raised()).containsExactly("own-merchant-rejected warning");
        assertThat(onCall.resolved()).isEmpty();

        if (isVerifiedAgain) {
            gateway.execute("UPDATE rejected_callback SET result = 'genuine task=1', verified_at = UTC_TIMESTAMP(3)");
        } else {
            gateway.skip(ofHours(7 * 24));
        }
        onCall.waitsForEnd(ofMinutes(2));
        assertThat(onCall.resolved()).containsExactly("own-merchant-rejected");
    }
}
