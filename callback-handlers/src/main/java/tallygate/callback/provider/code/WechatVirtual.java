package tallygate.callback.provider.code;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.CallbackResponse;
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
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlReader;
import tallygate.signature.BlockCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.UnusableKeyException;
import tallygate.signature.WireText;

/**
 * WeChat mini-program virtual payment, which uses the mini-program's message push. Only encrypted messages are
 * accepted, because the signature of a plain one does not cover its body.
 */
record WechatVirtual(List<Secret> tokens, BlockCipher cipher, EndpointOptions options) implements Scheme {
    private static final Responses RESPONSES =
            Responses.of("text/plain", "success", "fail").accepting(WechatVirtual::isSuccess);
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final String DELIVER = "xpay_goods_deliver_notify";
    private static final Set<String> GAME_DELIVERIES =
            Set.of("minigame_game_pay_goods_deliver_notify", "minigame_h5_goods_deliver_notify");
    private static final int RANDOM_BYTES = 16;
    private static final int KEY_BYTES = 32;

    /** The message push also carries the mini-program's other events, and its users' messages, which have no type. */
    private static final Pattern NOTICES = Pattern.compile(
            "(?!xpay_|minigame_).*|.*_(query|complaint|signing_result|pay_fail|wxpay_callback)_notify|minigame_(?!.*(pay|coin|goods|refund)).*");

    static final ProviderDefinition DEFINITION = Definition.signed(
            "wechat-virtual",
            "WeChat mini-program virtual payment (小程序虚拟支付)",
            List.of(
                    CredentialKey.required("secrets", Kind.SECRETS, "the token of the message push"),
                    CredentialKey.required("aes-key", Kind.SECRET, "its EncodingAESKey, 43 characters")),
            WechatVirtual::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<Secret> tokens = reader.secrets("secrets");
        Optional<BlockCipher> cipher = reader.read("aes-key", () -> cipher(reader.text("aes-key")));
        return () -> {
            var scheme = new WechatVirtual(tokens, cipher.orElseThrow(), options);
            return CodedProvider.of(scheme, RESPONSES, reader)
                    .generating(CallbackGenerator.withSecret(tokens.getFirst(), scheme::generate));
        };
    }

    private static BlockCipher cipher(String text) {
        if (!text.matches("[A-Za-z0-9+/]{43}")) {
            throw new UnusableKeyException("must be the 43 characters of the EncodingAESKey");
        }
        // The key is random text, so its last character may carry bits that strict base64 rejects.
        byte[] key = Arrays.copyOf(WireText.BASE64.decode(text + "A").orElseThrow(), KEY_BYTES);
        return BlockCipher.aesCbcUnpadded(key, Arrays.copyOf(key, RANDOM_BYTES));
    }

    /** An encrypted reply hides its code, so it is taken for success. */
    private static boolean isSuccess(String body) {
        UnaryOperator<String> field =
                name -> body.startsWith("<") ? Responses.xml(body, name) : Responses.json(body, "/" + name);
        return body.isEmpty()
                || body.equalsIgnoreCase("success")
                || field.apply("ErrCode").equals("0")
                || !field.apply("Encrypt").isEmpty();
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields query = Forms.requireUnique(FormFields.decode(request.query(), StandardCharsets.UTF_8));
        if (request.method().equals("GET")) {
            signedBy(query, "signature", "");
            // The challenge is not signed, so it is never echoed as anything but a plain word.
            return new VerificationResult.Handshake(
                    CallbackResponse.of(200, "text/plain", query.text("echostr").replaceAll("\\W", "")));
        }
        String encrypted = fields(Require.signedBody(request)).apply("Encrypt");
        if (encrypted.isEmpty()) {
            throw new VerificationException(
                    Reason.SIGNATURE_MISSING,
                    "the message is not encrypted; choose secure mode (安全模式) for the message push");
        }
        Secret token = signedBy(query, "msg_signature", encrypted);
        byte[] message = decrypt(encrypted);
        return new VerificationResult.Genuine(
                List.of(event(message)), new String(message, StandardCharsets.UTF_8), token.id(), RESPONSES.success());
    }

    /** The token may have changed without the AES key. */
    @Override
    public List<PaymentEvent> readRejected(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return List.of(event(decrypt(fields(request.body()).apply("Encrypt"))));
    }

    private Secret signedBy(FormFields query, String parameter, String content) throws VerificationException {
        byte[] signature = Require.decoded(WireText.HEX, Forms.signature(query, parameter), "parameter " + parameter);
        return Require.signer(
                tokens,
                token -> MessageDigest.isEqual(
                        signature, sign(token.text(), query.text("timestamp"), query.text("nonce"), content)),
                "none of " + tokens.size() + " tokens signed this request");
    }

    private static byte[] sign(String... parts) {
        return HashAlgorithm.SHA1.of(
                Stream.of(parts).sorted().collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8));
    }

    /** The plaintext is 16 random bytes, the message's length, the message, the app id, and padding to 32 bytes. */
    byte[] decrypt(String encrypted) throws VerificationException {
        byte[] plain =
                WireText.BASE64.decode(encrypted).flatMap(cipher::decrypt).orElse(new byte[0]);
        int start = RANDOM_BYTES + Integer.BYTES;
        int end = plain.length < start ? 0 : plain.length - Byte.toUnsignedInt(plain[plain.length - 1]);
        int length = end < start ? -1 : ByteBuffer.wrap(plain).getInt(RANDOM_BYTES);
        if (length < 0 || length > end - start) {
            throw new VerificationException(Reason.DECRYPT_FAILED, "aes-key does not decrypt the message");
        }
        Require.identity(
                "appid",
                options.appIds(),
                new String(plain, start + length, end - start - length, StandardCharsets.UTF_8));
        return Arrays.copyOfRange(plain, start, start + length);
    }

    /** Reads fields by path, from XML or JSON as the mini-program has chosen. */
    private static UnaryOperator<String> fields(byte[] message) throws UnreadableException {
        if (new String(message, StandardCharsets.UTF_8).stripLeading().startsWith("<")) {
            return XmlReader.read(message)::textAt;
        }
        JsonValue json = JsonReader.read(message);
        return path -> json.scalarAt("/" + path);
    }

    static PaymentEvent event(byte[] message) throws UnreadableException {
        UnaryOperator<String> outer = fields(message);
        String type = outer.apply("Event");
        // A mini-game's fields are a JSON text inside the message.
        JsonValue game = JsonReader.readOrNothing(outer.apply("MiniGame/Payload"));
        UnaryOperator<String> fields = game.members().isEmpty() ? outer : path -> game.scalarAt("/" + path);
        boolean isRefund = type.equals("xpay_refund_notify");
        String order = fields.apply(fields.apply("OutTradeNo").isEmpty() ? "MchOrderId" : "OutTradeNo");
        String refund = fields.apply("WxRefundId");
        String result = fields.apply("RetCode");
        String subject = isRefund ? refund + ":" + result : fields.apply("OutTradeNo");
        boolean isSandbox = fields.apply("Env").equals("1");
        EventBuilder draft = new EventBuilder(EventIds.orDigest(
                        subject.isEmpty() ? "" : (isSandbox ? "sandbox:" : "") + type + ":" + subject, message))
                .customer(fields.apply("OpenId"))
                .type(type)
                .order(order)
                .payment(order)
                .status(result);
        if (!fields.apply("Env").isEmpty()) {
            draft.test(isSandbox);
        }
        if (outer.apply("MiniGame/IsMock").equals("true")) {
            // The console's test of the URL, with random values.
            return draft.hold(VerificationResult.Genuine.PROBE).build(message);
        }
        if (isRefund) {
            draft.bizType("refund")
                    .transaction(refund)
                    .amount(fields.apply("RefundFee"), AMOUNTS, "CNY")
                    .occurredAt(Moments.epochSeconds(fields.apply("RefundSuccTimestamp")))
                    .effectIf(result.equals("0"), EffectKind.REFUNDED, refund)
                    .movesNoMoneyIf(!result.equals("0"));
        } else if (type.equals(DELIVER) || GAME_DELIVERIES.contains(type)) {
            // WeChat does not say whether ActualPrice is per item, so the amount is known only for a single item.
            boolean isSingle = fields.apply("GoodsInfo/Quantity").matches("1?");
            draft.transaction(fields.apply("WeChatPayInfo/TransactionId"))
                    .amount(isSingle ? fields.apply("GoodsInfo/ActualPrice") : "", AMOUNTS, "CNY")
                    .occurredAt(Moments.epochSeconds(fields.apply("WeChatPayInfo/PaidTime")))
                    .effect(EffectKind.PAID, order);
        } else {
            // Complaints, subscription signings and refund inquiries for purchases on iOS. Coin top-ups are reported.
            draft.bizType("notice").movesNoMoneyIf(NOTICES.matcher(type).matches());
        }
        return draft.build(message);
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Secret token) {
        String sample = TestRequests.fillJson(
                """
                {"Event":%s,"OutTradeNo":%s,"Env":0,"WeChatPayInfo":{"TransactionId":%s},\
                "GoodsInfo":{"Quantity":1,"ActualPrice":%s}}\
                """,
                DELIVER,
                event.orderId(),
                event.transactionId(),
                event.amountMinor().orElse(0));
        byte[] message = event.contentOr(sample).getBytes(StandardCharsets.UTF_8);
        byte[] app = options.appId().orElse("wx0000000000000001").getBytes(StandardCharsets.UTF_8);
        int length = RANDOM_BYTES + Integer.BYTES + message.length + app.length;
        int padding = KEY_BYTES - length % KEY_BYTES;
        byte[] plain = new byte[length + padding];
        Arrays.fill(plain, (byte) padding);
        String nonce = TestRequests.nonce(event, "", RANDOM_BYTES);
        ByteBuffer.wrap(plain)
                .put(nonce.getBytes(StandardCharsets.US_ASCII))
                .putInt(message.length)
                .put(message)
                .put(app);
        String encrypted = WireText.BASE64.encode(cipher.encrypt(plain));
        String time = Long.toString(at.getEpochSecond());
        return TestRequests.json(
                url + "?timestamp=" + time + "&nonce=" + nonce + "&encrypt_type=aes&msg_signature="
                        + WireText.HEX.encode(sign(token.text(), time, nonce, encrypted)),
                List.of(),
                "{\"Encrypt\":\"" + encrypted + "\"}");
    }
}
