package tallygate.callback.provider.code;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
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

/** ECPay (Taiwan): forms with a CheckMacValue, or JSON whose Data is encrypted (developers.ecpay.com.tw). */
record Ecpay(Secret hashKey, Secret hashIv, HashAlgorithm hash, BlockCipher cipher, EndpointOptions options)
        implements Scheme {
    private static final Responses RESPONSES =
            Responses.of("text/plain", "1|OK", "0|FAIL").accepting("1|OK"::equals);
    private static final String MAC = "CheckMacValue";

    static final ProviderDefinition DEFINITION = Definition.signed(
            "ecpay",
            "ECPay (綠界科技)",
            List.of(
                    CredentialKey.required("hash-key", Kind.SECRET, "HashKey of the merchant"),
                    CredentialKey.required("hash-iv", Kind.SECRET, "HashIV of the merchant"),
                    CredentialKey.optional(
                            "hash", Kind.PLAIN, "SHA256 (payments, default) or MD5 (domestic logistics)")),
            Ecpay::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        HashAlgorithm hash = HashAlgorithm.valueOf(reader.oneOf("hash", List.of("SHA256", "MD5")));
        Secret key = reader.secret("hash-key");
        Secret iv = Secret.of(reader.text("hash-iv"));
        Optional<BlockCipher> cipher = reader.read("hash-key", () -> BlockCipher.aesCbc(key.bytes(), iv.bytes()));
        return () -> {
            var scheme = new Ecpay(key, iv, hash, cipher.orElseThrow(), options);
            return CodedProvider.of(scheme, RESPONSES, reader)
                    .generating(CallbackGenerator.withSecret(key, scheme::generate));
        };
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        return Forms.isJson(request) ? encrypted(request) : form(request);
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return Forms.isJson(request) ? List.of() : read(Forms.parseUnique(request), request.body());
    }

    private List<PaymentEvent> read(FormFields fields, byte[] body) throws VerificationException, UnreadableException {
        FormFields named = Forms.normalizeNames(fields, EcpayEvents.KNOWN_FIELDS);
        Require.identity("MerchantID", options.merchantIds(), named.text("MerchantID"));
        return List.of(EcpayEvents.form(named, body));
    }

    private VerificationResult form(RawRequest request) throws VerificationException, UnreadableException {
        FormFields fields = Forms.parseUnique(request);
        String mac = Forms.signature(fields, MAC);
        byte[] received = Require.decoded(WireText.HEX, mac, "field " + MAC);
        Require.signatureMatches(
                MessageDigest.isEqual(mac(fields.toMap(), hashKey), received),
                "HashKey and HashIV did not sign these " + fields.fields().size() + " fields with " + hash);
        return new VerificationResult.Genuine(read(fields, request.body()), "", hashKey.id(), RESPONSES.success());
    }

    /** The digest of key, fields and IV, URL-encoded as .NET does. Empty values are included. */
    byte[] mac(Map<String, String> fields, Secret key) {
        String text = fields.entrySet().stream()
                .filter(field -> !field.getKey().equals(MAC))
                .sorted(LetterCase.comparingLower(Map.Entry::getKey))
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining("&", "HashKey=" + key.text() + "&", "&HashIV=" + hashIv.text()));
        // URLEncoder matches ECPay's encoding table except for ! ( and ).
        String encoded = LetterCase.lower(URLEncoder.encode(text, StandardCharsets.UTF_8))
                .replace("%21", "!")
                .replace("%28", "(")
                .replace("%29", ")");
        return hash.of(encoded);
    }

    /** There is no MAC. The only authentication is that the content decrypts to the expected JSON. */
    private VerificationResult encrypted(RawRequest request) throws VerificationException, UnreadableException {
        JsonValue outer = JsonReader.read(request.body());
        String data = Require.signature(outer, "/Data");
        String content = WireText.BASE64
                .decode(data)
                .flatMap(cipher::decrypt)
                .map(plain -> new String(plain, StandardCharsets.UTF_8))
                .flatMap(Ecpay::urlDecoded)
                .orElseThrow(() ->
                        new VerificationException(Reason.DECRYPT_FAILED, "HashKey and HashIV cannot decrypt Data"));
        JsonValue inner;
        try {
            inner = JsonReader.read(content);
        } catch (UnreadableException e) {
            throw new VerificationException(Reason.DECRYPT_FAILED, "the decrypted Data is not JSON");
        }
        Require.identity("MerchantID", options.merchantIds(), inner.scalarAt("/MerchantID"));
        PaymentEvent event = EcpayEvents.json(inner, content.getBytes(StandardCharsets.UTF_8));
        return new VerificationResult.Genuine(List.of(event), content, hashKey.id(), RESPONSES.success());
    }

    private static Optional<String> urlDecoded(String text) {
        try {
            return Optional.of(URLDecoder.decode(text, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Secret key) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("MerchantID", options.merchantId().orElse("3002607"));
        fields.put("MerchantTradeNo", event.orderId());
        fields.put("RtnCode", "1");
        fields.put("RtnMsg", "交易成功");
        fields.put("TradeNo", event.transactionId());
        fields.put("TradeAmt", EcpayEvents.AMOUNTS.text(event.amountMinor().orElse(0), "TWD"));
        fields.put("PaymentDate", Times.text(at, Times.SLASHED, Times.CHINA));
        fields.put("PaymentType", "Credit_CreditCard");
        fields.put("SimulatePaid", "0");
        fields.put("CustomField1", "");
        fields.put(MAC, LetterCase.upper(WireText.HEX.encode(mac(fields, key))));
        return TestRequests.form(url, fields);
    }
}
