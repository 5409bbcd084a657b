package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.Judgement;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlElement;
import tallygate.callback.provider.read.XmlReader;
import tallygate.signature.BlockCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Hmac;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * WeChat Pay v2: XML, payments signed with MD5 or HMAC-SHA256, refunds encrypted and not signed at all
 * (pay.weixin.qq.com, chapter 4.3 and refund result notification).
 */
final class WechatPayV2 implements Scheme {
    static final String MD5 = "MD5";
    static final String HMAC = "HMAC-SHA256";

    private static final Responses RESPONSES =
            Responses.of("text/xml", response("SUCCESS", "OK"), response("FAIL", "FAIL"));
    private static final String SIGN_TYPE = "sign-type";

    static final ProviderDefinition DEFINITION = Definition.signed(
            "wechatpay-v2",
            "WeChat Pay v2 (XML)",
            List.of(
                    CredentialKey.required("secrets", Kind.SECRETS, "the merchant's API key (32 characters)"),
                    CredentialKey.optional(
                            SIGN_TYPE,
                            Kind.PLAIN,
                            "MD5 (default) or HMAC-SHA256; must match the type used to place orders")),
            WechatPayV2::bindKeys);

    private record Key(String id, String secret, Hmac hmac, BlockCipher refunds) {
        static Key of(String secret) {
            byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
            return new Key(KeyReader.secretId(secret), secret, Hmac.Hash.SHA256.keyed(bytes), refundCipher(secret));
        }
    }

    private final List<Key> keys;
    private final String signType;
    private final EndpointOptions options;

    private WechatPayV2(List<Key> keys, String signType, EndpointOptions options) {
        this.keys = keys;
        this.signType = signType;
        this.options = options;
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<String> secrets = reader.secrets("secrets");
        String signType = reader.word(SIGN_TYPE, List.of(MD5, HMAC));
        return () -> {
            CallbackMaker maker = new CallbackGenerator<>(
                    secrets.getFirst(),
                    () -> Forger.secret(secrets.getFirst()),
                    false,
                    new WechatPayV2Generator(signType, options)::make);
            WechatPayV2 scheme = new WechatPayV2(secrets.stream().map(Key::of).toList(), signType, options);
            return CodedProvider.of(scheme, RESPONSES, reader, Optional.of(maker));
        };
    }

    private static String response(String code, String message) {
        return "<xml><return_code><![CDATA[" + code + "]]></return_code><return_msg><![CDATA[" + message
                + "]]></return_msg></xml>";
    }

    /** AES-256 under the lower-case MD5 of the API key, all 32 digits of it: a leading zero counts. */
    static BlockCipher refundCipher(String secret) {
        String key = HashAlgorithm.MD5.hex(secret.getBytes(StandardCharsets.UTF_8));
        return BlockCipher.aesEcb(key.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public Judgement verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        XmlElement notification = XmlReader.read(Require.signedBody(request));
        String encrypted = notification.textAt("req_info");
        return notification.textAt("sign").isEmpty() && !encrypted.isEmpty()
                ? refund(notification, encrypted)
                : payment(notification, request.body());
    }

    private Judgement payment(XmlElement notification, byte[] body) throws VerificationException {
        String sign = notification.textAt("sign");
        if (sign.isEmpty()) {
            throw new VerificationException(Reason.SIGNATURE_MISSING, "element sign is missing");
        }
        String declared = notification.textAt("sign_type");
        if (!declared.isEmpty() && !declared.equals(signType)) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED,
                    "sign_type is '" + Require.sanitized(declared) + "', this endpoint accepts " + signType);
        }
        byte[] signature = Require.decoded(WireText.HEX, sign, "element sign");
        String signed = signedText(notification);
        Key key = keys.stream()
                .filter(k -> matches(k, signed, signature))
                .findFirst()
                .orElseThrow(() -> new VerificationException(
                        Reason.SIGNATURE_MISMATCH,
                        "none of " + keys.size() + " keys signed these " + signed.length() + " characters"));
        identify(notification);
        return new Judgement.Genuine(WechatPayV2Events.payments(notification, body), "", key.id(), RESPONSES.success());
    }

    private boolean matches(Key key, String fields, byte[] signature) {
        byte[] text = (fields + "&key=" + key.secret()).getBytes(StandardCharsets.UTF_8);
        byte[] expected = signType.equals(HMAC) ? key.hmac().of(text) : HashAlgorithm.MD5.of(text);
        return MessageDigest.isEqual(expected, signature);
    }

    /** All non-empty elements except the signature, including unknown ones, sorted by name. */
    private static String signedText(XmlElement notification) throws VerificationException {
        Map<String, String> fields = new TreeMap<>();
        for (XmlElement field : notification.children()) {
            boolean counts = !field.name().equals("sign") && !field.text().isEmpty();
            if (counts && fields.put(field.name(), field.text()) != null) {
                throw new VerificationException(
                        Reason.BODY_MALFORMED,
                        "element " + Require.sanitized(field.name()) + " appears more than once");
            }
        }
        return Forms.pairs(fields);
    }

    static String sign(Map<String, String> fields, String signType, String secret) {
        byte[] text = (Forms.pairs(new TreeMap<>(fields)) + "&key=" + secret).getBytes(StandardCharsets.UTF_8);
        byte[] key = secret.getBytes(StandardCharsets.UTF_8);
        byte[] signature = signType.equals(HMAC) ? Hmac.Hash.SHA256.keyed(key).of(text) : HashAlgorithm.MD5.of(text);
        return WireText.HEX.encode(signature).toUpperCase(Locale.ROOT);
    }

    private Judgement refund(XmlElement notification, String encrypted) throws VerificationException {
        byte[] ciphertext = WireText.BASE64
                .decode(encrypted.replaceAll("\\s", ""))
                .orElseThrow(() -> new VerificationException(Reason.DECRYPT_FAILED, "req_info is not base64"));
        identify(notification);
        for (Key key : keys) {
            Optional<byte[]> content = key.refunds().decrypt(ciphertext);
            Optional<XmlElement> opened = content.flatMap(WechatPayV2::decrypt);
            if (content.isPresent() && opened.isPresent()) {
                return new Judgement.Genuine(
                        List.of(WechatPayV2Events.refund(opened.get(), content.get())),
                        new String(content.get(), StandardCharsets.UTF_8),
                        key.id(),
                        RESPONSES.success());
            }
        }
        throw new VerificationException(
                Reason.DECRYPT_FAILED, "none of " + keys.size() + " API keys decrypts req_info");
    }

    /** Only the merchant and WeChat Pay have the key, so well-formed plaintext authenticates the notification. */
    private static Optional<XmlElement> decrypt(byte[] content) {
        try {
            XmlElement root = XmlReader.read(content);
            return root.textAt("refund_id").isEmpty() ? Optional.empty() : Optional.of(root);
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    private void identify(XmlElement notification) throws VerificationException {
        Require.identity("combine_mch_id", options.merchantId(), notification.textAt("combine_mch_id"));
        Require.identity("combine_appid", options.appIds(), notification.textAt("combine_appid"));
        Require.identity("mch_id", options.merchantId(), notification.textAt("mch_id"));
        Require.identity("appid", options.appIds(), notification.textAt("appid"));
    }
}
