package tallygate.callback.provider.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.SigningKey;

/** App Store notifications, signed under a generated root. */
class AppStoreTest {
    private static final String SIGNER = "1.2.840.113635.100.6.11.1";
    private static final String INTERMEDIATE = "1.2.840.113635.100.6.2.1";
    private static final String OTHER = "1.2.3";
    private static final KeyPair ROOT_KEY = pair();
    private static final KeyPair CA_KEY = pair();
    private static final KeyPair KEY = pair();
    private static final String ROOT = certificate("root", ROOT_KEY, "root", ROOT_KEY, OTHER);
    private static final String CHAIN = chain(SIGNER, INTERMEDIATE, ROOT_KEY);

    static final TestEndpoint ENDPOINT = TestEndpoint.of("app-store")
            .with("root-certificate", ROOT)
            .with("bundle-id", "com.example.app")
            .with("test-certificate", CHAIN)
            .with("test-private-key", TestKeys.line(KEY.getPrivate()));

    private static KeyPair pair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static String certificate(String name, KeyPair key, String issuer, KeyPair issuerKey, String extension) {
        try {
            byte[] der = new JcaX509v3CertificateBuilder(
                            new X500Name("CN=" + issuer),
                            BigInteger.TEN,
                            Date.from(TestKeys.FROM),
                            Date.from(TestKeys.TO),
                            new X500Name("CN=" + name),
                            key.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(!name.equals("signer")))
                    .addExtension(new ASN1ObjectIdentifier(extension), false, DERNull.INSTANCE)
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey.getPrivate()))
                    .getEncoded();
            return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(der)
                    + "\n-----END CERTIFICATE-----\n";
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static String chain(String signer, String intermediate, KeyPair rootKey) {
        return certificate("signer", KEY, "ca", CA_KEY, signer)
                + certificate("ca", CA_KEY, "root", rootKey, intermediate)
                + certificate("root", rootKey, "root", rootKey, OTHER);
    }

    private static RawRequest notification(String type, String environment, String fields, String chain) {
        var key = new SigningKey(KEY.getPrivate().getEncoded());
        String app = "\"bundleId\":\"com.example.app\",\"environment\":\"" + environment + "\"";
        String transaction = AppStore.sign(
                "{" + app + ",\"transactionId\":\"7\",\"price\":10990,\"currency\":\"USD\"" + fields + "}",
                ProviderCertificate.readAll(chain),
                key);
        String payload = "{\"notificationType\":\"" + type + "\",\"notificationUUID\":\"u\",\"data\":{" + app
                + ",\"signedTransactionInfo\":\"" + transaction + "\"}}";
        return TestRequests.json(
                TestEndpoint.URL,
                List.of(),
                "{\"signedPayload\":\"" + AppStore.sign(payload, ProviderCertificate.readAll(CHAIN), key) + "\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        DID_RENEW       | ,"quantity":1                                    | paid:7 1099
        REFUND          | ,"revocationDate":5                              | refunded:7:5 1099
        REFUND          | ,"revocationDate":5,"revocationPercentage":50000 | refunded:7:5 550
        REFUND_REVERSED | ,"quantity":1                                    | refund-reversed:7:u 1099
        REFUND_DECLINED | ,"quantity":1                                    | none 1099
        SUBSCRIBED      | ,"inAppOwnershipType":"FAMILY_SHARED"            | none 1099
        """)
    void readsEffectAndAmount(String type, String fields, String expected) {
        PaymentEvent event = ENDPOINT.event(notification(type, "Production", fields, CHAIN));
        assertThat(event.effect().map(PaymentEvent.Effect::key).orElse("none") + " "
                        + event.amountMinor().orElse(-1))
                .isEqualTo(expected);
        assertThat(event.facts().announcement().isOfMoney()).isEqualTo(type.equals("REFUND_REVERSED"));
        assertThat(event.facts().mode()).isEqualTo(PaymentFacts.Mode.LIVE);
    }

    @Test
    void holdsSandboxPurchasesOnALiveEndpoint() {
        assertThat(ENDPOINT.with("environment", "live")
                        .event(notification("DID_RENEW", "Sandbox", "", CHAIN))
                        .hold())
                .isEqualTo("test");
    }

    @Test
    void rejectsAnotherApp() {
        assertThat(ENDPOINT.with("bundle-id", "com.example.other").refusal(ENDPOINT.genuineRequest()))
                .isEqualTo(Reason.MERCHANT_MISMATCH);
    }

    @Test
    void rejectsChainsThatAreNotTheAppStores() {
        for (String chain : List.of(
                chain(OTHER, INTERMEDIATE, ROOT_KEY),
                chain(SIGNER, OTHER, ROOT_KEY),
                chain(SIGNER, INTERMEDIATE, pair()))) {
            assertThat(ENDPOINT.refusal(ENDPOINT.with("test-certificate", chain).genuineRequest()))
                    .isEqualTo(Reason.CERTIFICATE_UNTRUSTED);
            assertThat(ENDPOINT.refusal(notification("DID_RENEW", "Production", "", chain)))
                    .isEqualTo(Reason.CERTIFICATE_UNTRUSTED);
        }
        assertThat(ENDPOINT.refusal(ENDPOINT.genuineRequest(), TestKeys.TO.plusSeconds(1)))
                .isEqualTo(Reason.CERTIFICATE_UNTRUSTED);
    }
}
