package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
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
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.BlockCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/** NewebPay (Taiwan): TradeInfo is AES-encrypted and signed with a digest. Other fields are not trusted. */
record NewebPay(Secret hashKey, Secret hashIv, BlockCipher cipher, EndpointOptions options) implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);

    /** {@code PayTime} of forms lacks the blank between date and time in some product lines. */
    private static final DateTimeFormatter TIME_WITHOUT_BLANK =
            DateTimeFormatter.ofPattern("uuuu-MM-ddHH:mm:ss", Locale.ROOT);

    static final ProviderDefinition DEFINITION = Definition.signed(
            "newebpay",
            "NewebPay (藍新金流)",
            List.of(
                    CredentialKey.required("hash-key", Kind.SECRET, "HashKey of the shop (32 characters)"),
                    CredentialKey.required("hash-iv", Kind.SECRET, "HashIV of the shop (16 characters)")),
            NewebPay::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        Secret key = reader.secret("hash-key");
        Secret iv = Secret.of(reader.text("hash-iv"));
        Optional<BlockCipher> cipher = reader.read("hash-key", () -> BlockCipher.aesCbc(key.bytes(), iv.bytes()));
        return () -> {
            var scheme = new NewebPay(key, iv, cipher.orElseThrow(), options);
            return CodedProvider.of(scheme, RESPONSES, reader)
                    .generating(CallbackGenerator.withSecret(key, scheme::generate));
        };
    }

    private byte[] tradeSha(String tradeInfo, Secret key) {
        return HashAlgorithm.SHA256.of("HashKey=" + key.text() + "&" + tradeInfo + "&HashIV=" + hashIv.text());
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields fields = Forms.parseUnique(request);
        String sha = Forms.signature(fields, "TradeSha");
        String info = Forms.signature(fields, "TradeInfo");
        byte[] received = Require.decoded(WireText.HEX, sha, "field TradeSha");
        Require.signatureMatches(
                MessageDigest.isEqual(tradeSha(info, hashKey), received),
                "HashKey and HashIV did not sign TradeInfo of " + info.length() + " characters");
        if (fields.text("EncryptType").equals("1")) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED, "EncryptType 1 (AES-GCM): switch the shop to EncryptType 0");
        }
        byte[] content = WireText.HEX
                .decode(info)
                .flatMap(cipher::decrypt)
                .orElseThrow(() -> new VerificationException(
                        Reason.DECRYPT_FAILED, "HashKey and HashIV cannot decrypt TradeInfo"));
        UnaryOperator<String> field = fieldsOf(content);
        Require.identity("MerchantID", options.merchantIds(), field.apply("MerchantID"));
        return new VerificationResult.Genuine(
                List.of(event(field, content)),
                new String(content, StandardCharsets.UTF_8),
                hashKey.id(),
                RESPONSES.success());
    }

    /** Looks up fields by name. The content is JSON, or a query string if the shop asked for that. */
    private static UnaryOperator<String> fieldsOf(byte[] content) throws UnreadableException {
        if (content.length > 0 && content[0] == '{') {
            JsonValue json = JsonReader.read(content);
            return name -> json.firstScalar("/Result/" + name, "/" + name);
        }
        FormFields fields = FormFields.decode(content, StandardCharsets.UTF_8);
        return name -> fields.sole("Result[" + name + "]").orElse(fields.text(name));
    }

    private static PaymentEvent event(UnaryOperator<String> field, byte[] content) {
        String trade = field.apply("TradeNo");
        String status = field.apply("Status");
        String payTime = field.apply("PayTime");
        boolean isPaid = status.equals("SUCCESS") && !payTime.isEmpty();
        // Issuing an account number is a separate event; the payment follows under the same trade number.
        String id = trade.isEmpty() || !status.equals("SUCCESS") || isPaid ? trade : trade + ":issued";
        EventBuilder draft = new EventBuilder(EventIds.orDigest(id, content))
                .type(field.apply("PaymentType"))
                .order(field.apply("MerchantOrderNo"))
                .transaction(trade)
                .status(status)
                .amount(field.apply("Amt"), AMOUNTS, "TWD")
                .digestField("MerchantID", field.apply("MerchantID"))
                .digestField("RespondCode", field.apply("RespondCode"))
                .occurredAt(Times.local(payTime, Times.DASHED, Times.CHINA)
                        .or(() -> Times.local(payTime, TIME_WITHOUT_BLANK, Times.CHINA)));
        if (!trade.isEmpty() && !status.equals("SUCCESS")) {
            draft.replaceId(trade + ":" + status);
        }
        return draft.effectIf(isPaid, EffectKind.PAID, trade)
                .movesNoMoneyIf(!isPaid)
                .build(content);
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Secret key) {
        String merchant = options.merchantId().orElse("MS12345678");
        String content = TestRequests.fillJson(
                """
                {"Status":"SUCCESS","Message":"OK","Result":{"MerchantID":%s,"Amt":%s,"TradeNo":%s,\
                "MerchantOrderNo":%s,"PaymentType":%s,"PayTime":%s,"RespondCode":"00"}}\
                """,
                merchant,
                new TestRequests.Raw(AMOUNTS.text(event.amountMinor().orElse(0), "TWD")),
                event.transactionId(),
                event.orderId(),
                event.typeOr("CREDIT"),
                Times.text(at, Times.DASHED, Times.CHINA));
        String info = WireText.HEX.encode(
                BlockCipher.aesCbc(key.bytes(), hashIv.bytes()).encrypt(content.getBytes(StandardCharsets.UTF_8)));
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("Status", "SUCCESS");
        fields.put("MerchantID", merchant);
        fields.put("Version", "2.0");
        fields.put("TradeInfo", info);
        fields.put("TradeSha", LetterCase.upper(WireText.HEX.encode(tradeSha(info, key))));
        return TestRequests.form(url, fields);
    }
}
