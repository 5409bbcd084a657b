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
import tallygate.callback.provider.Judgement;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * PhonePe: today's webhooks carry the digest of a user name and password, which says nothing about the body; the older
 * callbacks sign a base64 text with a numbered salt key.
 */
final class PhonePe implements Scheme {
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

    private final Optional<String> authorization;
    private final String passwordId;
    private final Map<String, String> salts;
    private final EndpointOptions options;
    private final boolean trustsBody;

    private PhonePe(
            Optional<String> authorization,
            String passwordId,
            Map<String, String> salts,
            EndpointOptions options,
            boolean trustsBody) {
        this.trustsBody = trustsBody;
        this.authorization = authorization;
        this.passwordId = passwordId;
        this.salts = Map.copyOf(salts);
        this.options = options;
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        String username = reader.text("username");
        String password = reader.secret("password");
        Map<String, String> salts = reader.secretsById(SALTS);
        if (username.isEmpty() != password.isEmpty()) {
            reader.problem(username.isEmpty() ? "username" : "password", "is missing: set both username and password");
        }
        if (password.isEmpty() && salts.isEmpty()) {
            reader.problem("username", "is missing: set username and password, or salt-keys");
        }
        return () -> {
            Optional<String> authorization = password.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            HashAlgorithm.SHA256.hex((username + ":" + password).getBytes(StandardCharsets.UTF_8)));
            return CodedProvider.of(
                    new PhonePe(
                            authorization,
                            KeyReader.secretId(password),
                            salts,
                            options,
                            reader.text(TRUST).equals("true")),
                    RESPONSES,
                    reader,
                    Optional.of(maker(authorization, salts)));
        };
    }

    private static CallbackMaker maker(Optional<String> authorization, Map<String, String> salts) {
        if (authorization.isPresent()) {
            return new CallbackGenerator<>(
                            authorization.get(),
                            () -> Forger.secret(authorization.get()),
                            false,
                            PhonePe::generateWithPassword)
                    .withBodyTampering(_ -> Optional.empty());
        }
        Map.Entry<String, String> salt = salts.entrySet().iterator().next();
        return new CallbackGenerator<>(
                salt.getValue(),
                () -> Forger.secret(salt.getValue()),
                false,
                (event, url, at, key) -> generateWithSalt(salt.getKey(), event, url, key));
    }

    @Override
    public Judgement verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        boolean isLegacyCallback = !request.headerValues("X-VERIFY").isEmpty();
        return isLegacyCallback || authorization.isEmpty() ? bySalt(request) : byPassword(request, authorization.get());
    }

    private Judgement byPassword(RawRequest request, String expected)
            throws VerificationException, UnreadableException {
        String received = Require.header(request, "Authorization", Reason.SIGNATURE_MISSING);
        Require.signatureMatches(
                MessageDigest.isEqual(
                        expected.getBytes(StandardCharsets.UTF_8), received.getBytes(StandardCharsets.UTF_8)),
                "the Authorization header is not the digest of username and password");
        JsonValue notification = JsonReader.read(request.body());
        if (JsonFields.member(notification, "payload").members().isEmpty()) {
            throw new VerificationException(Reason.BODY_MALFORMED, "member payload is missing");
        }
        Require.identity("merchantId", options.merchantId(), notification.scalarAt("/payload/merchantId"));
        PaymentEvent event = PhonePeEvents.webhook(notification, request.body(), trustsBody);
        return new Judgement.Genuine(List.of(event), "", passwordId, RESPONSES.success());
    }

    private Judgement bySalt(RawRequest request) throws VerificationException, UnreadableException {
        String header = Require.header(request, "X-VERIFY", Reason.SIGNATURE_MISSING);
        int separator = header.indexOf(SEPARATOR);
        if (separator < 0) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "X-VERIFY names no salt index");
        }
        String index = header.substring(separator + SEPARATOR.length());
        String salt = salts.get(index);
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
        byte[] content = WireText.BASE64
                .decode(response)
                .orElseThrow(() -> new VerificationException(Reason.BODY_MALFORMED, "the response is not base64"));
        JsonValue notification = JsonReader.read(content);
        Require.identity("merchantId", options.merchantId(), notification.scalarAt("/data/merchantId"));
        return new Judgement.Genuine(
                List.of(PhonePeEvents.callback(notification, content)), "", index, RESPONSES.success());
    }

    private static byte[] digest(String response, String salt) {
        return HashAlgorithm.SHA256.of((response + salt).getBytes(StandardCharsets.UTF_8));
    }

    private static RawRequest generateWithPassword(SampleEvent event, String url, Instant at, String authorization) {
        return TestRequests.json(
                url, List.of(new Header("Authorization", authorization)), PhonePeEvents.webhookSample(event));
    }

    private static RawRequest generateWithSalt(String index, SampleEvent event, String url, String salt) {
        String response =
                WireText.BASE64.encode(PhonePeEvents.callbackSample(event).getBytes(StandardCharsets.UTF_8));
        String signature = WireText.HEX.encode(digest(response, salt)) + SEPARATOR + index;
        return TestRequests.json(
                url, List.of(new Header("X-VERIFY", signature)), "{\"response\":\"" + response + "\"}");
    }
}
