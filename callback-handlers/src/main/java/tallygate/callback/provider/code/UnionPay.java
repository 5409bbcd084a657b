package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EndpointOptions.Environment;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.TrustedRoots;
import tallygate.signature.WireText;

/**
 * China UnionPay online gateway 5.1.0. The form includes its signing certificate, which must chain to UnionPay's root
 * and be issued to UnionPay itself rather than to another customer of that CA.
 *
 * <p>A merchant may use a shared {@code secure-key} instead; the form's {@code signMethod} says which applies.
 *
 * @param trust validates signing certificates; empty if the endpoint has only a secure key
 */
record UnionPay(Optional<UnionPayTrust> trust, Secret secureKey, EndpointOptions options) implements Scheme {
    /** The third part of the common name in UnionPay's certificates. */
    static final String OWNER = "中国银联股份有限公司";

    static final String SIGNATURE = "signature";
    private static final Responses RESPONSES = Responses.of("text/plain", "ok", "fail");
    private static final String ROOT = "root-certificate";
    private static final String INTERMEDIATE = "intermediate-certificate";
    private static final String SECURE_KEY = "secure-key";
    private static final String TEST_CERTIFICATE = "test-certificate";

    static final ProviderDefinition DEFINITION = Definition.signed(
            "unionpay",
            "China UnionPay (银联全渠道 5.1.0)",
            List.of(
                    CredentialKey.optional(
                            ROOT,
                            Kind.CERTIFICATE,
                            "UnionPay's root (acp_prod_root.cer); without it only test events are accepted, and they"
                                    + " are held"),
                    CredentialKey.optional(
                            INTERMEDIATE,
                            Kind.CERTIFICATE,
                            "UnionPay's intermediate certificates (acp_prod_middle.cer)"),
                    CredentialKey.optional(
                            "expected-sign-cert-cn-org",
                            Kind.PLAIN,
                            "owner of the signing certificate; default: " + OWNER),
                    CredentialKey.optional(
                            SECURE_KEY, Kind.SECRET, "the key of signMethod 11 and 12, where the merchant uses it"),
                    KeyReader.TEST_KEY_SETTING,
                    CredentialKey.optional(
                            TEST_CERTIFICATE, Kind.CERTIFICATE, "the certificate of the test private key")),
            UnionPay::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<ProviderCertificate> roots = reader.certificates(ROOT);
        List<ProviderCertificate> intermediates = reader.certificates(INTERMEDIATE);
        Secret secureKey = reader.secret(SECURE_KEY);
        String owner = reader.text("expected-sign-cert-cn-org");
        Optional<TrustedRoots> trusted =
                roots.isEmpty() ? Optional.empty() : reader.read(ROOT, () -> TrustedRoots.of(roots));
        roots.forEach(root -> reader.watchExpiry(ROOT, root));
        intermediates.forEach(certificate -> reader.watchExpiry(INTERMEDIATE, certificate));
        String rootId =
                roots.stream().map(ProviderCertificate::serial).findFirst().orElse("");
        boolean takesCertificates = !roots.isEmpty() || secureKey.text().isEmpty();
        if (roots.isEmpty() && takesCertificates && options.environment() == Environment.LIVE) {
            reader.problem(ROOT, "is missing: without it anyone could sign with a self-signed certificate");
        }
        Optional<CallbackMaker> maker = maker(reader, secureKey, options);
        return () -> {
            Optional<UnionPayTrust> trust = takesCertificates
                    ? Optional.of(new UnionPayTrust(trusted, rootId, intermediates, owner.isEmpty() ? OWNER : owner))
                    : Optional.empty();
            return CodedProvider.of(new UnionPay(trust, secureKey, options), RESPONSES, reader)
                    .generating(maker)
                    .slow();
        };
    }

    private static Optional<CallbackMaker> maker(KeyReader reader, Secret secureKey, EndpointOptions options) {
        List<ProviderCertificate> certificate = reader.certificates(TEST_CERTIFICATE);
        if (certificate.isEmpty()) {
            return secureKey.text().isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            CallbackGenerator.withSecret(secureKey, new UnionPayGenerator(options)::withSecureKey));
        }
        PublicKeyAlgorithm algorithm = PublicKeyAlgorithm.RSA_SHA256;
        Optional<KnownKey> known = reader.read(
                TEST_CERTIFICATE,
                () -> KnownKey.of("test", certificate.getFirst().key(algorithm.family()), algorithm));
        return known.flatMap(key -> reader.testKey(List.of(key), algorithm))
                .map(key -> key.generator(new UnionPayGenerator(options).withCertificate(certificate.getFirst()))
                        .withBodyTampering(request -> TestRequests.withAlteredField("orderId", request)));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields raw = Forms.parseLatin1(request);
        String signature = Forms.signature(raw, SIGNATURE);
        String method = raw.text("signMethod");
        UnionPayTrust.Signer signer = switch (method) {
            case "01" -> byCertificate(raw, signature, at);
            case "11" -> bySecureKey(raw, signature, HashAlgorithm.SHA256);
            case "12" -> bySecureKey(raw, signature, HashAlgorithm.SM3);
            default ->
                throw new VerificationException(
                        Reason.ALGORITHM_NOT_ALLOWED, "signMethod is '" + Require.sanitized(method) + "'");
        };
        return new VerificationResult.Genuine(read(request, signer.hold()), "", signer.id(), RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return read(request, "");
    }

    private List<PaymentEvent> read(RawRequest request, String hold) throws VerificationException, UnreadableException {
        FormFields fields = FormFields.decodeBy(request.body(), "encoding", StandardCharsets.UTF_8);
        Require.identity("merId", options.merchantIds(), fields.text("merId"));
        return List.of(UnionPayEvents.read(fields, content(request.body(), fields), hold));
    }

    private UnionPayTrust.Signer byCertificate(FormFields raw, String signature, Optional<Instant> at)
            throws VerificationException {
        UnionPayTrust trusted = trust.orElseThrow(() -> new VerificationException(
                Reason.ALGORITHM_NOT_ALLOWED, "signMethod is 01, this endpoint accepts secure-key signatures only"));
        if (raw.text("version").startsWith("5.0")) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED, "version 5.0 signs with SHA-1: 5.1.0 is required");
        }
        UnionPayTrust.Signer signer = trusted.signer(raw.text("signPubKeyCert"), at);
        byte[] received = Require.decoded(WireText.BASE64, signature, "field signature");
        boolean matches = signer.key().verifies(message(raw, false), received)
                || (hasEmpty(raw) && signer.key().verifies(message(raw, true), received));
        Require.signatureMatches(matches, "the certificate's key did not sign these fields");
        return signer;
    }

    private UnionPayTrust.Signer bySecureKey(FormFields raw, String signature, HashAlgorithm hash)
            throws VerificationException {
        if (secureKey.text().isEmpty()) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED, "signMethod is 11 or 12, and no secure-key is configured");
        }
        byte[] received = Require.decoded(WireText.HEX, signature, "field signature");
        boolean matches = MessageDigest.isEqual(secureKeyDigest(raw, false, hash, secureKey), received)
                || (hasEmpty(raw) && MessageDigest.isEqual(secureKeyDigest(raw, true, hash, secureKey), received));
        Require.signatureMatches(matches, "the secure-key did not sign these fields");
        return UnionPayTrust.Signer.secret(secureKey.id());
    }

    /** The message of the RSA signature is the hexadecimal digest of the fields, as text. */
    static byte[] message(FormFields raw, boolean keepsEmpty) {
        return HashAlgorithm.SHA256.hex(text(raw, keepsEmpty)).getBytes(StandardCharsets.US_ASCII);
    }

    /** The signature of methods 11 and 12: a digest over the fields and the secure key's own digest. */
    static byte[] secureKeyDigest(FormFields raw, boolean keepsEmpty, HashAlgorithm hash, Secret secureKey) {
        String key = hash.hex(secureKey.text());
        return hash.of(text(raw, keepsEmpty), ("&" + key).getBytes(StandardCharsets.US_ASCII));
    }

    /** Public SDKs disagree whether empty values are signed; UnionPay normally sends none. */
    private static byte[] text(FormFields raw, boolean keepsEmpty) {
        return Forms.sortedPairs(
                        raw,
                        field -> !field.name().equals(SIGNATURE)
                                && (keepsEmpty || !field.value().isEmpty()))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean hasEmpty(FormFields raw) {
        return raw.fields().stream().anyMatch(field -> field.value().isEmpty());
    }

    private static byte[] content(byte[] body, FormFields fields) {
        String encoding = fields.text("encoding");
        boolean isUtf8 = encoding.isEmpty() || encoding.equalsIgnoreCase(StandardCharsets.UTF_8.name());
        return isUtf8 ? body : Forms.encode(fields.toMap());
    }
}
