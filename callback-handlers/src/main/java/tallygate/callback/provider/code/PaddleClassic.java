package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.SignatureMaker;
import tallygate.signature.WireText;

/** Paddle Classic alerts: RSA with SHA-1 over the sorted fields in the format of PHP's serialize(). */
record PaddleClassic(List<KnownKey> keys) implements Scheme {
    private static final PublicKeyAlgorithm ALGORITHM = PublicKeyAlgorithm.RSA_SHA1;
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final String SIGNATURE = "p_signature";
    private static final Set<String> PAID = Set.of("payment_succeeded", "subscription_payment_succeeded");

    /** A longer passthrough is merchant data, not an order number. */
    private static final int ORDER_CHARACTERS_MAX = 128;

    static final ProviderDefinition DEFINITION = Definition.signed(
            "paddle-classic",
            "Paddle Classic alerts",
            List.of(
                    CredentialKey.required("public-key", Kind.PUBLIC_KEY, "the public key of Paddle's dashboard"),
                    KeyReader.TEST_KEY_SETTING),
            PaddleClassic::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<KnownKey> keys = reader.publicKeys("public-key", ALGORITHM);
        Optional<CallbackMaker> maker = reader.testKey(keys, ALGORITHM)
                .map(key -> key.generator(PaddleClassic::generate)
                        .withBodyTampering(form -> TestRequests.withAlteredField("passthrough", form)));
        return () ->
                CodedProvider.of(new PaddleClassic(keys), RESPONSES, reader).generating(maker);
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields fields = Forms.parseUnique(request);
        byte[] signature = Require.decoded(WireText.BASE64, Forms.signature(fields, SIGNATURE), "field " + SIGNATURE);
        byte[] signed = serialized(fields.toMap());
        KnownKey key = Require.signer(
                keys,
                candidate -> candidate.verifies(signed, signature),
                "no key signed these " + fields.fields().size() + " fields");
        return new VerificationResult.Genuine(
                List.of(event(fields, request.body())), "", key.id(), RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return List.of(event(Forms.parseUnique(request), request.body()));
    }

    /** PHP's serialize() of an array of texts, sorted by name; lengths count bytes. */
    private static byte[] serialized(Map<String, String> all) {
        Map<String, String> fields = new TreeMap<>(all);
        fields.remove(SIGNATURE);
        StringBuilder out = new StringBuilder("a:").append(fields.size()).append(":{");
        fields.forEach((name, value) -> {
            text(out, name);
            text(out, value);
        });
        return out.append('}').toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void text(StringBuilder out, String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        out.append("s:").append(bytes).append(":\"").append(text).append("\";");
    }

    static PaymentEvent event(FormFields fields, byte[] body) {
        String type = fields.text("alert_name");
        String order = fields.text("order_id");
        String passthrough = fields.text("passthrough");
        boolean isRefund = type.endsWith("_refunded");
        EventBuilder draft = new EventBuilder(EventIds.orDigest(fields.text("alert_id"), body))
                .customer(fields.text("user_id"), fields.text("email"))
                .type(type)
                .bizType(isRefund ? "refund" : type.contains("payment") ? "payment" : "notice")
                .order(passthrough.length() <= ORDER_CHARACTERS_MAX ? passthrough : "")
                .transaction(order.isEmpty() ? fields.text("subscription_id") : order)
                .status(fields.text("status"))
                .amount(
                        isRefund ? fields.text("gross_refund") : fields.text("sale_gross"),
                        AMOUNTS,
                        fields.text("currency"))
                .occurredAt(Times.local(fields.text("event_time"), Times.DASHED, ZoneOffset.UTC));
        fields.fields().stream()
                .filter(field ->
                        !field.name().equals(SIGNATURE) && !field.name().equals("event_time"))
                .forEach(field -> draft.digestField(field.name(), field.value()));
        return draft.payment(order)
                .effectIf(isRefund, EffectKind.REFUNDED, fields.text("alert_id"))
                .effectIf(PAID.contains(type), EffectKind.PAID, order)
                .movesNoMoneyIf(
                        type.matches(
                                "subscription_(created|updated|cancelled|payment_failed)|(transfer|high_risk_transaction)_.*|.*audience_member|locker_processed|invoice_(sent|overdue)"))
                .build(body);
    }

    private static RawRequest generate(SampleEvent event, String url, Instant at, SignatureMaker key) {
        String currency = event.currencyOr("USD");
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("alert_id", event.eventId());
        fields.put("alert_name", event.typeOr("payment_succeeded"));
        fields.put("order_id", event.transactionId());
        fields.put("passthrough", event.orderId());
        fields.put("sale_gross", AMOUNTS.text(event.amountMinor().orElse(0), currency));
        fields.put("currency", currency);
        fields.put("customer_name", "Zoë");
        fields.put("event_time", Times.text(at, Times.DASHED, ZoneOffset.UTC));
        fields.put(SIGNATURE, WireText.BASE64.encode(key.sign(serialized(fields))));
        return TestRequests.form(url, fields);
    }
}
