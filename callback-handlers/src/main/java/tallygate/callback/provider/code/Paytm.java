package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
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
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonSlice;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.BlockCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * Paytm: the checksum is an AES-encrypted salted digest. It covers the raw bytes of {@code body} in JSON, and the
 * sorted values in forms.
 */
final class Paytm implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final byte[] IV = "@@@@&&&&####$$$$".getBytes(StandardCharsets.US_ASCII);
    private static final String CHECKSUM = "CHECKSUMHASH";
    private static final int DIGEST_DIGITS = 64;
    private static final int SALT_CHARACTERS = 4;

    static final ProviderDefinition DEFINITION = Definition.signed(
            "paytm",
            "Paytm",
            List.of(CredentialKey.required("merchant-key", Kind.SECRET, "the merchant key (16 characters)")),
            Paytm::bindKeys);

    private final String keyId;
    private final BlockCipher cipher;
    private final EndpointOptions options;

    private Paytm(String keyId, BlockCipher cipher, EndpointOptions options) {
        this.keyId = keyId;
        this.cipher = cipher;
        this.options = options;
    }

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        String key = reader.secret("merchant-key");
        Optional<BlockCipher> cipher = reader.read("merchant-key", () -> cipher(key));
        return () -> {
            CallbackMaker maker = new CallbackGenerator<>(
                    cipher.orElseThrow(),
                    () -> cipher(Forger.secret(key)),
                    false,
                    (event, url, at, own) -> generate(options, event, url, at, own));
            Paytm scheme = new Paytm(KeyReader.secretId(key), cipher.orElseThrow(), options);
            return CodedProvider.of(scheme, RESPONSES, reader, Optional.of(maker));
        };
    }

    private static BlockCipher cipher(String key) {
        return BlockCipher.aesCbc(key.getBytes(StandardCharsets.UTF_8), IV);
    }

    @Override
    public Judgement verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        boolean isJson = request.body().length > 0 && request.body()[0] == '{';
        PaymentEvent event = isJson ? json(request.body()) : form(Forms.parseUnique(request), request.body());
        return new Judgement.Genuine(List.of(event), "", keyId, RESPONSES.success());
    }

    private PaymentEvent json(byte[] body) throws VerificationException, UnreadableException {
        JsonValue notification = JsonReader.read(body);
        String checksum = Require.signature(notification, "/head/signature");
        byte[] signed = JsonSlice.member(body, "body")
                .orElseThrow(() -> new VerificationException(Reason.BODY_MALFORMED, "member body is missing"));
        check(checksum, signed);
        Require.identity("mid", options.merchantId(), notification.scalarAt("/body/mid"));
        return event(name -> notification.scalarAt("/body/" + name), body);
    }

    private PaymentEvent form(FormFields fields, byte[] body) throws VerificationException {
        String checksum = Forms.signature(fields, CHECKSUM);
        check(checksum, values(TestRequests.ordered(fields)));
        Require.identity("MID", options.merchantId(), fields.text("MID"));
        Map<String, String> names = Map.of(
                "orderId", "ORDERID",
                "txnId", "TXNID",
                "txnAmount", "TXNAMOUNT",
                "currency", "CURRENCY",
                "status", "STATUS",
                "txnDate", "TXNDATE",
                "txnType", "TXNTYPE",
                "refId", "REFID");
        return event(name -> fields.text(names.getOrDefault(name, name)), body);
    }

    private static byte[] values(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .filter(field -> !field.getKey().equals(CHECKSUM))
                        .map(field -> field.getValue().equals("null") ? "" : field.getValue())
                        .collect(Collectors.joining("|"))
                        .getBytes(StandardCharsets.UTF_8);
    }

    /** The checksum decrypts to a digest and its salt. A decryption failure means a different key. */
    private void check(String checksum, byte[] signed) throws VerificationException {
        byte[] ciphertext = Require.decoded(WireText.BASE64, checksum, "the checksum");
        String opened = cipher.decrypt(ciphertext)
                .map(plain -> new String(plain, StandardCharsets.ISO_8859_1))
                .filter(text -> text.length() == DIGEST_DIGITS + SALT_CHARACTERS)
                .orElseThrow(() -> new VerificationException(
                        Reason.SIGNATURE_MISMATCH, "the merchant-key cannot decrypt the checksum"));
        String salt = opened.substring(DIGEST_DIGITS);
        byte[] expected = digest(signed, salt).getBytes(StandardCharsets.US_ASCII);
        byte[] received = opened.substring(0, DIGEST_DIGITS).getBytes(StandardCharsets.ISO_8859_1);
        Require.signatureMatches(
                MessageDigest.isEqual(expected, received),
                "the checksum does not match these " + signed.length + " bytes");
    }

    private static String digest(byte[] signed, String salt) {
        return HashAlgorithm.SHA256.hex(signed, ("|" + salt).getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String checksum(BlockCipher cipher, byte[] signed, String salt) {
        return WireText.BASE64.encode(
                cipher.encrypt((digest(signed, salt) + salt).getBytes(StandardCharsets.US_ASCII)));
    }

    static PaymentEvent event(UnaryOperator<String> fields, byte[] body) {
        String order = fields.apply("orderId");
        String status = fields.apply("status");
        String refund = fields.apply("refId");
        String type = fields.apply("txnType").isEmpty() ? "SALE" : fields.apply("txnType");
        String subject = refund.isEmpty() ? order : refund;
        String transaction = fields.apply("txnId");
        String currency = fields.apply("currency");
        EventDraft draft = new EventDraft(EventIds.orDigest(subject.isEmpty() ? "" : subject + ":" + status, body))
                .type(type)
                .bizType(refund.isEmpty() ? "payment" : "refund")
                .order(order)
                .transaction(transaction)
                .status(status)
                .amount(
                        refund.isEmpty() ? fields.apply("txnAmount") : fields.apply("refundAmount"),
                        AMOUNTS,
                        currency.isEmpty() ? "INR" : currency)
                .counting("refId", refund)
                .payment(transaction)
                .occurredAt(Times.local(fields.apply("txnDate"), Times.DASHED, Times.INDIA));
        if (status.equals("TXN_SUCCESS")) {
            draft.effect(refund.isEmpty() ? "paid" : "refunded", refund.isEmpty() ? transaction : refund);
        } else if (!refund.isEmpty()
                && status.isEmpty()
                && !fields.apply("userCreditInitiateTimestamp").isEmpty()) {
            // The Success Refund webhook has no status. Nor has the ARN notification, which would share its id.
            draft.replaceId(refund + ":credited").effect("refunded", refund);
        }
        // The other refund notifications report its acceptance, its failure or its bank reference.
        return draft.movesNoMoneyIf(true).build(body);
    }

    private static RawRequest generate(
            EndpointOptions options, SampleEvent event, String url, Instant at, BlockCipher key) {
        Map<String, String> body = new LinkedHashMap<>();
        body.put("mid", options.merchantId().orElse("TESTMI00000000000000"));
        body.put("orderId", event.orderId());
        body.put("txnId", event.transactionId());
        body.put("txnAmount", AMOUNTS.text(event.amountMinor().orElse(0), "INR"));
        body.put("currency", "INR");
        body.put("status", "TXN_SUCCESS");
        body.put("txnType", event.type().isEmpty() ? "SALE" : event.type());
        body.put("txnDate", Times.text(at, Times.DASHED, Times.INDIA));
        String json = body.entrySet().stream()
                .map(field -> TestRequests.quoted(field.getKey()) + ": " + TestRequests.quoted(field.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
        String salt = TestRequests.nonce(event, "salt", SALT_CHARACTERS);
        String checksum = checksum(key, json.getBytes(StandardCharsets.UTF_8), salt);
        return TestRequests.json(
                url,
                List.of(),
                "{\"head\":{\"signature\":" + TestRequests.quoted(checksum) + "},\"body\":" + json + "}");
    }
}
