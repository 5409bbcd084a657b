package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.Decimals;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/** TrustPay. The signature is an HMAC-SHA256 over all scalar values of the JSON, sorted and joined with slashes. */
record TrustPay(List<HmacKey> keys) implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final int NUMBER_DECIMALS = 2;
    private static final int DIGITS_MAX = 64;

    static final ProviderDefinition DEFINITION = Definition.signed(
            "trustpay",
            "TrustPay",
            List.of(CredentialKey.required("secrets", Kind.SECRETS, "the secret key of the project")),
            TrustPay::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<Secret> secrets = reader.secrets("secrets");
        var scheme = new TrustPay(secrets.stream().map(HmacKey::sha256).toList());
        return () -> CodedProvider.of(scheme, RESPONSES, reader)
                .generating(CallbackGenerator.withSecret(secrets.getFirst(), TrustPay::generate));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        JsonValue notification = JsonReader.read(Require.signedBody(request));
        byte[] signature =
                Require.decoded(WireText.HEX, Require.signature(notification, "/Signature"), "member Signature");
        byte[] signed = signedText(notification);
        HmacKey key = Require.signer(
                keys,
                k -> k.hmac().matches(signature, signed),
                "none of " + keys.size() + " keys signed these " + signed.length + " bytes of values");
        checkComplete(notification);
        return new VerificationResult.Genuine(
                List.of(event(notification, request.body())), "", key.id(), RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return List.of(event(JsonReader.read(request.body()), request.body()));
    }

    /** Field names are not signed, so a renamed field must not pass as an absent one. */
    private static void checkComplete(JsonValue notification) throws VerificationException {
        for (String path : List.of("CreditDebitIndicator", "Status", "Amount/Currency")) {
            Require.present(notification, "/PaymentInformation/" + path);
        }
        if (!notification.scalarAt("/PaymentInformation/Status").equals("Rejected")) {
            Require.present(notification, "/PaymentInformation/References/PaymentId");
        }
        if (notification.scalarAt("/PaymentInformation/References/EndToEndId").isEmpty()) {
            Require.present(notification, "/PaymentInformation/References/MerchantReference");
        }
        if (amount(notification).isEmpty()) {
            throw new VerificationException(Reason.BODY_MALFORMED, "the notification has no amount");
        }
    }

    private static byte[] signedText(JsonValue notification) {
        List<String> values = new ArrayList<>();
        Map<String, String> numbers = new HashMap<>();
        notification.members().forEach((name, value) -> {
            if (!name.equals("Signature")) {
                collect(value, values, numbers);
            }
        });
        values.sort(String::compareTo);
        return String.join("/", values).getBytes(StandardCharsets.UTF_8);
    }

    /** @param numbers those converted so far; a body can hold very many only by repeating short ones */
    private static void collect(JsonValue value, List<String> values, Map<String, String> numbers) {
        switch (value) {
            case JsonValue.Fields fields ->
                fields.values().values().forEach(member -> collect(member, values, numbers));
            case JsonValue.Items items -> items.values().forEach(item -> collect(item, values, numbers));
            case JsonValue.Numeral number ->
                values.add(numbers.computeIfAbsent(number.literal(), TrustPay::twoDecimals));
            case JsonValue.Text text -> values.add(text.value());
            case JsonValue.Truth truth -> values.add(Boolean.toString(truth.value()));
            case JsonValue.Nothing _ -> {}
        }
    }

    /** Numbers are signed with two decimals, whatever the JSON writes. */
    private static String twoDecimals(String literal) {
        return Decimals.read(literal)
                .filter(number -> number.precision() <= DIGITS_MAX
                        && number.scale() >= -DIGITS_MAX
                        && number.scale() <= NUMBER_DECIMALS)
                .map(number -> number.setScale(NUMBER_DECIMALS).toPlainString())
                .orElse(literal);
    }

    static PaymentEvent event(JsonValue notification, byte[] body) {
        String payment = notification.scalarAt("/PaymentInformation/References/PaymentId");
        String status = notification.scalarAt("/PaymentInformation/Status");
        String direction = notification.scalarAt("/PaymentInformation/CreditDebitIndicator");
        boolean isDebit = direction.equals("DBIT");
        EventBuilder draft = new EventBuilder(EventIds.orDigest(
                        payment.isEmpty() ? "" : payment + ":" + status + (isDebit ? ":" + direction : ""), body))
                .type(status)
                .bizType(isDebit ? "refund" : "payment")
                .order(notification.scalarAt("/PaymentInformation/References/EndToEndId"))
                .transaction(payment)
                .status(status)
                .amount(amount(notification), AMOUNTS, notification.scalarAt("/PaymentInformation/Amount/Currency"))
                .digestField("information", notification.member("PaymentInformation"));
        // MerchantReference is the order, except in a refund, which can have a reference of its own.
        String reference = notification.scalarAt("/PaymentInformation/References/MerchantReference");
        boolean isChargeback = isDebit && status.equals("Chargebacked");
        if ((!isDebit || isChargeback) && !reference.isEmpty()) {
            draft.freezeDigest().order(reference);
        }
        if (isChargeback) {
            draft.bizType("dispute").effect(EffectKind.CHARGED_BACK, payment);
        } else if (status.equals("Paid") || (isDebit && status.equals("Refunded"))) {
            draft.effect(isDebit ? EffectKind.REFUNDED : EffectKind.PAID, payment);
        }
        return draft.movesNoMoneyIf(status.matches("Rejected|Authorized|Pending|Expired|Cancelled"))
                .build(body);
    }

    private static String amount(JsonValue notification) {
        return notification.member("PaymentInformation").firstScalar("/Amount/InstructedAmount", "/Amount/Amount");
    }

    private static RawRequest generate(SampleEvent event, String url, Instant at, Secret secret) {
        String currency = event.currencyOr("EUR");
        String information = TestRequests.fillJson(
                """
                {"CreditDebitIndicator":"CRDT","References":{"EndToEndId":%s,"PaymentId":%s},"Status":%s,\
                "Amount":{"InstructedAmount":%s,"Currency":%s}}\
                """,
                event.orderId(),
                event.transactionId(),
                event.typeOr("Paid"),
                AMOUNTS.text(event.amountMinor().orElse(0), currency),
                currency);
        byte[] hmac = HmacKey.sha256(secret).hmac().of(signedText(JsonReader.readOrNothing(information)));
        String signature = LetterCase.upper(WireText.HEX.encode(hmac));
        return TestRequests.json(
                url, List.of(), "{\"PaymentInformation\":" + information + ",\"Signature\":\"" + signature + "\"}");
    }
}
