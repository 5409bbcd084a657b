package tallygate.callback.provider.code;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.BlockCipher;
import tallygate.signature.Hmac;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.UnusableKeyException;
import tallygate.signature.WireText;

/**
 * Redsys (Spain). A form field holds JSON in base64, under an HMAC whose key is the order number encrypted with the
 * terminal's secret.
 */
record Redsys(List<Key> keys, EndpointOptions options) implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final ZoneId SPAIN = ZoneId.of("Europe/Madrid");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("dd/MM/uuuu HH:mm", Locale.ROOT);
    private static final String VERSION = "HMAC_SHA256_V1";

    /** The two differ only in the padding of their base64. */
    private static final Set<String> SHA512_VERSIONS = Set.of("HMAC_SHA512_V1", "HMAC_SHA512_V2");

    /** The transaction types of a payment, and of one made through a PayGold link. */
    private static final Set<String> PAYMENTS = Set.of("0", "38");

    /**
     * Authorisations, authentications, their cancellations, payment links and stored cards. Any other type is reported.
     */
    private static final Set<String> HARMLESS = Set.of("1", "7", "9", "15", "17", "44", "F", "O", "Q");

    private static final String CAPTURE = "2";
    private static final String REFUND = "3";
    private static final String CANCELLED_PAYMENT = "45";

    private static final int AES_BYTES = 16;
    private static final int BLOCK_BYTES = 8;
    private static final int KEY_BYTES = 24;

    static final ProviderDefinition DEFINITION = Definition.signed(
            "redsys",
            "Redsys",
            List.of(CredentialKey.required("secrets", Kind.SECRETS, "the signature key of the terminal")),
            Redsys::bindKeys);

    private record Key(String id, BlockCipher tripleDes, BlockCipher aes) {
        static Key of(Secret secret) {
            byte[] bytes =
                    WireText.BASE64.decode(secret.text()).orElseThrow(() -> new UnusableKeyException("must be base64"));
            return new Key(
                    secret.id(),
                    BlockCipher.tripleDesCbcZeroIv(bytes),
                    BlockCipher.aesCbc(Arrays.copyOf(secret.bytes(), AES_BYTES), new byte[AES_BYTES]));
        }

        /** The HMAC key is the base64 text of the encrypted order, not its bytes. */
        Hmac sha512ForOrder(String order) {
            String derived = WireText.BASE64.encode(aes.encrypt(order.getBytes(StandardCharsets.UTF_8)));
            return Hmac.Hash.SHA512.keyed(derived.getBytes(StandardCharsets.US_ASCII));
        }

        Hmac sha256ForOrder(String order) {
            byte[] text = order.getBytes(StandardCharsets.UTF_8);
            int blocks = (text.length + BLOCK_BYTES - 1) / BLOCK_BYTES;
            return Hmac.Hash.SHA256.keyed(tripleDes.encrypt(Arrays.copyOf(text, blocks * BLOCK_BYTES)));
        }
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<Key> keys = reader.secrets("secrets").stream()
                .flatMap(secret -> reader.read("secrets", () -> Key.of(secret)).stream())
                .toList();
        return () -> {
            var scheme = new Redsys(keys, options);
            return CodedProvider.of(scheme, RESPONSES, reader)
                    .generating(CallbackGenerator.of(keys.getFirst(), Redsys::unknownKey, scheme::generate))
                    .spelling(NumericCurrency::digits);
        };
    }

    private static Key unknownKey() {
        return Key.of(Secret.of(
                WireText.BASE64.encode(Secret.of("x".repeat(KEY_BYTES)).forged().bytes())));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields fields = withLowerCaseNames(Forms.parseUnique(request));
        String signature = Forms.signature(fields, "ds_signature");
        String version = fields.text("ds_signatureversion");
        boolean isSha512 = SHA512_VERSIONS.contains(version);
        if (!isSha512 && !version.equals(VERSION)) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED,
                    "the signature version is '" + Require.sanitized(version) + "', " + VERSION
                            + " or HMAC_SHA512_V2 is required");
        }
        byte[] received = Require.decoded(WireText.BASE64URL, urlSafe(signature), "field Ds_Signature");
        String parameters = fields.text("ds_merchantparameters");
        byte[] content = parameterBytes(parameters);
        Map<String, String> values = values(content);
        String order = values.getOrDefault("ds_order", "");
        if (order.isEmpty()) {
            throw new VerificationException(Reason.BODY_MALFORMED, "Ds_Order is missing, so the key cannot be derived");
        }
        byte[] signed = parameters.getBytes(StandardCharsets.US_ASCII);
        Key key = Require.signer(
                keys,
                k -> (isSha512 ? k.sha512ForOrder(order) : k.sha256ForOrder(order)).matches(received, signed),
                "none of " + keys.size() + " keys, derived for this order, signed these " + signed.length
                        + " characters");
        return new VerificationResult.Genuine(read(values, content), "", key.id(), RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        byte[] content =
                parameterBytes(withLowerCaseNames(Forms.parseUnique(request)).text("ds_merchantparameters"));
        return read(values(content), content);
    }

    private static byte[] parameterBytes(String parameters) throws VerificationException {
        return WireText.BASE64URL
                .decode(urlSafe(parameters))
                .orElseThrow(
                        () -> new VerificationException(Reason.BODY_MALFORMED, "Ds_MerchantParameters is not base64"));
    }

    private List<PaymentEvent> read(Map<String, String> values, byte[] content) throws VerificationException {
        Require.identity("Ds_MerchantCode", options.merchantIds(), values.getOrDefault("ds_merchantcode", ""));
        return List.of(event(values, content));
    }

    /** Both alphabets are in use, with and without padding. */
    private static String urlSafe(String base64) {
        return base64.replace('+', '-').replace('/', '_').replace("=", "");
    }

    private static FormFields withLowerCaseNames(FormFields fields) throws VerificationException {
        return Forms.requireUnique(new FormFields(fields.fields().stream()
                .map(field -> new FormFields.Field(LetterCase.lower(field.name()), field.value()))
                .toList()));
    }

    /** The JSON's values by lower-case name; each is percent-encoded once more. */
    private static Map<String, String> values(byte[] content) throws UnreadableException {
        Map<String, String> values = new TreeMap<>();
        JsonReader.read(content)
                .members()
                .forEach((name, value) -> values.put(LetterCase.lower(name), decoded(value.scalar())));
        return values;
    }

    private static String decoded(String text) {
        try {
            return text.contains("%") ? URLDecoder.decode(text, StandardCharsets.UTF_8) : text;
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    static PaymentEvent event(Map<String, String> values, byte[] content) {
        String order = values.getOrDefault("ds_order", "");
        String response = values.getOrDefault("ds_response", "");
        String authorisation = values.getOrDefault("ds_authorisationcode", "").strip();
        String type = values.getOrDefault("ds_transactiontype", "");
        boolean isRefund = type.equals(REFUND);
        EventBuilder draft = new EventBuilder(order + ":" + type + ":" + response + ":" + authorisation)
                .type(type)
                .bizType(isRefund ? "refund" : "payment")
                .order(order)
                .transaction(authorisation)
                .status(response)
                .amount(
                        values.getOrDefault("ds_amount", ""),
                        AMOUNTS,
                        NumericCurrency.letters(values.getOrDefault("ds_currency", "")))
                .digestField("merchant", values.getOrDefault("ds_merchantcode", ""))
                .digestField("data", values.getOrDefault("ds_merchantdata", ""))
                .occurredAt(Times.local(
                        values.getOrDefault("ds_date", "") + " " + values.getOrDefault("ds_hour", ""), TIME, SPAIN));
        draft.payment(order);
        // Success is 0000 to 0099 for a payment, 0900 for a capture or refund, and 0400 for a cancellation.
        if (!response.matches("00[0-9]{2}|0?[49]00")) {
            draft.movesNoMoneyIf(true);
        } else if (type.equals(CAPTURE) && response.endsWith("900")) {
            draft.effect(EffectKind.CAPTURED, order);
        } else if (PAYMENTS.contains(type) && response.matches("00[0-9]{2}")) {
            draft.effect(EffectKind.PAID, order);
        } else if (isRefund && response.endsWith("900")) {
            // A refund has no id and repeats the payment's authorisation code, so time and amount tell refunds apart.
            String refund =
                    (values.getOrDefault("ds_date", "") + values.getOrDefault("ds_hour", "")).replaceAll("\\D", "")
                            + ":" + values.getOrDefault("ds_amount", "");
            draft.replaceId(String.join(":", order, type, response, authorisation, refund))
                    .effect(EffectKind.REFUNDED, order + ":" + authorisation + ":" + refund);
        } else if (type.equals(CANCELLED_PAYMENT)) {
            draft.reversal(EffectKind.PAYMENT_REVERSED, EffectKind.PAID, order);
        } else {
            draft.movesNoMoneyIf(HARMLESS.contains(type));
        }
        return draft.build(content);
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Key key) {
        String[] time = Times.text(at, TIME, SPAIN).split(" ", 2);
        String json = TestRequests.fillJson(
                """
                {"Ds_Date":%s,"Ds_Hour":%s,"Ds_Amount":"%s","Ds_Currency":%s,"Ds_Order":%s,"Ds_MerchantCode":%s,\
                "Ds_Terminal":"1","Ds_Response":"0000","Ds_TransactionType":%s,"Ds_AuthorisationCode":%s}\
                """,
                time[0].replace("/", "%2F"),
                time[1].replace(":", "%3A"),
                event.amountMinor().orElse(0),
                NumericCurrency.digits(event.currencyOr("EUR")),
                event.orderId(),
                options.merchantId().orElse("999008881"),
                event.typeOr("0"),
                event.transactionId());
        String parameters = WireText.BASE64.encode(event.contentOr(json).getBytes(StandardCharsets.UTF_8));
        byte[] signature = key.sha256ForOrder(event.orderId()).of(parameters.getBytes(StandardCharsets.US_ASCII));
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("Ds_SignatureVersion", VERSION);
        fields.put("Ds_MerchantParameters", parameters);
        fields.put("Ds_Signature", WireText.BASE64URL.encode(signature));
        return TestRequests.form(url, fields);
    }
}
