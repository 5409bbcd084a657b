package tallygate.oracles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.exception.SignatureVerificationException;
import com.stripe.net.Webhook;
import com.wechat.pay.java.core.notification.NotificationParser;
import com.wechat.pay.java.core.notification.RSAPublicKeyNotificationConfig;
import com.wechat.pay.java.core.notification.RequestParam;
import com.wechat.pay.java.service.payments.model.Transaction;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Resigner;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.SigningKey;

/** The providers' own libraries judge requests that were signed again an hour after they arrived. */
class ResignOracleTest {
    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final String API_KEY = "0123456789abcdef0123456789ABCDEF";

    private final Instant now = Instant.now();
    private final Instant arrival = now.minus(Duration.ofHours(1));

    private RawRequest resigned(Endpoint endpoint, Optional<Resigner.OwnKey> own) {
        Set<String> keys = endpoint.provider().keys().stream().map(HeldKey::id).collect(Collectors.toSet());
        return endpoint.provider()
                .resigner()
                .resign(endpoint.made(arrival), now, new Resigner.Keys(keys, keys, own))
                .orElseThrow();
    }

    private static String stripeEventId(RawRequest request) throws SignatureVerificationException {
        return Webhook.constructEvent(Endpoint.body(request), Endpoint.header(request, "Stripe-Signature"), SECRET)
                .getId();
    }

    @Test
    void stripeAcceptsALateAttemptAndARecoveredEvent() throws Exception {
        Endpoint endpoint = Endpoint.of("stripe", SECRET);
        RawRequest stale = endpoint.made(arrival);

        assertThatThrownBy(() -> stripeEventId(stale)).isInstanceOf(SignatureVerificationException.class);
        assertThat(stripeEventId(resigned(endpoint, Optional.empty()))).isEqualTo("evt_oracle_1");
        assertThat(stripeEventId(endpoint.provider()
                        .resigner()
                        .webhookOf(stale.body(), now)
                        .orElseThrow()))
                .isEqualTo("evt_oracle_1");
    }

    @Test
    void standardWebhooksAcceptsALateAttempt() throws Exception {
        Endpoint endpoint = Endpoint.of("standard-webhooks", SECRET);
        var library = new com.standardwebhooks.Webhook(SECRET);
        RawRequest stale = endpoint.made(arrival);

        assertThatThrownBy(() -> library.verify(Endpoint.body(stale), headers(stale)))
                .hasMessageContaining("too old");
        library.verify(Endpoint.body(stale), headers(resigned(endpoint, Optional.empty())));
    }

    private static java.net.http.HttpHeaders headers(RawRequest request) {
        return java.net.http.HttpHeaders.of(
                request.headers().stream().collect(Collectors.toMap(Header::name, header -> List.of(header.value()))),
                (_, _) -> true);
    }

    @Test
    void wechatPayAcceptsTheKeyThatTheShopInstalled() {
        KeyPair provider = Keys.rsa();
        KeyPair shop = Keys.rsa();
        Endpoint endpoint = Endpoint.with(
                "wechatpay-v3",
                Map.of(
                        "api-v3-key", new Credentials.Value.Text(API_KEY),
                        "public-keys",
                                new Credentials.Value.TextMap(Map.of("PUB_KEY_ID_1", Keys.line(provider.getPublic()))),
                        "test-private-key", new Credentials.Value.Text(Keys.line(provider.getPrivate()))));
        var parser = new NotificationParser(new RSAPublicKeyNotificationConfig.Builder()
                .publicKey(shop.getPublic())
                .publicKeyId("PUB_KEY_ID_TALLYGATE")
                .apiV3Key(API_KEY)
                .build());

        RawRequest request = resigned(
                endpoint,
                Optional.of(new Resigner.OwnKey(
                        "PUB_KEY_ID_TALLYGATE", new SigningKey(shop.getPrivate().getEncoded()))));

        var param = new RequestParam.Builder()
                .serialNumber(Endpoint.header(request, "Wechatpay-Serial"))
                .timestamp(Long.toString(now.getEpochSecond()))
                .nonce(Endpoint.header(request, "Wechatpay-Nonce"))
                .signature(Endpoint.header(request, "Wechatpay-Signature"))
                .body(Endpoint.body(request))
                .build();
        assertThat(parser.parse(param, Transaction.class).getOutTradeNo()).isEqualTo("订单-1001");
    }
}
