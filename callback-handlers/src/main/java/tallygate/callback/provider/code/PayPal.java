package tallygate.callback.provider.code;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EndpointOptions.Environment;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Header;
import tallygate.signature.LetterCase;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.SignatureMaker;
import tallygate.signature.TrustedRoots;
import tallygate.signature.WireText;

/**
 * PayPal webhooks. An RSA signature covers transmission id, time, webhook id and the body's CRC-32
 * (developer.paypal.com/api/rest/webhooks/rest). Verification uses only certificates that are configured or were
 * downloaded earlier; it never fetches the URL in the header.
 *
 * @param trustError why a configured certificate was left out of {@code signers}
 */
record PayPal(String webhookId, List<Signer> signers, Optional<String> trustError, EndpointOptions options)
        implements Scheme {
    private static final PublicKeyAlgorithm ALGORITHM = PublicKeyAlgorithm.RSA_SHA256;
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Set<String> CERTIFICATE_HOSTS =
            Set.of("api.paypal.com", "api.sandbox.paypal.com", "api-m.paypal.com", "api-m.sandbox.paypal.com");

    /** What PayPal's event simulator signs with, instead of the webhook's id. */
    private static final String SIMULATOR_ID = "WEBHOOK_ID";

    static final ProviderDefinition DEFINITION = Definition.signed(
            "paypal",
            "PayPal webhooks",
            List.of(
                    CredentialKey.required("webhook-id", Kind.PLAIN, "the id of the webhook in PayPal's dashboard"),
                    CredentialKey.optional(
                            "certificate",
                            Kind.CERTIFICATE,
                            "the certificate behind PAYPAL-CERT-URL, with its intermediates; several are valid at"
                                    + " once"),
                    CredentialKey.optional(
                            "root-certificate", Kind.CERTIFICATE, "the CA that the certificate must chain to"),
                    KeyReader.TEST_KEY_SETTING),
            PayPal::bindKeys);

    /** A certificate that PayPal may sign with. */
    private record Signer(ProviderCertificate certificate, KnownKey key) {}

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<ProviderCertificate> all = reader.certificates("certificate");
        if (all.isEmpty() && !reader.downloadsCertificates()) {
            reader.problem(
                    "certificate",
                    "is missing: set the certificate behind PAYPAL-CERT-URL, or certificate-download: on");
        }
        List<ProviderCertificate> roots = reader.certificates("root-certificate");
        Optional<TrustedRoots> trusted =
                roots.isEmpty() ? Optional.empty() : reader.read("root-certificate", () -> TrustedRoots.of(roots));
        List<Signer> signers = new ArrayList<>();
        List<String> trustErrors = new ArrayList<>();
        for (ProviderCertificate certificate : leaves(all, roots)) {
            Optional<String> trustError = trusted.flatMap(t -> t.objection(certificate, all, Optional.empty()))
                    .or(() -> isPayPalSigner(certificate.commonName())
                            ? Optional.empty()
                            : Optional.of("'" + certificate.commonName() + "' is not PayPal's signing certificate"));
            if (trustError.isPresent()) {
                trustErrors.add(trustError.get());
            } else {
                reader.certifiedKey("certificate", certificate.serial(), certificate, ALGORITHM)
                        .ifPresent(key -> signers.add(new Signer(certificate, key)));
            }
        }
        if (reader.downloadsCertificates()) {
            trustErrors.add("PayPal's current certificate has not been downloaded yet; if that fails, the alert"
                    + " certificates-not-fetched gives the cause");
        }
        var scheme = new PayPal(
                reader.text("webhook-id"), signers, trustErrors.stream().findFirst(), options);
        Optional<CallbackMaker> maker = reader.testKey(
                        signers.stream().map(Signer::key).toList(), ALGORITHM)
                .map(key -> key.generator(scheme::generate)
                        .signingTime(options.tolerance().isPresent()));
        return () -> CodedProvider.of(scheme, RESPONSES, reader).generating(maker);
    }

    /** The configured certificates without roots and intermediates. */
    private static List<ProviderCertificate> leaves(List<ProviderCertificate> all, List<ProviderCertificate> roots) {
        return all.stream()
                .filter(certificate -> !roots.contains(certificate))
                .filter(certificate ->
                        all.size() == 1 || isPayPalSigner(certificate.commonName()) || all.indexOf(certificate) == 0)
                .toList();
    }

    private static boolean isPayPalSigner(String commonName) {
        return commonName.startsWith("messageverificationcerts") && commonName.endsWith(".paypal.com");
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        String sig = Require.header(request, "PAYPAL-TRANSMISSION-SIG", Reason.SIGNATURE_MISSING);
        String id = Require.header(request, "PAYPAL-TRANSMISSION-ID", Reason.SIGNATURE_MISSING);
        String time = Require.header(request, "PAYPAL-TRANSMISSION-TIME", Reason.SIGNATURE_MISSING);
        checkAlgorithm(Require.optionalHeader(request, "PAYPAL-AUTH-ALGO"));
        checkUrl(Require.optionalHeader(request, "PAYPAL-CERT-URL"));
        byte[] signature = Require.decoded(WireText.BASE64, sig, "the signature");
        List<KnownKey> valid = keysAt(at);
        Optional<KnownKey> real = KnownKey.matching(valid, signedText(id, time, webhookId, request.body()), signature);
        Optional<KnownKey> key =
                real.or(() -> KnownKey.matching(valid, signedText(id, time, SIMULATOR_ID, request.body()), signature));
        Require.signatureMatches(
                key.isPresent(),
                "no certificate signed this id, time, webhook-id and CRC-32 of " + request.body().length + " bytes");
        boolean isSimulated = real.isEmpty();
        Require.signatureMatches(
                !isSimulated || options.environment() == Environment.TEST,
                "simulator event signed for the webhook id WEBHOOK_ID; environment: test accepts and holds it");
        ReplayWindow.checkIfConfigured(
                options, Moments.iso(time), at, "the transmission time is not a valid timestamp");
        return new VerificationResult.Genuine(
                List.of(PayPalEvents.read(JsonReader.read(request.body()), request.body(), isSimulated, options)),
                "",
                key.orElseThrow().id(),
                RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return readProven(request);
    }

    @Override
    public List<PaymentEvent> readProven(RawRequest request) throws VerificationException, UnreadableException {
        return List.of(PayPalEvents.read(JsonReader.read(request.body()), request.body(), false, options));
    }

    private static void checkAlgorithm(Optional<String> algorithm) throws VerificationException {
        if (algorithm.isPresent() && !algorithm.get().equalsIgnoreCase("SHA256withRSA")) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED,
                    "the algorithm is '" + Require.sanitized(algorithm.get()) + "', SHA256withRSA is required");
        }
    }

    private static void checkUrl(Optional<String> url) throws VerificationException {
        if (url.isPresent() && !isPayPalUrl(url.get())) {
            throw new VerificationException(
                    Reason.CERTIFICATE_UNTRUSTED,
                    "the certificate URL '" + Require.sanitized(url.get()) + "' is not PayPal's");
        }
    }

    private static boolean isPayPalUrl(String url) {
        try {
            URI uri = URI.create(url);
            String host = uri.getHost();
            return "https".equalsIgnoreCase(uri.getScheme())
                    && host != null
                    && uri.getRawUserInfo() == null
                    && CERTIFICATE_HOSTS.contains(LetterCase.lower(host));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The keys whose certificates are valid at that instant. */
    private List<KnownKey> keysAt(Optional<Instant> at) throws VerificationException {
        List<KnownKey> valid = signers.stream()
                .filter(signer -> at.isEmpty() || signer.certificate().isValidAt(at.get()))
                .map(Signer::key)
                .toList();
        if (valid.isEmpty()) {
            throw new VerificationException(
                    Reason.CERTIFICATE_UNTRUSTED, trustError.orElse("no configured certificate is valid at this time"));
        }
        return valid;
    }

    static byte[] signedText(String id, String time, String webhookId, byte[] body) {
        CRC32 crc = new CRC32();
        crc.update(body);
        return (id + "|" + time + "|" + webhookId + "|" + crc.getValue()).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<Finding> explain(RawRequest request, Optional<Instant> at) {
        return Scheme.headerFindings(
                request, List.of("PAYPAL-TRANSMISSION-SIG", "PAYPAL-TRANSMISSION-ID", "PAYPAL-TRANSMISSION-TIME"));
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, SignatureMaker key) {
        String body = event.contentOr(PayPalEvents.sample(event, at));
        String id = TestRequests.nonce(event, "transmission", 32);
        byte[] signature = key.sign(signedText(id, at.toString(), webhookId, body.getBytes(StandardCharsets.UTF_8)));
        return TestRequests.json(
                url,
                List.of(
                        new Header("PAYPAL-TRANSMISSION-ID", id),
                        new Header("PAYPAL-TRANSMISSION-TIME", at.toString()),
                        new Header("PAYPAL-TRANSMISSION-SIG", WireText.BASE64.encode(signature)),
                        new Header("PAYPAL-AUTH-ALGO", "SHA256withRSA"),
                        new Header("PAYPAL-CERT-URL", "https://api.paypal.com/v1/notifications/certs/CERT-test")),
                body);
    }
}
