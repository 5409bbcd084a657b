package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Hmac;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * 2Checkout (Verifone) instant payment notifications. An HMAC covers the form's values in their order, each prefixed
 * with its length. The response must be signed too.
 */
record TwoCheckout(List<Secret> secrets) implements Scheme {
    /** The receipt may stand anywhere in a page. */
    private static final Responses RESPONSES =
            Responses.statusOnly().accepting(body -> body.contains("<sig ") || body.contains("<EPAYMENT>"));

    static final ProviderDefinition DEFINITION = Definition.signed(
            "2checkout",
            "2Checkout (Verifone) IPN",
            List.of(CredentialKey.required("secrets", Kind.SECRETS, "the secret key of the account")),
            TwoCheckout::bindKeys);

    /** Signature variants, strongest first, with their names in the response. */
    private enum Variant {
        SHA3("SIGNATURE_SHA3_256", Hmac.Hash.SHA3_256, "sha3-256"),
        SHA2("SIGNATURE_SHA2_256", Hmac.Hash.SHA256, "sha256"),
        MD5("HASH", Hmac.Hash.MD5, "");

        private final String field;
        private final Hmac.Hash hash;
        private final String receiptName;

        Variant(String field, Hmac.Hash hash, String receiptName) {
            this.field = field;
            this.hash = hash;
            this.receiptName = receiptName;
        }

        static boolean isSignature(String field) {
            return Stream.of(values()).anyMatch(variant -> variant.field.equals(field));
        }
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<Secret> secrets = reader.secrets("secrets");
        return () -> CodedProvider.of(new TwoCheckout(secrets), RESPONSES, reader)
                .generating(CallbackGenerator.withSecret(secrets.getFirst(), TwoCheckout::generate));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields fields = FormFields.decode(request.body(), StandardCharsets.UTF_8);
        checkRepeated(fields);
        Variant variant = variant(fields);
        byte[] signature = Require.decoded(WireText.HEX, fields.text(variant.field), "field " + variant.field);
        byte[] plain = signedText(fields, false);
        // 2Checkout's PHP sample strips backslashes before it signs, so both texts are tried.
        byte[] stripped = signedText(fields, true);
        Secret secret = Require.signer(
                secrets,
                s -> matches(variant, s, signature, plain) || matches(variant, s, signature, stripped),
                "none of " + secrets.size() + " keys signed these " + plain.length + " bytes as " + variant.field);
        Forms.requireFields(fields, TwoCheckoutEvents.REQUIRED_FIELDS);
        return new VerificationResult.Genuine(
                List.of(TwoCheckoutEvents.read(fields, request.body())),
                "",
                secret.id(),
                receipt(variant, secret, fields, at));
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return List.of(
                TwoCheckoutEvents.read(FormFields.decode(request.body(), StandardCharsets.UTF_8), request.body()));
    }

    /** Array fields repeat a name that ends in brackets. Any other duplicate is rejected. */
    private static void checkRepeated(FormFields fields) throws VerificationException {
        Forms.requireUnique(new FormFields(fields.fields().stream()
                .filter(field -> !field.name().endsWith("]"))
                .toList()));
    }

    private static Variant variant(FormFields fields) throws VerificationException {
        for (Variant variant : Variant.values()) {
            if (!fields.text(variant.field).isEmpty()) {
                return variant;
            }
        }
        throw new VerificationException(Reason.SIGNATURE_MISSING, "the signature field is missing");
    }

    private static boolean matches(Variant variant, Secret secret, byte[] signature, byte[] text) {
        return variant.hash.keyed(secret.bytes()).matches(signature, text);
    }

    /** Concatenates the values in the order received, each prefixed with its length in bytes. */
    private static byte[] signedText(FormFields fields, boolean stripsSlashes) {
        StringBuilder text = new StringBuilder();
        for (FormFields.Field field : fields.fields()) {
            if (!Variant.isSignature(field.name())) {
                append(text, stripsSlashes ? unslashed(field.value()) : field.value());
            }
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void append(StringBuilder text, String value) {
        text.append(value.getBytes(StandardCharsets.UTF_8).length).append(value);
    }

    /** Like PHP's stripslashes(): removes each backslash and keeps the character after it. */
    private static String unslashed(String value) {
        return value.replaceAll("(?s)\\\\(.?)", "$1");
    }

    /**
     * The signed receipt: an HMAC over the first product's id and name, the notification's date and the receipt's date.
     */
    private static CallbackResponse receipt(Variant variant, Secret secret, FormFields fields, Optional<Instant> at) {
        String date =
                at.map(now -> Times.text(now, Times.DENSE, ZoneOffset.UTC)).orElse(fields.text("IPN_DATE"));
        StringBuilder text = new StringBuilder();
        append(text, first(fields, "IPN_PID[]"));
        append(text, first(fields, "IPN_PNAME[]"));
        append(text, fields.text("IPN_DATE"));
        append(text, date);
        byte[] hmac = variant.hash.keyed(secret.bytes()).of(text.toString().getBytes(StandardCharsets.UTF_8));
        String hex = WireText.HEX.encode(hmac);
        String body = variant == Variant.MD5
                ? "<EPAYMENT>" + date + "|" + hex + "</EPAYMENT>"
                : "<sig algo=\"" + variant.receiptName + "\" date=\"" + date + "\">" + hex + "</sig>";
        return CallbackResponse.of(200, "text/html", body);
    }

    private static String first(FormFields fields, String name) {
        return fields.fields().stream()
                .filter(field -> field.name().equals(name))
                .map(FormFields.Field::value)
                .findFirst()
                .orElse("");
    }

    private static RawRequest generate(SampleEvent event, String url, Instant at, Secret secret) {
        Map<String, String> values = TwoCheckoutEvents.sample(event, at);
        List<FormFields.Field> fields = new ArrayList<>();
        values.forEach((name, value) -> fields.add(new FormFields.Field(name, value)));
        byte[] text = signedText(new FormFields(fields), false);
        byte[] hmac = Variant.SHA3.hash.keyed(secret.bytes()).of(text);
        Map<String, String> signed = new LinkedHashMap<>(values);
        signed.put(Variant.SHA3.field, WireText.HEX.encode(hmac));
        return TestRequests.form(url, signed);
    }
}
