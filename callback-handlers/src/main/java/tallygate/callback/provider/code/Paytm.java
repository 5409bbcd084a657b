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
import tallygate.callback.provider.read.JsonSlice;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.BlockCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * Paytm. The signature, called a checksum, is {@code AES(sha256Hex(content + "|" + salt) + salt)} under the merchant
 * key. The content is the raw member {@code body} of a JSON notification, or the values of a form, sorted by name.
 */
record Paytm(String keyId, BlockCipher cipher, EndpointOptions options) implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final byte[] IV = "@@@@&&&&####$$$$".getBytes(StandardCharsets.US_ASCII);
    private static final String CHECKSUM = "CHECKSUMHASH";
    private static final int DIGEST_DIGITS = 64;
    private static final int SALT_CHARACTERS = 4;

    /** The form's name for each JSON field. */
    private static final Map<String, String> FORM_NAMES = Map.of(
            "orderId",
            "ORDERID",
            "txnId",
            "TXNID",
            "txnAmount",
            "TXNAMOUNT",
            "currency",
            "CURRENCY",
            "status",
            "STATUS",
            "txnDate",
            "TXNDATE",
            "txnType",
            "TXNTYPE",
            "refId",
            "REFID");

    static final ProviderDefinition DEFINITION = Definition.signed(
            "paytm",
            "Paytm",
            List.of(CredentialKey.required("merchant-key", Kind.SECRET, "the merchant key (16 characters)")),
            Paytm::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        Secret key = reader.secret("merchant-key");
        Optional<BlockCipher> cipher = reader.read("merchant-key", () -> cipher(key));
        return () -> {
            var scheme = new Paytm(key.id(), cipher.orElseThrow(), options);
            return CodedProvider.of(scheme, RESPONSES, reader)
                    .generating(CallbackGenerator.withSecret(key, scheme::generate));
        };
    }

    private static BlockCipher cipher(Secret key) {
        return BlockCipher.aesCbc(key.bytes(), IV);
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        PaymentEvent event = Forms.isJson(request)
                ? verifyJson(request.body())
                : verifyForm(Forms.parseUnique(request), request.body());
        return new VerificationResult.Genuine(List.of(event), "", keyId, RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return List.of(
                Forms.isJson(request)
                        ? readJson(JsonReader.read(request.body()), request.body())
                        : readForm(Forms.parseUnique(request), request.body()));
    }

    private PaymentEvent verifyJson(byte[] body) throws VerificationException, UnreadableException {
        JsonValue notification = JsonReader.read(body);
        String checksum = Require.signature(notification, "/head/signature");
        byte[] signed = JsonSlice.member(body, "body")
                .orElseThrow(() -> new VerificationException(Reason.BODY_MALFORMED, "member body is missing"));
        verifyChecksum(checksum, signed);
        return readJson(notification, body);
    }

    private PaymentEvent readJson(JsonValue notification, byte[] body) throws VerificationException {
        Require.identity("mid", options.merchantIds(), notification.scalarAt("/body/mid"));
        return event(name -> notification.scalarAt("/body/" + name), body);
    }

    private PaymentEvent verifyForm(FormFields fields, byte[] body) throws VerificationException {
        String checksum = Forms.signature(fields, CHECKSUM);
        verifyChecksum(checksum, signedValues(fields.toMap()));
        return readForm(fields, body);
    }

    private PaymentEvent readForm(FormFields fields, byte[] body) throws VerificationException {
        Require.identity("MID", options.merchantIds(), fields.text("MID"));
        return event(name -> fields.text(FORM_NAMES.getOrDefault(name, name)), body);
    }

    /** The values joined with bars, sorted by name. Paytm's SDKs sign the text {@code null} as an empty value. */
    private static byte[] signedValues(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .filter(field -> !field.getKey().equals(CHECKSUM))
                        .map(field -> field.getValue().equals("null") ? "" : field.getValue())
                        .collect(Collectors.joining("|"))
                        .getBytes(StandardCharsets.UTF_8);
    }

    /** The checksum decrypts to a digest and its salt. A decryption failure means a different key. */
    private void verifyChecksum(String checksum, byte[] signed) throws VerificationException {
        byte[] ciphertext = Require.decoded(WireText.BASE64, checksum, "the checksum");
        String digestAndSalt = cipher.decrypt(ciphertext)
                .map(plain -> new String(plain, StandardCharsets.ISO_8859_1))
                .filter(text -> text.length() == DIGEST_DIGITS + SALT_CHARACTERS)
                .orElseThrow(() -> new VerificationException(
                        Reason.SIGNATURE_MISMATCH, "the merchant-key cannot decrypt the checksum"));
        String salt = digestAndSalt.substring(DIGEST_DIGITS);
        byte[] expected = digest(signed, salt).getBytes(StandardCharsets.US_ASCII);
        byte[] received = digestAndSalt.substring(0, DIGEST_DIGITS).getBytes(StandardCharsets.ISO_8859_1);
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

    /**
     * Paytm sends no event id, so the order or refund and its status identify the event.
     *
     * @param field looks up a value by its JSON name
     */
    static PaymentEvent event(UnaryOperator<String> field, byte[] body) {
        String order = field.apply("orderId");
        String transaction = field.apply("txnId");
        String status = field.apply("status");
        String refundId = field.apply("refId");
        String type = field.apply("txnType");
        String currency = field.apply("currency");
        boolean isRefund = !refundId.isEmpty();
        String subject = isRefund ? refundId : order;
        EventBuilder draft = new EventBuilder(EventIds.orDigest(subject.isEmpty() ? "" : subject + ":" + status, body))
                .type(type.isEmpty() ? "SALE" : type)
                .bizType(isRefund ? "refund" : "payment")
                .order(order)
                .transaction(transaction)
                .status(status)
                .amount(
                        field.apply(isRefund ? "refundAmount" : "txnAmount"),
                        AMOUNTS,
                        currency.isEmpty() ? "INR" : currency)
                .digestField("refId", refundId)
                .payment(transaction)
                .occurredAt(Times.local(field.apply("txnDate"), Times.DASHED, Times.INDIA));
        if (status.equals("TXN_SUCCESS")) {
            draft.effect(isRefund ? EffectKind.REFUNDED : EffectKind.PAID, isRefund ? refundId : transaction);
        } else if (isRefund
                && status.isEmpty()
                && !field.apply("userCreditInitiateTimestamp").isEmpty()) {
            // The "Success Refund" webhook has no status, only the time of the credit. It gets an id of its own,
            // because the later notification with the bank's reference number has no status either.
            draft.replaceId(refundId + ":credited").effect(EffectKind.REFUNDED, refundId);
        }
        // Anything else is a pending or failed payment, or a refund's acceptance, failure or bank reference.
        return draft.movesNoMoneyIf(true).build(body);
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Secret key) {
        Map<String, String> body = new LinkedHashMap<>();
        body.put("mid", options.merchantId().orElse("TESTMI00000000000000"));
        body.put("orderId", event.orderId());
        body.put("txnId", event.transactionId());
        body.put("txnAmount", AMOUNTS.text(event.amountMinor().orElse(0), "INR"));
        body.put("currency", "INR");
        body.put("status", "TXN_SUCCESS");
        body.put("txnType", event.typeOr("SALE"));
        body.put("txnDate", Times.text(at, Times.DASHED, Times.INDIA));
        String json = body.entrySet().stream()
                .map(field -> TestRequests.quoted(field.getKey()) + ": " + TestRequests.quoted(field.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
        String salt = TestRequests.nonce(event, "salt", SALT_CHARACTERS);
        String checksum = checksum(cipher(key), json.getBytes(StandardCharsets.UTF_8), salt);
        return TestRequests.json(
                url,
                List.of(),
                "{\"head\":{\"signature\":" + TestRequests.quoted(checksum) + "},\"body\":" + json + "}");
    }
}
