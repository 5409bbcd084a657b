package tallygate.callback.provider.code;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Header;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.SignatureMaker;
import tallygate.signature.WireText;

/**
 * Antom, Alipay+ and Alipay Global. A header holds an RSA signature over method, path, client id, time and body
 * (docs.antom.com).
 *
 * @param keys by key version
 * @param booksCaptures whether a successful payment result is only an authorisation
 */
record Antom(String clientId, Map<String, KnownKey> keys, boolean booksCaptures, EndpointOptions options)
        implements Scheme {
    private static final PublicKeyAlgorithm ALGORITHM = PublicKeyAlgorithm.RSA_SHA256;
    private static final String SIGNATURE = "signature=";
    private static final Responses RESPONSES = Responses.of(
                    "application/json", response("SUCCESS", "S"), response("FAIL", "F"))
            .accepting(body -> Responses.json(body, "/result/resultStatus").equals("S"));

    static final ProviderDefinition DEFINITION = Definition.signed(
            "antom",
            "Antom / Alipay+ / Alipay Global",
            List.of(
                    CredentialKey.required("client-id", Kind.PLAIN, "the client id that Antom gave the merchant"),
                    CredentialKey.required(
                            "public-keys", Kind.PUBLIC_KEYS_BY_ID, "Antom's public keys by key version (1, 2, …)"),
                    CredentialKey.optional(
                            "book-captures",
                            Kind.PLAIN,
                            "true for manual capture: books captures instead of the payment result; default false"),
                    KeyReader.TEST_KEY_SETTING),
            Antom::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        Map<String, KnownKey> keys = reader.publicKeysById("public-keys", ALGORITHM);
        boolean booksCaptures =
                reader.oneOf("book-captures", List.of("false", "true")).equals("true");
        var scheme = new Antom(reader.text("client-id"), keys, booksCaptures, options);
        Optional<CallbackMaker> maker = reader.testKey(keys.values(), ALGORITHM)
                .map(key -> key.generator((event, url, at, signer) -> scheme.generate(event, url, at, key.id(), signer))
                        .signingTime(options.tolerance().isPresent()));
        return () -> CodedProvider.of(scheme, RESPONSES, reader).generating(maker);
    }

    private static String response(String code, String status) {
        return "{\"result\":{\"resultCode\":\"" + code + "\",\"resultStatus\":\"" + status + "\",\"resultMessage\":\""
                + (status.equals("S") ? "success" : "fail") + "\"}}";
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        String header = Require.header(request, "signature", Reason.SIGNATURE_MISSING);
        String client = Require.header(request, "client-id", Reason.SIGNATURE_MISSING);
        String time = Require.header(request, "request-time", Reason.TIMESTAMP_MISSING);
        byte[] signature = signature(header);
        byte[] signed = signedText(request.method() + " " + target(request), client, time, request.body());
        KnownKey key = Require.signer(
                candidates(header),
                candidate -> candidate.verifies(signed, signature),
                "no key signed these " + signed.length + " bytes: method, path, client id, time, body");
        Require.identity("client-id", Optional.of(clientId), client);
        ReplayWindow.checkIfConfigured(
                options,
                Moments.iso(time).or(() -> Moments.epochMillis(time)),
                at,
                "request-time is not a valid timestamp");
        JsonValue notification = JsonReader.read(request.body());
        return new VerificationResult.Genuine(
                List.of(AntomEvents.read(notification, request.body(), booksCaptures)),
                "",
                key.id(),
                RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        Require.identity(
                "client-id", Optional.of(clientId), Require.header(request, "client-id", Reason.SIGNATURE_MISSING));
        return List.of(AntomEvents.read(JsonReader.read(request.body()), request.body(), booksCaptures));
    }

    /** The registered path if a proxy rewrites it, otherwise the request's. */
    private String target(RawRequest request) {
        return options.publicUrl()
                .map(url -> TestRequests.post(url, List.of(), new byte[0]).target())
                .orElse(request.target());
    }

    private List<KnownKey> candidates(String header) throws VerificationException {
        String algorithm = part(header, "algorithm=");
        if (!algorithm.equals("RSA256")) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED,
                    "algorithm is '" + Require.sanitized(algorithm) + "', RSA256 is required");
        }
        String version = part(header, "keyVersion=");
        if (version.isEmpty()) {
            return List.copyOf(keys.values());
        }
        KnownKey key = keys.get(version);
        if (key == null) {
            throw new VerificationException(
                    Reason.KEY_UNKNOWN, "no key of version '" + Require.sanitized(version) + "' is configured");
        }
        return List.of(key);
    }

    private static String part(String header, String name) {
        for (String part : header.split(",")) {
            if (part.strip().startsWith(name)) {
                return part.strip().substring(name.length());
            }
        }
        return "";
    }

    /** Percent-encoded base64, in which a plus is not a space. */
    private static byte[] signature(String header) throws VerificationException {
        int from = header.indexOf(SIGNATURE);
        if (from < 0) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "the header has no 'signature='");
        }
        String encoded = header.substring(from + SIGNATURE.length()).strip();
        try {
            String text = URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8);
            return Require.decoded(WireText.BASE64, text, "the signature");
        } catch (IllegalArgumentException e) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "the signature is not percent-encoded");
        }
    }

    private static byte[] signedText(String line, String client, String time, byte[] body) {
        byte[] head = (line + "\n" + client + "." + time + ".").getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(head.length + body.length)
                .put(head)
                .put(body)
                .array();
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, String keyVersion, SignatureMaker key) {
        String body = event.contentOr(AntomEvents.sample(event, at));
        RawRequest unsigned = TestRequests.json(url, List.of(), body);
        String time = at.toString();
        byte[] signature = key.sign(signedText("POST " + target(unsigned), clientId, time, unsigned.body()));
        String encoded = URLEncoder.encode(WireText.BASE64.encode(signature), StandardCharsets.UTF_8);
        return TestRequests.json(
                url,
                List.of(
                        new Header("client-id", clientId),
                        new Header("request-time", time),
                        new Header("signature", "algorithm=RSA256,keyVersion=" + keyVersion + ",signature=" + encoded)),
                body);
    }
}
