package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlElement;
import tallygate.callback.provider.read.XmlReader;
import tallygate.signature.BlockCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Hmac;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * WeChat Pay v2, in XML. Payment notifications are signed with MD5 or HMAC-SHA256. Refund notifications are encrypted
 * instead of signed (pay.weixin.qq.com, chapter 4.3 and refund result notification).
 *
 * @param signType the only accepted type; empty for both
 */
record WechatPayV2(List<Key> keys, Optional<String> signType, EndpointOptions options) implements Scheme {
    static final String MD5 = "MD5";
    static final String HMAC = "HMAC-SHA256";

    /** Some shops confirm with the bare word. */
    private static final Responses RESPONSES = Responses.of(
                    "text/xml", response("SUCCESS", "OK"), response("FAIL", "FAIL"))
            .accepting(body ->
                    Responses.xml(body, "return_code").equalsIgnoreCase("SUCCESS") || body.equalsIgnoreCase("SUCCESS"));

    private static final int HMAC_DIGITS = 64;
    private static final String SIGN_TYPE = "sign-type";

    static final ProviderDefinition DEFINITION = Definition.signed(
            "wechatpay-v2",
            "WeChat Pay v2 (XML)",
            List.of(
                    CredentialKey.required("secrets", Kind.SECRETS, "the merchant's API key (32 characters)"),
                    CredentialKey.optional(
                            SIGN_TYPE, Kind.PLAIN, "MD5 or HMAC-SHA256, to accept only that type. Default: both")),
            WechatPayV2::bindKeys);

    private record Key(Secret secret, Hmac hmac, BlockCipher refundCipher) {
        static Key of(Secret secret) {
            return new Key(secret, Hmac.Hash.SHA256.keyed(secret.bytes()), WechatPayV2.refundCipher(secret));
        }
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<Secret> secrets = reader.secrets("secrets");
        String signType = reader.oneOf(SIGN_TYPE, List.of(MD5, HMAC));
        var scheme = new WechatPayV2(
                secrets.stream().map(Key::of).toList(),
                Optional.of(signType).filter(_ -> !reader.text(SIGN_TYPE).isEmpty()),
                options);
        var generator = new WechatPayV2Generator(signType, options);
        return () -> CodedProvider.of(scheme, RESPONSES, reader)
                .generating(CallbackGenerator.withSecret(secrets.getFirst(), generator::make));
    }

    /** For an API v3 endpoint, which gets v2 notifications of refunds that are made in the merchant console. */
    static WechatPayV2 withKeys(List<Secret> secrets, EndpointOptions options) {
        return new WechatPayV2(secrets.stream().map(Key::of).toList(), Optional.empty(), options);
    }

    private static String response(String code, String message) {
        return "<xml><return_code><![CDATA[" + code + "]]></return_code><return_msg><![CDATA[" + message
                + "]]></return_msg></xml>";
    }

    /** AES-256 under the lower-case MD5 of the API key, all 32 digits of it: a leading zero counts. */
    static BlockCipher refundCipher(Secret secret) {
        String key = HashAlgorithm.MD5.hex(secret.text());
        return BlockCipher.aesEcb(key.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        XmlElement notification = XmlReader.read(Require.signedBody(request));
        String encrypted = notification.textAt("req_info");
        return notification.textAt("sign").isEmpty() && !encrypted.isEmpty()
                ? refund(notification, encrypted)
                : payment(notification, request.body());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        XmlElement notification = XmlReader.read(request.body());
        if (notification.textAt("sign").isEmpty()) {
            return readRejected(request, at);
        }
        checkIdentity(notification);
        return WechatPayV2Events.payments(notification, request.body());
    }

    /** The API key is the merchant's secret, so it proves a notification whichever app and signature type that names. */
    @Override
    public List<PaymentEvent> readRejected(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        var lenient = new WechatPayV2(keys, Optional.empty(), EndpointOptions.named(options.endpoint()));
        return lenient.verify(request, Optional.empty()) instanceof VerificationResult.Genuine genuine
                ? genuine.events()
                : List.of();
    }

    private VerificationResult payment(XmlElement notification, byte[] body) throws VerificationException {
        String sign = notification.textAt("sign");
        if (sign.isEmpty()) {
            throw new VerificationException(Reason.SIGNATURE_MISSING, "element sign is missing");
        }
        String type = signType.orElse(sign.length() == HMAC_DIGITS ? HMAC : MD5);
        String declared = notification.textAt("sign_type");
        if (!declared.isEmpty() && !declared.equals(type)) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED,
                    "sign_type is '" + Require.sanitized(declared)
                            + (signType.isPresent() ? "', this endpoint accepts " : "', but the signature is ") + type);
        }
        byte[] signature = Require.decoded(WireText.HEX, sign, "element sign");
        String signed = signedText(notification);
        Key key = Require.signer(
                keys,
                candidate -> MessageDigest.isEqual(signature(candidate, signed, type), signature),
                "none of " + keys.size() + " keys signed these " + signed.length() + " characters");
        checkIdentity(notification);
        return new VerificationResult.Genuine(
                WechatPayV2Events.payments(notification, body), "", key.secret().id(), RESPONSES.success());
    }

    private static byte[] signature(Key key, String fields, String signType) {
        byte[] text = (fields + "&key=" + key.secret().text()).getBytes(StandardCharsets.UTF_8);
        return signType.equals(HMAC) ? key.hmac().of(text) : HashAlgorithm.MD5.of(text);
    }

    /** All non-empty elements except the signature, including unknown ones, sorted by name. */
    private static String signedText(XmlElement notification) throws VerificationException {
        Map<String, String> fields = new TreeMap<>();
        for (XmlElement field : notification.children()) {
            boolean isSigned = !field.name().equals("sign") && !field.text().isEmpty();
            if (isSigned && fields.put(field.name(), field.text()) != null) {
                throw new VerificationException(
                        Reason.BODY_MALFORMED,
                        "element " + Require.sanitized(field.name()) + " appears more than once");
            }
        }
        return Forms.pairs(fields);
    }

    static String sign(Map<String, String> fields, String signType, Secret secret) {
        byte[] signature = signature(Key.of(secret), Forms.pairs(new TreeMap<>(fields)), signType);
        return LetterCase.upper(WireText.HEX.encode(signature));
    }

    private VerificationResult refund(XmlElement notification, String encrypted) throws VerificationException {
        byte[] ciphertext = WireText.BASE64
                .decode(encrypted.replaceAll("\\s", ""))
                .orElseThrow(() -> new VerificationException(Reason.DECRYPT_FAILED, "req_info is not base64"));
        checkIdentity(notification);
        for (Key key : keys) {
            Optional<byte[]> content = key.refundCipher().decrypt(ciphertext);
            Optional<XmlElement> refund = content.flatMap(WechatPayV2::parseRefund);
            if (content.isPresent() && refund.isPresent()) {
                return new VerificationResult.Genuine(
                        List.of(WechatPayV2Events.refund(refund.get(), content.get())),
                        new String(content.get(), StandardCharsets.UTF_8),
                        key.secret().id(),
                        RESPONSES.success());
            }
        }
        throw new VerificationException(
                Reason.DECRYPT_FAILED, "none of " + keys.size() + " API keys decrypts req_info");
    }

    /** Only the merchant and WeChat Pay have the key, so well-formed plaintext authenticates the notification. */
    private static Optional<XmlElement> parseRefund(byte[] content) {
        try {
            XmlElement root = XmlReader.read(content);
            return root.textAt("refund_id").isEmpty() ? Optional.empty() : Optional.of(root);
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    private void checkIdentity(XmlElement notification) throws VerificationException {
        Require.identity("combine_mch_id", options.merchantIds(), notification.textAt("combine_mch_id"));
        Require.identity("combine_appid", options.appIds(), notification.textAt("combine_appid"));
        Require.identity("mch_id", options.merchantIds(), notification.textAt("mch_id"));
        Require.identity("appid", options.appIds(), notification.textAt("appid"));
    }
}
