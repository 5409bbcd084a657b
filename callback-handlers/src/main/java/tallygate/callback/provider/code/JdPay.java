package tallygate.callback.provider.code;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlElement;
import tallygate.callback.provider.read.XmlReader;
import tallygate.signature.BlockCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.SignatureMaker;
import tallygate.signature.UnusableKeyException;
import tallygate.signature.WireText;

/**
 * JD Pay. The notification is XML encrypted with triple DES, with an RSA signature inside. There is no official
 * library, so the rules follow public ports of JD's demo code.
 */
record JdPay(List<KnownKey> keys, BlockCipher cipher, EndpointOptions options) implements Scheme {
    private static final PublicKeyAlgorithm ALGORITHM = PublicKeyAlgorithm.RSA_BARE;
    /** Shops confirm with either word. */
    private static final Responses RESPONSES =
            Responses.of("text/plain", "success", "fail").accepting(body -> body.matches("(?i)success|ok"));

    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final Pattern SIGN = Pattern.compile("<sign>([^<]*)</sign>");
    private static final Pattern BETWEEN_TAGS = Pattern.compile(">\\s+<");
    private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>";
    private static final int BLOCK_BYTES = 8;

    static final ProviderDefinition DEFINITION = Definition.signed(
            "jdpay",
            "JD Pay (京东支付)",
            List.of(
                    CredentialKey.required("des-key", Kind.SECRET, "the merchant's DES key (base64 of 24 bytes)"),
                    CredentialKey.required("public-key", Kind.PUBLIC_KEY, "JD Pay's RSA public key"),
                    KeyReader.TEST_KEY_SETTING),
            JdPay::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<KnownKey> keys = reader.publicKeys("public-key", ALGORITHM);
        Optional<BlockCipher> cipher = reader.read("des-key", () -> cipher(reader.text("des-key")));
        Optional<TestKey> testKey = reader.testKey(keys, ALGORITHM);
        return () -> {
            var scheme = new JdPay(keys, cipher.orElseThrow(), options);
            return CodedProvider.of(scheme, RESPONSES, reader)
                    .generating(testKey.map(key -> key.generator(scheme::generate)))
                    .slow(); // Two triple DES passes over the body; see JudgeBenchmark.
        };
    }

    private static BlockCipher cipher(String key) {
        byte[] bytes = WireText.BASE64.decode(key).orElseThrow(() -> new UnusableKeyException("must be base64"));
        return BlockCipher.tripleDesEcb(bytes);
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        XmlElement outer = XmlReader.read(Require.signedBody(request));
        String ciphertext = outer.textAt("encrypt");
        if (ciphertext.isEmpty()) {
            throw new VerificationException(Reason.SIGNATURE_MISSING, "element encrypt is missing");
        }
        String content = decrypt(ciphertext);
        Matcher sign = SIGN.matcher(content);
        if (!sign.find()) {
            throw new VerificationException(Reason.SIGNATURE_MISSING, "element sign is missing in the decrypted XML");
        }
        byte[] signature = Require.decoded(WireText.BASE64, sign.group(1).strip(), "element sign");
        String signed = signedText(content);
        KnownKey key = Require.signer(
                keys,
                candidate -> candidate.verifies(message(signed), signature),
                "no key signed the decrypted XML of " + signed.length() + " characters");
        String withoutDeclaration = withoutDeclaration(signed);
        byte[] bytes = withoutDeclaration.getBytes(StandardCharsets.UTF_8);
        XmlElement notification = XmlReader.read(bytes);
        Require.identity("merchant", options.merchantIds(), notification.textAt("merchant"));
        return new VerificationResult.Genuine(
                List.of(event(notification, bytes)), withoutDeclaration, key.id(), RESPONSES.success());
    }

    /** Only the merchant and JD Pay have the DES key. */
    @Override
    public List<PaymentEvent> readRejected(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        String content = decrypt(XmlReader.read(request.body()).textAt("encrypt"));
        byte[] bytes = withoutDeclaration(signedText(content)).getBytes(StandardCharsets.UTF_8);
        return List.of(event(XmlReader.read(bytes), bytes));
    }

    private static String withoutDeclaration(String xml) {
        return xml.substring(xml.indexOf("?>") + 2);
    }

    /** The ciphertext is hex inside base64. The plaintext is a four-byte length, the XML and zero padding. */
    private String decrypt(String ciphertext) throws VerificationException {
        Optional<byte[]> blocks = WireText.BASE64
                .decode(ciphertext.replaceAll("\\s", ""))
                .flatMap(digits -> WireText.HEX.decode(new String(digits, StandardCharsets.US_ASCII)))
                .flatMap(cipher::decrypt)
                .filter(plain -> plain.length > Integer.BYTES);
        if (blocks.isPresent()) {
            byte[] plain = blocks.get();
            int length = ByteBuffer.wrap(plain).getInt();
            if (length > 0 && length <= plain.length - Integer.BYTES) {
                return new String(plain, Integer.BYTES, length, StandardCharsets.UTF_8);
            }
        }
        throw new VerificationException(Reason.DECRYPT_FAILED, "the des-key cannot decrypt element encrypt");
    }

    /** The XML without its signature and without spaces between tags; a declaration is added when there is none. */
    private static String signedText(String content) {
        String bare = SIGN.matcher(content).replaceFirst("").strip();
        return BETWEEN_TAGS
                .matcher(bare.startsWith("<?xml") ? bare : DECLARATION + bare)
                .replaceAll("><");
    }

    /** JD Pay signs the hexadecimal SHA-256 of the XML, as text. */
    private static byte[] message(String signed) {
        return HashAlgorithm.SHA256.hex(signed).getBytes(StandardCharsets.US_ASCII);
    }

    static PaymentEvent event(XmlElement notification, byte[] content) {
        String trade = notification.textAt("tradeNum");
        String type = notification.textAt("tradeType");
        String status = notification.textAt("status");
        String currency = notification.textAt("payList/pay/currency");
        boolean isRefund = type.equals("1");
        EventBuilder draft = new EventBuilder(
                        EventIds.orDigest(trade.isEmpty() ? "" : trade + ":" + type + ":" + status, content))
                .type(type)
                .bizType(isRefund ? "refund" : "payment")
                .order(trade)
                .status(status)
                .amount(notification.textAt("amount"), AMOUNTS, currency.isEmpty() ? "CNY" : currency)
                .digestField("merchant", notification.textAt("merchant"))
                .digestField("oTradeNum", notification.textAt("oTradeNum"))
                .occurredAt(Times.local(notification.textAt("payList/pay/tradeTime"), Times.DENSE, Times.CHINA));
        String original = notification.textAt("oTradeNum");
        if (isRefund && !original.isEmpty()) {
            draft.freezeDigest().order(original).payment(original);
        }
        // For a payment, status 2 is success. For a refund, 1 is success and 2 is failure.
        draft.effectIf(status.equals(isRefund ? "1" : "2"), isRefund ? EffectKind.REFUNDED : EffectKind.PAID, trade);
        return draft.movesNoMoneyIf(status.matches(isRefund ? "[02]" : "[0134]"))
                .build(content);
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, SignatureMaker key) {
        String merchant = options.merchantId().orElse("110000000001");
        String content = "<jdpay><version>V2.0</version><merchant>" + merchant + "</merchant><tradeNum>"
                + event.orderId() + "</tradeNum><tradeType>" + event.typeOr("0")
                + "</tradeType><amount>" + event.amountMinor().orElse(0)
                + "</amount><status>" + (event.type().equals("1") ? "1" : "2")
                + "</status><payList><pay><currency>CNY</currency><tradeTime>"
                + Times.text(at, Times.DENSE, Times.CHINA) + "</tradeTime></pay></payList></jdpay>";
        String sign = Base64.getEncoder().encodeToString(key.sign(message(signedText(content))));
        byte[] xml =
                content.replace("</jdpay>", "<sign>" + sign + "</sign></jdpay>").getBytes(StandardCharsets.UTF_8);
        int blocks = (Integer.BYTES + xml.length + BLOCK_BYTES - 1) / BLOCK_BYTES;
        byte[] plain = ByteBuffer.allocate(blocks * BLOCK_BYTES)
                .putInt(xml.length)
                .put(xml)
                .array();
        String digits = WireText.HEX.encode(cipher.encrypt(plain));
        String body = DECLARATION + "<jdpay><version>V2.0</version><merchant>" + merchant
                + "</merchant><result><code>000000</code><desc>success</desc></result><encrypt>"
                + WireText.BASE64.encode(digits.getBytes(StandardCharsets.US_ASCII)) + "</encrypt></jdpay>";
        return TestRequests.post(
                url,
                List.of(new Header("Content-Type", "application/xml; charset=UTF-8")),
                body.getBytes(StandardCharsets.UTF_8));
    }
}
