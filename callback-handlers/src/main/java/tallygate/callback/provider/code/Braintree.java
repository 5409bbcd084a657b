package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlReader;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Hmac;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * Braintree. A form field holds XML in base64, signed with HMAC-SHA1. Braintree also tests the URL with a GET
 * challenge.
 *
 * @param publicKey the name of the merchant's API key; it is no cryptographic key
 */
record Braintree(String publicKey, List<HmacKey> keys) implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Pattern CHALLENGE = Pattern.compile("[a-f0-9]{20,32}");
    private static final Pattern PAYLOAD = Pattern.compile("[A-Za-z0-9+=/\n]+");
    private static final byte[] LINE_END = {'\n'};

    static final ProviderDefinition DEFINITION = Definition.signed(
            "braintree",
            "Braintree",
            List.of(
                    CredentialKey.required("public-key", Kind.PLAIN, "the API key's public key, which names the pair"),
                    CredentialKey.required("secrets", Kind.SECRETS, "the API key's private key")),
            Braintree::bindKeys);

    /** The HMAC key is the SHA-1 of the API key's private key. */
    private static HmacKey hmacKey(Secret secret) {
        return new HmacKey(secret.id(), Hmac.Hash.SHA1.keyed(HashAlgorithm.SHA1.of(secret.text())));
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<Secret> secrets = reader.secrets("secrets");
        var scheme = new Braintree(
                reader.text("public-key"),
                secrets.stream().map(Braintree::hmacKey).toList());
        return () -> CodedProvider.of(scheme, RESPONSES, reader)
                .generating(CallbackGenerator.withSecret(secrets.getFirst(), scheme::generate));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        if (request.method().equals("GET")) {
            return challenge(FormFields.decode(request.query(), StandardCharsets.UTF_8));
        }
        FormFields fields = Forms.parseUnique(request);
        List<byte[]> candidates = candidates(Forms.signature(fields, "bt_signature"));
        String payload = fields.text("bt_payload");
        if (!PAYLOAD.matcher(payload).matches()) {
            throw new VerificationException(Reason.BODY_MALFORMED, "bt_payload is missing or is not base64");
        }
        HmacKey key = Require.signer(
                keys,
                k -> matches(k, payload.getBytes(StandardCharsets.US_ASCII), candidates),
                "none of " + keys.size() + " private keys signed bt_payload of " + payload.length() + " characters");
        return new VerificationResult.Genuine(read(payload), "", key.id(), RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return read(Forms.parseUnique(request).text("bt_payload"));
    }

    private static List<PaymentEvent> read(String payload) throws VerificationException, UnreadableException {
        byte[] content = Require.base64(payload.replace("\n", ""), "bt_payload");
        return List.of(BraintreeEvents.read(XmlReader.read(content), content));
    }

    /** The endpoint proves that it holds the keys; the response is {@code public key|HMAC of the challenge}. */
    private VerificationResult challenge(FormFields query) throws VerificationException {
        String challenge = query.text("bt_challenge");
        if (!CHALLENGE.matcher(challenge).matches()) {
            throw new VerificationException(
                    Reason.SIGNATURE_MISSING, "a GET without a bt_challenge of 20 to 32 digits");
        }
        byte[] hmac = keys.getFirst().hmac().of(challenge.getBytes(StandardCharsets.US_ASCII));
        return new VerificationResult.Handshake(
                CallbackResponse.of(200, "text/plain", publicKey + "|" + WireText.HEX.encode(hmac)));
    }

    /** The signatures labelled with our public key. The others belong to the merchant's other API keys. */
    private List<byte[]> candidates(String header) throws VerificationException {
        List<byte[]> found = new ArrayList<>();
        boolean isOurs = false;
        for (String pair : header.split("&")) {
            int bar = pair.indexOf('|');
            if (bar > 0 && pair.substring(0, bar).equals(publicKey)) {
                isOurs = true;
                WireText.HEX.decode(pair.substring(bar + 1)).ifPresent(found::add);
            }
        }
        if (!isOurs) {
            throw new VerificationException(
                    Reason.KEY_UNKNOWN, "bt_signature has no entry for the configured public-key");
        }
        if (found.isEmpty()) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "the signature is not hexadecimal");
        }
        return found;
    }

    /** Some web frameworks strip the trailing newline that was signed; the official SDKs try both. */
    private static boolean matches(HmacKey key, byte[] payload, List<byte[]> candidates) {
        return key.hmac().matchesAny(candidates, payload) || key.hmac().matchesAny(candidates, payload, LINE_END);
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Secret secret) {
        byte[] xml = event.contentOr(BraintreeEvents.sample(event, at)).getBytes(StandardCharsets.UTF_8);
        String payload = WireText.BASE64.encode(xml) + "\n";
        String signature = WireText.HEX.encode(hmacKey(secret).hmac().of(payload.getBytes(StandardCharsets.US_ASCII)));
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("bt_signature", publicKey + "|" + signature);
        fields.put("bt_payload", payload);
        return TestRequests.form(url, fields);
    }
}
