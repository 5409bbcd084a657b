package tallygate.callback.provider.code;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Hmac;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/** TrustPay: all scalar values of the JSON, sorted, joined with slashes, under HMAC-SHA256. */
final class TrustPay implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final int NUMBER_DECIMALS = 2;

    static final ProviderDefinition DEFINITION = Definition.signed(
            "trustpay",
            "TrustPay",
            List.of(CredentialKey.required("secrets", Kind.SECRETS, "the secret key of the project")),
            TrustPay::bindKeys);

    private record Key(String id, Hmac hmac) {
        static Key of(String secret) {
            return new Key(KeyReader.secretId(secret), Hmac.Hash.SHA256.keyed(secret.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private final List<Key> keys;

    private TrustPay(List<Key> keys) {
        this.keys = List.copyOf(keys);
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<String> secrets = reader.secrets("secrets");
        return () -> {
            List<Key> keys = secrets.stream().map(Key::of).toList();
            CallbackMaker maker = new CallbackGenerator<>(
                    keys.getFirst(), () -> Key.of(Forger.secret(secrets.getFirst())), false, TrustPay::generate);
            return CodedProvider.of(new TrustPay(keys), RESPONSES, reader, Optional.of(maker));
        };
    }

    @Override
    public Judgement verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        JsonValue notification = JsonReader.read(Require.signedBody(request));
        byte[] signature =
                Require.decoded(WireText.HEX, Require.signature(notification, "/Signature"), "member Signature");
        byte[] signed = signedText(notification);
        Key key = keys.stream()
                .filter(k -> k.hmac().matches(signature, signed))
                .findFirst()
                .orElseThrow(() -> new VerificationException(
                        Reason.SIGNATURE_MISMATCH,
                        "none of " + keys.size() + " keys signed these " + signed.length + " bytes of values"));
        checkComplete(notification);
        return new Judgement.Genuine(List.of(event(notification, request.body())), "", key.id(), RESPONSES.success());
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
        if (first(notification, "InstructedAmount", "Amount").isEmpty()) {
            throw new VerificationException(Reason.BODY_MALFORMED, "the notification has no amount");
        }
    }

    private static byte[] signedText(JsonValue notification) {
        List<String> values = new ArrayList<>();
        notification.members().forEach((name, value) -> {
            if (!name.equals("Signature")) {
                collect(value, values);
            }
        });
        values.sort(String::compareTo);
        return String.join("/", values).getBytes(StandardCharsets.UTF_8);
    }

    private static void collect(JsonValue value, List<String> values) {
        switch (value) {
            case JsonValue.Fields fields -> fields.values().values().forEach(member -> collect(member, values));
            case JsonValue.Items items -> items.values().forEach(item -> collect(item, values));
            case JsonValue.Numeral number -> values.add(twoDecimals(number.literal()));
            case JsonValue.Text text -> values.add(text.value());
            case JsonValue.Truth truth -> values.add(Boolean.toString(truth.value()));
            case JsonValue.Nothing _ -> {}
        }
    }

    /** Numbers are signed with two decimals, whatever the JSON writes. */
    private static String twoDecimals(String literal) {
        BigDecimal number = new BigDecimal(literal);
        boolean isWithinLimits = Math.abs((long) number.scale()) <= 64 && number.precision() <= 64;
        return isWithinLimits && number.scale() <= NUMBER_DECIMALS
                ? number.setScale(NUMBER_DECIMALS).toPlainString()
                : literal;
    }

    static PaymentEvent event(JsonValue notification, byte[] body) {
        String payment = notification.scalarAt("/PaymentInformation/References/PaymentId");
        String status = notification.scalarAt("/PaymentInformation/Status");
        String direction = notification.scalarAt("/PaymentInformation/CreditDebitIndicator");
        boolean isDebit = direction.equals("DBIT");
        EventDraft draft = new EventDraft(EventIds.orDigest(
                        payment.isEmpty() ? "" : payment + ":" + status + (isDebit ? ":" + direction : ""), body))
                .type(status)
                .bizType(isDebit ? "refund" : "payment")
                .order(notification.scalarAt("/PaymentInformation/References/EndToEndId"))
                .transaction(payment)
                .status(status)
                .amount(
                        first(notification, "InstructedAmount", "Amount"),
                        AMOUNTS,
                        notification.scalarAt("/PaymentInformation/Amount/Currency"))
                .counting("information", JsonFields.member(notification, "PaymentInformation"));
        // A refund can have a merchant reference of its own.
        String reference = notification.scalarAt("/PaymentInformation/References/MerchantReference");
        boolean isChargeback = isDebit && status.equals("Chargebacked");
        if ((!isDebit || isChargeback) && !reference.isEmpty()) {
            draft.fixDigest().order(reference);
        }
        if (isChargeback) {
            draft.bizType("dispute").effect("charged-back", payment);
        } else if (status.equals("Paid") || (isDebit && status.equals("Refunded"))) {
            draft.effect(isDebit ? "refunded" : "paid", payment);
        }
        return draft.build(body);
    }

    private static String first(JsonValue notification, String... names) {
        for (String name : names) {
            String found = notification.scalarAt("/PaymentInformation/Amount/" + name);
            if (!found.isEmpty()) {
                return found;
            }
        }
        return "";
    }

    private static RawRequest generate(SampleEvent event, String url, Instant at, Key key) {
        String currency = event.currency().isEmpty() ? "EUR" : event.currency();
        String information =
                "{\"PaymentInformation\":{\"CreditDebitIndicator\":\"CRDT\",\"References\":{\"EndToEndId\":"
                        + TestRequests.quoted(event.orderId()) + ",\"PaymentId\":"
                        + TestRequests.quoted(event.transactionId())
                        + "},\"Status\":" + TestRequests.quoted(event.type().isEmpty() ? "Paid" : event.type())
                        + ",\"Amount\":{\"InstructedAmount\":\""
                        + AMOUNTS.text(event.amountMinor().orElse(0), currency)
                        + "\",\"Currency\":" + TestRequests.quoted(currency) + "}}";
        try {
            byte[] signature = key.hmac().of(signedText(JsonReader.read(information + "}")));
            return TestRequests.json(
                    url,
                    List.of(),
                    information + ",\"Signature\":\""
                            + WireText.HEX.encode(signature).toUpperCase(Locale.ROOT) + "\"}");
        } catch (UnreadableException e) {
            throw new IllegalStateException("the generated notification is not JSON", e);
        }
    }
}
