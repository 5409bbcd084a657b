package tallygate.callback.provider.code;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.Judgement;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.BlockCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/** ECPay (Taiwan): forms with a CheckMacValue, or JSON whose Data is encrypted (developers.ecpay.com.tw). */
final class Ecpay implements Scheme {
    private static final Responses RESPONSES = Responses.of("text/plain", "1|OK", "0|FAIL");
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

    /** HashKey and HashIV. */
    record Keys(String id, String key, String iv, HashAlgorithm hash) {
        @Override
        public String toString() {
            return "Keys[***]";
        }
    }

    private final Keys keys;
    private final BlockCipher cipher;
    private final EndpointOptions options;

    private Ecpay(Keys keys, BlockCipher cipher, EndpointOptions options) {
        this.keys = keys;
        this.cipher = cipher;
        this.options = options;
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        HashAlgorithm hash =
                reader.word("hash", List.of("SHA256", "MD5")).equals("MD5") ? HashAlgorithm.MD5 : HashAlgorithm.SHA256;
        String key = reader.secret("hash-key");
        String iv = reader.text("hash-iv");
        Optional<BlockCipher> cipher = reader.read("hash-key", () -> BlockCipher.aesCbc(bytes(key), bytes(iv)));
        return () -> {
            Keys keys = new Keys(KeyReader.secretId(key), key, iv, hash);
            CallbackMaker maker = new CallbackGenerator<>(
                    keys,
                    () -> new Keys("", Forger.secret(key), iv, hash),
                    false,
                    (event, url, at, own) -> generate(options, event, url, at, own));
            return CodedProvider.of(
                    new Ecpay(keys, cipher.orElseThrow(), options), RESPONSES, reader, Optional.of(maker));
        };
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Judgement verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        boolean isJson = request.body().length > 0 && request.body()[0] == '{';
        return isJson ? encrypted(request) : form(request);
    }

    private Judgement form(RawRequest request) throws VerificationException, UnreadableException {
        FormFields fields = Forms.parseUnique(request);
        String mac = Forms.signature(fields, MAC);
        byte[] received = Require.decoded(WireText.HEX, mac, "field " + MAC);
        Require.signatureMatches(
                MessageDigest.isEqual(mac(TestRequests.ordered(fields), keys), received),
                "HashKey and HashIV did not sign these " + fields.fields().size() + " fields with " + keys.hash());
        FormFields named = Forms.normalizeNames(fields, EcpayEvents.KNOWN_FIELDS);
        Require.identity("MerchantID", options.merchantId(), named.text("MerchantID"));
        PaymentEvent event = EcpayEvents.form(named, request.body());
        return new Judgement.Genuine(List.of(event), "", keys.id(), RESPONSES.success());
    }

    /** The digest of key, fields and IV, URL-encoded as .NET does. Empty values are included. */
    static byte[] mac(Map<String, String> fields, Keys keys) {
        String text = fields.entrySet().stream()
                .filter(field -> !field.getKey().equals(MAC))
                .sorted(Comparator.comparing(field -> field.getKey().toLowerCase(Locale.ROOT)))
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining("&", "HashKey=" + keys.key() + "&", "&HashIV=" + keys.iv()));
        // URLEncoder matches ECPay's encoding table except for ! ( and ).
        String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8)
                .toLowerCase(Locale.ROOT)
                .replace("%21", "!")
                .replace("%28", "(")
                .replace("%29", ")");
        return keys.hash().of(bytes(encoded));
    }

    /** There is no MAC. The only authentication is that the content decrypts to the expected JSON. */
    private Judgement encrypted(RawRequest request) throws VerificationException, UnreadableException {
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
        Require.identity("MerchantID", options.merchantId(), inner.scalarAt("/MerchantID"));
        PaymentEvent event = EcpayEvents.json(inner, bytes(content));
        return new Judgement.Genuine(List.of(event), content, keys.id(), RESPONSES.success());
    }

    private static Optional<String> urlDecoded(String text) {
        try {
            return Optional.of(URLDecoder.decode(text, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static RawRequest generate(EndpointOptions options, SampleEvent event, String url, Instant at, Keys keys) {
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
        fields.put(MAC, WireText.HEX.encode(mac(fields, keys)).toUpperCase(Locale.ROOT));
        return TestRequests.form(url, fields, StandardCharsets.UTF_8);
    }
}
