package tallygate.callback.provider.code;

import java.nio.charset.Charset;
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
import tallygate.callback.provider.Judgement;
import tallygate.callback.provider.ProviderDefinition;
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
 */
final class UnionPay implements Scheme {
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
                    CredentialKey.optional(KeyReader.TEST_PRIVATE_KEY, Kind.TEST_PRIVATE_KEY, "signs test callbacks"),
                    CredentialKey.optional(
                            TEST_CERTIFICATE, Kind.CERTIFICATE, "the certificate of the test private key")),
            UnionPay::bindKeys);

    private final Optional<UnionPayTrust> trust;
    private final String secureKey;
    private final EndpointOptions options;

    private UnionPay(Optional<UnionPayTrust> trust, String secureKey, EndpointOptions options) {
        this.trust = trust;
        this.secureKey = secureKey;
        this.options = options;
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<ProviderCertificate> roots = reader.certificates(ROOT);
        List<ProviderCertificate> middle = reader.certificates(INTERMEDIATE);
        String secureKey = reader.secret(SECURE_KEY);
        String owner = reader.text("expected-sign-cert-cn-org");
        Optional<TrustedRoots> trusted =
                roots.isEmpty() ? Optional.empty() : reader.read(ROOT, () -> TrustedRoots.of(roots));
        roots.forEach(root -> reader.hold(ROOT, root));
        middle.forEach(certificate -> reader.hold(INTERMEDIATE, certificate));
        String rootId =
                roots.stream().map(ProviderCertificate::serial).findFirst().orElse("");
        boolean takesCertificates = !roots.isEmpty() || secureKey.isEmpty();
        if (roots.isEmpty() && takesCertificates && options.environment() == Environment.LIVE) {
            reader.problem(ROOT, "is missing: without it anyone could sign with a self-signed certificate");
        }
        Optional<CallbackMaker> maker = maker(reader, secureKey, options);
        return () -> {
            Optional<UnionPayTrust> trust = takesCertificates
                    ? Optional.of(new UnionPayTrust(trusted, rootId, middle, owner.isEmpty() ? OWNER : owner))
                    : Optional.empty();
            return CodedProvider.of(new UnionPay(trust, secureKey, options), RESPONSES, reader, maker)
                    .slow();
        };
    }

    private static Optional<CallbackMaker> maker(KeyReader reader, String secureKey, EndpointOptions options) {
        List<ProviderCertificate> certificate = reader.certificates(TEST_CERTIFICATE);
        if (certificate.isEmpty()) {
            return secureKey.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new CallbackGenerator<>(
                            secureKey,
                            () -> Forger.secret(secureKey),
                            false,
                            new UnionPayGenerator(options)::withSecureKey));
        }
        PublicKeyAlgorithm algorithm = PublicKeyAlgorithm.RSA_SHA256;
        Optional<KnownKey> known = reader.read(
                TEST_CERTIFICATE,
                () -> KnownKey.of("test", certificate.getFirst().key(algorithm.family()), algorithm));
        return known.flatMap(key -> reader.testKey(List.of(key), algorithm))
                .map(key -> new CallbackGenerator<>(
                                key.maker(),
                                () -> Forger.of(algorithm),
                                false,
                                new UnionPayGenerator(options).withCertificate(certificate.getFirst()))
                        .withBodyTampering(request -> TestRequests.withLonger("orderId", request)));
    }

    @Override
    public Judgement verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields bytes = Forms.bytes(request);
        String signature = Forms.signature(bytes, SIGNATURE);
        String method = bytes.text("signMethod");
        UnionPayTrust.Signer signer = switch (method) {
            case "01" -> byCertificate(bytes, signature, at);
            case "11" -> byKey(bytes, signature, HashAlgorithm.SHA256);
            case "12" -> byKey(bytes, signature, HashAlgorithm.SM3);
            default ->
                throw new VerificationException(
                        Reason.ALGORITHM_NOT_ALLOWED, "signMethod is '" + Require.sanitized(method) + "'");
        };
        FormFields fields = FormFields.decodeBy(request.body(), "encoding", StandardCharsets.UTF_8);
        Require.identity("merId", options.merchantId(), fields.text("merId"));
        PaymentEvent event = UnionPayEvents.read(fields, content(request.body(), fields), signer.hold());
        return new Judgement.Genuine(List.of(event), "", signer.id(), RESPONSES.success());
    }

    private UnionPayTrust.Signer byCertificate(FormFields bytes, String signature, Optional<Instant> at)
            throws VerificationException {
        UnionPayTrust trusted = trust.orElseThrow(() -> new VerificationException(
                Reason.ALGORITHM_NOT_ALLOWED, "signMethod is 01, this endpoint accepts secure-key signatures only"));
        if (bytes.text("version").startsWith("5.0")) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED, "version 5.0 signs with SHA-1: 5.1.0 is required");
        }
        UnionPayTrust.Signer signer = trusted.signer(bytes.text("signPubKeyCert"), at);
        byte[] received = Require.decoded(WireText.BASE64, signature, "field signature");
        boolean matches = signer.key().verifier().verify(message(bytes, false), received)
                || (hasEmpty(bytes) && signer.key().verifier().verify(message(bytes, true), received));
        Require.signatureMatches(matches, "the certificate's key did not sign these fields");
        return signer;
    }

    private UnionPayTrust.Signer byKey(FormFields bytes, String signature, HashAlgorithm hash)
            throws VerificationException {
        if (secureKey.isEmpty()) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED, "signMethod is 11 or 12, and no secure-key is configured");
        }
        byte[] received = Require.decoded(WireText.HEX, signature, "field signature");
        boolean matches = MessageDigest.isEqual(keyed(bytes, false, hash, secureKey), received)
                || (hasEmpty(bytes) && MessageDigest.isEqual(keyed(bytes, true, hash, secureKey), received));
        Require.signatureMatches(matches, "the secure-key did not sign these fields");
        return UnionPayTrust.Signer.secret(KeyReader.secretId(secureKey));
    }

    /** The message of the RSA signature is the hexadecimal digest of the fields, as text. */
    static byte[] message(FormFields bytes, boolean keepsEmpty) {
        return HashAlgorithm.SHA256.hex(text(bytes, keepsEmpty)).getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] keyed(FormFields bytes, boolean keepsEmpty, HashAlgorithm hash, String secureKey) {
        String key = hash.hex(secureKey.getBytes(StandardCharsets.UTF_8));
        return hash.of(text(bytes, keepsEmpty), ("&" + key).getBytes(StandardCharsets.US_ASCII));
    }

    /** Public SDKs disagree whether empty values are signed; UnionPay normally sends none. */
    private static byte[] text(FormFields bytes, boolean keepsEmpty) {
        return Forms.sortedPairs(
                        bytes,
                        field -> !field.name().equals(SIGNATURE)
                                && (keepsEmpty || !field.value().isEmpty()))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean hasEmpty(FormFields bytes) {
        return bytes.fields().stream().anyMatch(field -> field.value().isEmpty());
    }

    private static byte[] content(byte[] body, FormFields fields) {
        String encoding = fields.text("encoding");
        boolean isUtf8 = encoding.isEmpty() || encoding.equalsIgnoreCase(StandardCharsets.UTF_8.name());
        Charset utf8 = StandardCharsets.UTF_8;
        return isUtf8
                ? body
                : TestRequests.formText(TestRequests.ordered(fields), utf8).getBytes(utf8);
    }
}
