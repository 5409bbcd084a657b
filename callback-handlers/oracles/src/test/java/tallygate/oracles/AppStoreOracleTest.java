package tallygate.oracles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.apple.itunes.storekit.model.Environment;
import com.apple.itunes.storekit.model.JWSTransactionDecodedPayload;
import com.apple.itunes.storekit.model.ResponseBodyV2DecodedPayload;
import com.apple.itunes.storekit.verification.SignedDataVerifier;
import com.apple.itunes.storekit.verification.VerificationException;
import com.auth0.jwt.JWT;
import com.auth0.jwt.algorithms.Algorithm;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.Credentials.Value.Text;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.RawRequest;

/** Apple's app-store-server-library and the gateway must accept and reject the same notifications. */
class AppStoreOracleTest {
    @SuppressWarnings("TimeInStaticInitializer") // Apple's library checks the certificates against the real clock
    private static final Instant NOW = Instant.now();

    private static final String BUNDLE = "com.example.app";
    private static final String SIGNER = "1.2.840.113635.100.6.11.1";
    private static final String INTERMEDIATE = "1.2.840.113635.100.6.2.1";
    private static final String UNRELATED = "1.2.3";
    private static final KeyPair ROOT_KEY = pair();
    private static final KeyPair CA_KEY = pair();
    private static final KeyPair KEY = pair();
    private static final String ROOT = certificate("root", ROOT_KEY, "root", ROOT_KEY, UNRELATED);

    private final SignedDataVerifier apple = new SignedDataVerifier(
            Set.of(new ByteArrayInputStream(Base64.getDecoder().decode(ROOT))),
            BUNDLE,
            1234L,
            Environment.PRODUCTION,
            false);
    private final Endpoint endpoint = Endpoint.with(
            "app-store",
            Map.of(
                    "root-certificate", new Text(pem(List.of(ROOT))),
                    "bundle-id", new Text(BUNDLE),
                    "app-id", new Text("1234"),
                    "environment", new Text("live"),
                    "test-certificate", new Text(pem(chain(Fault.NONE))),
                    "test-private-key", new Text(Keys.line(KEY.getPrivate()))));

    enum Fault {
        NONE,
        SIGNER_WITHOUT_EXTENSION,
        INTERMEDIATE_WITHOUT_EXTENSION,
        OTHER_ROOT,
        SHORT_CHAIN,
        OTHER_KEY,
        SIGNED_AFTER_EXPIRY,
        OTHER_BUNDLE,
        OTHER_APP_ID,
        SANDBOX
    }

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
            return Base64.getEncoder()
                    .encodeToString(new JcaX509v3CertificateBuilder(
                                    new X500Name("CN=" + issuer),
                                    BigInteger.TEN,
                                    Date.from(NOW.minus(Duration.ofDays(1))),
                                    Date.from(NOW.plus(Duration.ofDays(1))),
                                    new X500Name("CN=" + name),
                                    key.getPublic())
                            .addExtension(
                                    Extension.basicConstraints, true, new BasicConstraints(!name.equals("signer")))
                            .addExtension(new ASN1ObjectIdentifier(extension), false, DERNull.INSTANCE)
                            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey.getPrivate()))
                            .getEncoded());
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> chain(Fault fault) {
        KeyPair root = fault == Fault.OTHER_ROOT ? pair() : ROOT_KEY;
        String signer = fault == Fault.SIGNER_WITHOUT_EXTENSION ? UNRELATED : SIGNER;
        String intermediate = fault == Fault.INTERMEDIATE_WITHOUT_EXTENSION ? UNRELATED : INTERMEDIATE;
        return List.of(
                        certificate("signer", KEY, "ca", CA_KEY, signer),
                        certificate("ca", CA_KEY, "root", root, intermediate),
                        certificate("root", root, "root", root, UNRELATED))
                .subList(0, fault == Fault.SHORT_CHAIN ? 2 : 3);
    }

    private static String pem(List<String> certificates) {
        return certificates.stream()
                .map(der -> "-----BEGIN CERTIFICATE-----\n" + der + "\n-----END CERTIFICATE-----\n")
                .collect(Collectors.joining());
    }

    /** Signs with the JWT library that Apple's uses. */
    private static String sign(String name, Object value, Map<String, ?> payload, Fault fault) {
        return JWT.create()
                .withHeader(Map.of("x5c", chain(fault)))
                .withPayload(payload)
                .withPayload(Map.of(name, value))
                .withClaim(
                        "signedDate",
                        NOW.plus(Duration.ofDays(fault == Fault.SIGNED_AFTER_EXPIRY ? 2 : 0))
                                .toEpochMilli())
                .sign(Algorithm.ECDSA256(null, (ECPrivateKey) (fault == Fault.OTHER_KEY ? pair() : KEY).getPrivate()));
    }

    private static String notification(Fault outer, Fault inner) {
        String transaction = sign(
                "bundleId",
                inner == Fault.OTHER_BUNDLE ? "com.example.other" : BUNDLE,
                Map.of("transactionId", "7", "price", 10_990, "currency", "USD", "environment", environment(inner)),
                inner);
        Map<String, Object> data = Map.of(
                "bundleId",
                outer == Fault.OTHER_BUNDLE ? "com.example.other" : BUNDLE,
                "appAppleId",
                outer == Fault.OTHER_APP_ID ? 5678 : 1234,
                "environment",
                environment(outer),
                "signedTransactionInfo",
                transaction);
        return sign("data", data, Map.of("notificationType", "DID_RENEW", "notificationUUID", "u"), outer);
    }

    private static String environment(Fault fault) {
        return fault == Fault.SANDBOX ? "Sandbox" : "Production";
    }

    private JWSTransactionDecodedPayload decode(String signed) throws VerificationException {
        ResponseBodyV2DecodedPayload payload = apple.verifyAndDecodeNotification(signed);
        return apple.verifyAndDecodeTransaction(payload.getData().getSignedTransactionInfo());
    }

    private boolean appleAccepts(String signed) {
        try {
            return decode(signed) != null;
        } catch (VerificationException _) {
            return false;
        }
    }

    /** The event that the gateway would deliver; empty if it rejects or holds the notification. */
    private Optional<PaymentEvent> delivered(String signed) {
        byte[] body = ("{\"signedPayload\":\"" + signed + "\"}").getBytes(UTF_8);
        var request = new RawRequest("POST", "https", "h", "/callbacks/shop", List.of(), body, "");
        return endpoint.provider().judge(request, Optional.of(NOW)) instanceof VerificationResult.Genuine genuine
                ? Optional.of(genuine.events().getFirst())
                        .filter(event -> event.hold().isEmpty())
                : Optional.empty();
    }

    @ParameterizedTest
    @EnumSource
    void agreesOnTheNotification(Fault fault) {
        String signed = notification(fault, Fault.NONE);
        assertThat(delivered(signed).isPresent())
                .isEqualTo(appleAccepts(signed))
                .isEqualTo(fault == Fault.NONE);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OTHER_APP_ID")
    void agreesOnTheTransactionInside(Fault fault) {
        String signed = notification(Fault.NONE, fault);
        assertThat(delivered(signed).isPresent())
                .isEqualTo(appleAccepts(signed))
                .isEqualTo(fault == Fault.NONE);
    }

    @Test
    void appleReadsTheGeneratedNotification() throws VerificationException {
        var sample = new SampleEvent("", "u", 1, UUID.randomUUID().toString(), "7", OptionalLong.of(12_300), "");
        RawRequest request = endpoint.provider().maker().orElseThrow().genuine(sample, "https://h/", NOW);
        String signed = Endpoint.body(request).split("\"", -1)[3];
        JWSTransactionDecodedPayload transaction = decode(signed);
        PaymentEvent event = delivered(signed).orElseThrow();
        assertThat(transaction.getTransactionId()).isEqualTo(event.providerTxnId());
        assertThat(transaction.getCurrency()).isEqualTo(event.currency());
        assertThat(transaction.getPrice()).isEqualTo(event.amountMinor().orElseThrow() * 10);
    }
}
