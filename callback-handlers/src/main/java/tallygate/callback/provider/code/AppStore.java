package tallygate.callback.provider.code;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.CompactJws;
import tallygate.callback.provider.read.Es256;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Header;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.SigningKey;
import tallygate.signature.UnusableKeyException;
import tallygate.signature.VerificationKey;
import tallygate.signature.WireText;

/**
 * App Store Server Notifications V2: a JWS that carries its certificate chain, with the transaction as another JWS
 * inside. The checks are those of Apple's library in its offline mode.
 *
 * @param roots by serial number
 */
record AppStore(Map<String, X509Certificate> roots, List<String> bundleIds, EndpointOptions options)
        implements Scheme, Resigner {
    private static final Responses RESPONSES = Responses.statusOnly();

    /** Any developer has a certificate under Apple's root. Only the App Store's chain has these extensions. */
    private static final String SIGNER_EXTENSION = "1.2.840.113635.100.6.11.1";

    private static final String INTERMEDIATE_EXTENSION = "1.2.840.113635.100.6.2.1";

    static final ProviderDefinition DEFINITION = Definition.signed(
            "app-store",
            "App Store Server Notifications V2",
            List.of(
                    CredentialKey.required(
                            "root-certificate",
                            Kind.CERTIFICATE,
                            "Apple Root CA - G3 from apple.com/certificateauthority, as PEM"),
                    CredentialKey.required("bundle-id", Kind.PLAIN, "the app's bundle id, or a list of them"),
                    CredentialKey.optional(
                            "test-certificate",
                            Kind.CERTIFICATE,
                            "a chain of three certificates of your own, for test callbacks only; default: the first"
                                    + " root-certificate"),
                    CredentialKey.optional(
                            KeyReader.TEST_PRIVATE_KEY,
                            Kind.TEST_PRIVATE_KEY,
                            "the P-256 key of its first certificate")),
            AppStore::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        Map<String, X509Certificate> roots = new HashMap<>();
        List<ProviderCertificate> trusted = reader.certificates("root-certificate");
        for (ProviderCertificate root : trusted) {
            reader.watchExpiry("root-certificate", root);
            reader.read("root-certificate", () -> x509(root.der())).ifPresent(read -> roots.put(root.serial(), read));
        }
        var scheme = new AppStore(Map.copyOf(roots), reader.texts("bundle-id"), options);
        Optional<CallbackMaker> maker = scheme.generator(reader, trusted);
        // Signature and chain validation take too long for an event loop.
        return () ->
                CodedProvider.of(scheme, RESPONSES, reader).generating(maker).slow();
    }

    private Optional<CallbackMaker> generator(KeyReader reader, List<ProviderCertificate> trusted) {
        List<ProviderCertificate> configured = reader.certificates("test-certificate");
        List<ProviderCertificate> chain =
                configured.isEmpty() && !trusted.isEmpty() ? Collections.nCopies(3, trusted.getFirst()) : configured;
        CallbackGenerator.Build<SigningKey> build = (event, url, at, signer) -> {
            String payload =
                    AppStoreEvents.sample(event, bundleIds.getFirst(), options, inner -> sign(inner, chain, signer));
            return TestRequests.json(url, List.of(), "{\"signedPayload\":\"" + sign(payload, chain, signer) + "\"}");
        };
        return Optional.of(reader.text(KeyReader.TEST_PRIVATE_KEY))
                .filter(text -> !text.isEmpty())
                .flatMap(text -> reader.read(KeyReader.TEST_PRIVATE_KEY, () -> SigningKey.read(text)))
                .map(key -> CallbackGenerator.of(key, () -> SigningKey.generate(VerificationKey.Family.EC), build)
                        .withBodyTampering(AppStore::withOtherPayload));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        CompactJws notification =
                CompactJws.parse(Require.signature(JsonReader.read(Require.signedBody(request)), "/signedPayload"));
        String root = verifySignature(notification, at);
        JsonValue subject = AppStoreEvents.subject(notification.payload());
        checkApp(subject);
        Require.identity("appAppleId", options.appIds(), subject.scalarAt("/appAppleId"));
        JsonValue transaction = new JsonValue.Nothing();
        if (!subject.scalarAt("/signedTransactionInfo").isEmpty()) {
            CompactJws signed = CompactJws.parse(subject.scalarAt("/signedTransactionInfo"));
            verifySignature(signed, at);
            transaction = signed.payload();
            checkApp(transaction);
            Require.identity(
                    "the transaction's environment",
                    Optional.of(subject.scalarAt("/environment")),
                    transaction.scalarAt("/environment"));
        }
        PaymentEvent event = AppStoreEvents.read(notification.payload(), transaction);
        return new VerificationResult.Genuine(
                List.of(event), new String(event.content(), StandardCharsets.UTF_8), root, RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        JsonValue notification = CompactJws.parse(Require.signature(JsonReader.read(request.body()), "/signedPayload"))
                .payload();
        JsonValue subject = AppStoreEvents.subject(notification);
        checkApp(subject);
        String transaction = subject.scalarAt("/signedTransactionInfo");
        return transaction.isEmpty()
                ? List.of()
                : List.of(AppStoreEvents.read(
                        notification, CompactJws.parse(transaction).payload()));
    }

    /** The notification history holds the signed notifications themselves. */
    @Override
    public List<PaymentEvent> readProven(RawRequest request) throws VerificationException, UnreadableException {
        return verify(request, Optional.empty()) instanceof VerificationResult.Genuine genuine
                ? genuine.events()
                : List.of();
    }

    @Override
    public Optional<RawRequest> webhookOf(byte[] body, Instant now) {
        return Optional.of(new RawRequest(
                "POST", "https", "", "/", List.of(new Header("Content-Type", "application/json")), body, ""));
    }

    /** Apple signs every developer's notifications with the same key, so a missing bundle id is rejected too. */
    private void checkApp(JsonValue payload) throws VerificationException {
        if (!bundleIds.contains(payload.scalarAt("/bundleId"))) {
            throw new VerificationException(
                    Reason.MERCHANT_MISMATCH,
                    "bundleId is '" + Require.sanitized(payload.scalarAt("/bundleId"))
                            + "', which differs from bundle-id");
        }
    }

    /** Returns the serial number of the root that the chain leads to. */
    private String verifySignature(CompactJws jws, Optional<Instant> at) throws VerificationException {
        if (!jws.header().scalarAt("/alg").equals("ES256")) {
            throw new VerificationException(Reason.ALGORITHM_NOT_ALLOWED, "ES256 is required");
        }
        try {
            List<X509Certificate> chain = new ArrayList<>();
            for (JsonValue certificate : jws.header().member("x5c").elements()) {
                chain.add(x509(WireText.BASE64
                        .decode(Require.certificateText(certificate.scalar()))
                        .orElse(new byte[0])));
            }
            if (chain.size() != 3
                    || chain.getFirst().getExtensionValue(SIGNER_EXTENSION) == null
                    || chain.get(1).getExtensionValue(INTERMEDIATE_EXTENSION) == null) {
                throw new VerificationException(Reason.CERTIFICATE_UNTRUSTED, "x5c is not a chain of the App Store");
            }
            Instant signedAt = Moments.epochMillis(jws.payload().scalarAt("/signedDate"))
                    .or(() -> at)
                    .orElse(chain.getFirst().getNotBefore().toInstant());
            String root = rootOf(chain, signedAt);
            Signature signature = Signature.getInstance(Es256.ALGORITHM);
            signature.initVerify(chain.getFirst().getPublicKey());
            signature.update(jws.signingInput());
            Require.signatureMatches(
                    signature.verify(jws.signature()), "the certificate in x5c did not sign this payload");
            return root;
        } catch (UnusableKeyException e) {
            throw new VerificationException(Reason.BODY_MALFORMED, "x5c holds something other than certificates");
        } catch (GeneralSecurityException e) {
            throw new VerificationException(
                    Reason.SIGNATURE_MISMATCH, "the signature does not fit the certificate in x5c");
        }
    }

    private String rootOf(List<X509Certificate> chain, Instant at) throws VerificationException {
        for (Map.Entry<String, X509Certificate> root : roots.entrySet()) {
            if (leadsTo(root.getValue(), chain, at)) {
                return root.getKey();
            }
        }
        throw new VerificationException(
                Reason.CERTIFICATE_UNTRUSTED, "x5c has no valid chain to root-certificate at " + at);
    }

    private static boolean leadsTo(X509Certificate root, List<X509Certificate> chain, Instant at) {
        try {
            var parameters = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(at));
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509").generateCertPath(chain.subList(0, 2)), parameters);
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static X509Certificate x509(byte[] der) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
        } catch (GeneralSecurityException e) {
            throw new UnusableKeyException("is not an X.509 certificate");
        }
    }

    /**
     * Replaces the payload with an empty object. A change in the middle of the body would hit a certificate instead.
     */
    private static Optional<RawRequest> withOtherPayload(RawRequest request) {
        String body = new String(request.body(), StandardCharsets.US_ASCII).replaceFirst("\\.[^.]+\\.", ".e30.");
        return Optional.of(TestRequests.json(request.url(), List.of(), body));
    }

    static String sign(String payload, List<ProviderCertificate> chain, SigningKey key) {
        return Es256.sign(
                chain.stream()
                        .map(certificate -> TestRequests.quoted(WireText.BASE64.encode(certificate.der())))
                        .collect(Collectors.joining(",", "{\"alg\":\"ES256\",\"x5c\":[", "]}")),
                payload,
                key);
    }
}
