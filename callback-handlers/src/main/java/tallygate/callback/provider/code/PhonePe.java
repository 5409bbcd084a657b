package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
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
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * PhonePe, which has two schemes. Webhooks carry the digest of a user name and password, which authenticates the sender
 * but not the body. The older callbacks sign their base64 content with a numbered salt key.
 *
 * @param authorization the expected Authorization header of webhooks, under the password's id
 * @param salts by index
 * @param trustsBody whether webhooks are booked although their body is unsigned
 */
record PhonePe(Optional<Secret> authorization, Map<String, Secret> salts, boolean trustsBody, EndpointOptions options)
        implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final String SALTS = "salt-keys";
    private static final String TRUST = "trust-unsigned-fields";
    private static final String SEPARATOR = "###";

    static final ProviderDefinition DEFINITION = Definition.signed(
            "phonepe",
            "PhonePe",
            List.of(
                    CredentialKey.optional("username", Kind.PLAIN, "the user name set for the webhook"),
                    CredentialKey.optional("password", Kind.SECRET, "the password set for the webhook"),
                    CredentialKey.optional(
                            TRUST,
                            Kind.PLAIN,
                            "true books webhooks although the password does not cover their body; default false"),
                    CredentialKey.optional(SALTS, Kind.SECRETS_BY_ID, "salt keys by index, for the older callbacks")),
            PhonePe::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        String username = reader.text("username");
        Secret password = reader.secret("password");
        Map<String, Secret> salts = reader.secretsById(SALTS);
        if (username.isEmpty() != password.text().isEmpty()) {
            reader.problem(username.isEmpty() ? "username" : "password", "is missing: set both username and password");
        }
        if (password.text().isEmpty() && salts.isEmpty()) {
            reader.problem("username", "is missing: set username and password, or salt-keys");
        }
        Optional<Secret> authorization = password.text().isEmpty()
                ? Optional.empty()
                : Optional.of(new Secret(password.id(), HashAlgorithm.SHA256.hex(username + ":" + password.text())));
        var scheme = new PhonePe(authorization, salts, reader.text(TRUST).equals("true"), options);
        return () -> CodedProvider.of(scheme, RESPONSES, reader).generating(scheme.generator());
    }

    private CallbackMaker generator() {
        if (authorization.isPresent()) {
            // A changed body would be accepted, so there is no tampered variant.
            return CallbackGenerator.withSecret(authorization.get(), PhonePe::generateWithPassword)
                    .withBodyTampering(_ -> Optional.empty());
        }
        Secret salt = salts.values().iterator().next();
        return CallbackGenerator.withSecret(
                salt, (event, url, at, key) -> generateWithSalt(salt.id(), event, url, key));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        boolean isLegacyCallback = !request.headerValues("X-VERIFY").isEmpty();
        return isLegacyCallback || authorization.isEmpty() ? bySalt(request) : byPassword(request, authorization.get());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        String response = JsonReader.read(request.body()).scalarAt("/response");
        return response.isEmpty() ? readWebhook(request) : readCallback(response);
    }

    private VerificationResult byPassword(RawRequest request, Secret expected)
            throws VerificationException, UnreadableException {
        String received = Require.header(request, "Authorization", Reason.SIGNATURE_MISSING);
        Require.signatureMatches(
                MessageDigest.isEqual(expected.bytes(), received.getBytes(StandardCharsets.UTF_8)),
                "the Authorization header is not the digest of username and password");
        return new VerificationResult.Genuine(readWebhook(request), "", expected.id(), RESPONSES.success());
    }

    private List<PaymentEvent> readWebhook(RawRequest request) throws VerificationException, UnreadableException {
        JsonValue notification = JsonReader.read(request.body());
        if (notification.member("payload").members().isEmpty()) {
            throw new VerificationException(Reason.BODY_MALFORMED, "member payload is missing");
        }
        Require.identity("merchantId", options.merchantIds(), notification.scalarAt("/payload/merchantId"));
        return List.of(PhonePeEvents.webhook(notification, request.body(), trustsBody));
    }

    private VerificationResult bySalt(RawRequest request) throws VerificationException, UnreadableException {
        String header = Require.header(request, "X-VERIFY", Reason.SIGNATURE_MISSING);
        int separator = header.indexOf(SEPARATOR);
        if (separator < 0) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "X-VERIFY names no salt index");
        }
        String index = header.substring(separator + SEPARATOR.length());
        Secret salt = salts.get(index);
        if (salt == null) {
            throw new VerificationException(
                    Reason.KEY_UNKNOWN, "no salt key with index '" + Require.sanitized(index) + "' is configured");
        }
        byte[] received = Require.decoded(WireText.HEX, header.substring(0, separator), "X-VERIFY");
        String response = JsonReader.read(request.body()).scalarAt("/response");
        Require.signatureMatches(
                MessageDigest.isEqual(digest(response, salt), received),
                "salt key " + Require.sanitized(index) + " did not sign the response of " + response.length()
                        + " characters");
        return new VerificationResult.Genuine(readCallback(response), "", index, RESPONSES.success());
    }

    private List<PaymentEvent> readCallback(String response) throws VerificationException, UnreadableException {
        byte[] content = Require.base64(response, "the response");
        JsonValue notification = JsonReader.read(content);
        Require.identity("merchantId", options.merchantIds(), notification.scalarAt("/data/merchantId"));
        return List.of(PhonePeEvents.callback(notification, content));
    }

    private static byte[] digest(String response, Secret salt) {
        return HashAlgorithm.SHA256.of(response + salt.text());
    }

    private static RawRequest generateWithPassword(SampleEvent event, String url, Instant at, Secret authorization) {
        return TestRequests.json(
                url, List.of(new Header("Authorization", authorization.text())), PhonePeEvents.webhookSample(event));
    }

    private static RawRequest generateWithSalt(String index, SampleEvent event, String url, Secret salt) {
        String response =
                WireText.BASE64.encode(PhonePeEvents.callbackSample(event).getBytes(StandardCharsets.UTF_8));
        String signature = WireText.HEX.encode(digest(response, salt)) + SEPARATOR + index;
        return TestRequests.json(
                url, List.of(new Header("X-VERIFY", signature)), "{\"response\":\"" + response + "\"}");
    }
}
