package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.CallbackResponse;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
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
import tallygate.signature.DetachedJws;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.SignatureMaker;
import tallygate.signature.WireText;

/**
 * Tpay (Poland): a detached JWS over the body, and an MD5 sum with the merchant's security code (docs-api.tpay.com).
 */
record Tpay(List<KnownKey> keys, List<Secret> securityCodes, String certificateUrlPrefix, EndpointOptions options)
        implements Scheme {
    private static final PublicKeyAlgorithm ALGORITHM = PublicKeyAlgorithm.RSA_SHA256;
    private static final String PREFIX = "https://secure.tpay.com/";
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final ZoneId POLAND = ZoneId.of("Europe/Warsaw");

    /** Never respond FALSE: it triggers a refund for merchants with two-step payments. */
    private static final Responses RESPONSES = new Responses(
                    CallbackResponse.of(200, "text/plain", "TRUE"),
                    CallbackResponse.empty(401),
                    CallbackResponse.empty(503))
            .accepting("TRUE"::equals);

    static final ProviderDefinition DEFINITION = Definition.signed(
            "tpay",
            "Tpay",
            List.of(
                    CredentialKey.required("public-key", Kind.PUBLIC_KEY, "the public key of Tpay's JWS certificate"),
                    CredentialKey.optional(
                            "secrets", Kind.SECRETS, "the merchant's security code, for the md5sum of payments"),
                    CredentialKey.optional(
                            "x5u-prefix",
                            Kind.PLAIN,
                            "required prefix of the signing certificate's URL; default: " + PREFIX),
                    KeyReader.TEST_KEY_SETTING),
            Tpay::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<KnownKey> keys = reader.publicKeys("public-key", ALGORITHM);
        List<Secret> securityCodes = reader.secrets("secrets");
        String configured = reader.text("x5u-prefix");
        // The trailing slash prevents a match with a longer host name.
        String certificateUrlPrefix =
                configured.isEmpty() ? PREFIX : configured.endsWith("/") ? configured : configured + "/";
        if (!certificateUrlPrefix.startsWith("https://")) {
            reader.problem("x5u-prefix", "must be an https URL");
        }
        var scheme = new Tpay(keys, securityCodes, certificateUrlPrefix, options);
        Optional<CallbackMaker> maker = reader.testKey(keys, ALGORITHM).map(key -> key.generator(scheme::generate));
        return () -> CodedProvider.of(scheme, RESPONSES, reader).generating(maker);
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        String text = Require.header(request, "X-JWS-Signature", Reason.SIGNATURE_MISSING);
        DetachedJws jws = DetachedJws.parse(text)
                .orElseThrow(() ->
                        new VerificationException(Reason.SIGNATURE_MALFORMED, "the header is not a detached JWS"));
        checkHeader(jws);
        KnownKey key = Require.signer(
                keys,
                candidate -> candidate.verifies(jws.signingInput(request.body()), jws.signature()),
                "no key signed the JWS over these " + request.body().length + " bytes");
        return new VerificationResult.Genuine(read(request), "", key.id(), RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return read(request);
    }

    private List<PaymentEvent> read(RawRequest request) throws VerificationException, UnreadableException {
        return List.of(
                Forms.isJson(request) ? notice(request.body()) : payment(Forms.parseUnique(request), request.body()));
    }

    /** The algorithm is what the endpoint expects, never what the header asks for. */
    private void checkHeader(DetachedJws jws) throws VerificationException {
        JsonValue header;
        try {
            header = JsonReader.read(jws.header());
        } catch (UnreadableException e) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "the JWS header is not JSON");
        }
        String algorithm = header.scalarAt("/alg");
        if (!algorithm.equals("RS256")) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED, "alg is '" + Require.sanitized(algorithm) + "', RS256 is required");
        }
        String url = header.scalarAt("/x5u");
        if (!url.startsWith(certificateUrlPrefix)) {
            throw new VerificationException(
                    Reason.CERTIFICATE_UNTRUSTED,
                    "x5u is '" + Require.sanitized(url) + "', not under " + certificateUrlPrefix);
        }
    }

    private PaymentEvent payment(FormFields fields, byte[] body) throws VerificationException {
        String transaction = fields.text("tr_id");
        if (!transaction.isEmpty() && !securityCodes.isEmpty()) {
            byte[] received = Require.decoded(WireText.HEX, Forms.signature(fields, "md5sum"), "field md5sum");
            Require.signatureMatches(
                    securityCodes.stream()
                            .anyMatch(code -> MessageDigest.isEqual(md5(fields.toMap(), code.text()), received)),
                    "none of " + securityCodes.size() + " security codes matches md5sum");
        }
        Require.identity("id", options.merchantIds(), fields.text("id"));
        return event(fields, body);
    }

    static PaymentEvent event(FormFields fields, byte[] body) {
        String transaction = fields.text("tr_id");
        String status = fields.text("tr_status");
        EventBuilder draft = new EventBuilder(
                        EventIds.orDigest(transaction.isEmpty() ? "" : transaction + ":" + status, body))
                .customer(fields.text("tr_email"))
                .type(status)
                .order(fields.text("tr_crc"))
                .transaction(transaction)
                .status(status)
                .amount(fields.text("tr_amount"), AMOUNTS, "PLN")
                .digestField("tr_paid", fields.text("tr_paid"))
                .digestField("tr_error", fields.text("tr_error"))
                .digestField("id", fields.text("id"))
                .occurredAt(Times.local(fields.text("tr_date"), Times.DASHED, POLAND))
                .test(fields.text("test_mode").equals("1"))
                .payment(transaction)
                .freezeDigest();
        // The buyer may transfer more or less than was asked.
        draft.amount(fields.firstText("tr_paid", "tr_amount"), AMOUNTS, "PLN");
        if (status.equalsIgnoreCase("CHARGEBACK")) {
            // Tpay's word for a full refund from the merchant panel.
            draft.bizType("refund").effect(EffectKind.REFUNDED, transaction);
        }
        return draft.effectIf(status.equalsIgnoreCase("TRUE"), EffectKind.PAID, transaction)
                .movesNoMoneyIf(status.equalsIgnoreCase("FALSE") || status.equalsIgnoreCase("PAID"))
                .build(body);
    }

    private static byte[] md5(Map<String, String> fields, String code) {
        return HashAlgorithm.MD5.of(Stream.of("id", "tr_id", "tr_amount", "tr_crc")
                .map(name -> fields.getOrDefault(name, ""))
                .collect(Collectors.joining("", "", code)));
    }

    /** Tokens, aliases and the like come as JSON. */
    private static PaymentEvent notice(byte[] body) throws UnreadableException {
        JsonValue notification = JsonReader.read(body);
        return new EventBuilder(EventIds.orDigest("", body))
                .type(notification.scalarAt("/type"))
                .bizType("notice")
                .movesNoMoneyIf(true)
                .digestField("notice", notification)
                .build(body);
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, SignatureMaker key) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("id", options.merchantId().orElse("12345"));
        fields.put("tr_id", event.transactionId());
        fields.put("tr_date", Times.text(at, Times.DASHED, POLAND));
        fields.put("tr_crc", event.orderId());
        fields.put("tr_amount", AMOUNTS.text(event.amountMinor().orElse(0), "PLN"));
        fields.put("tr_paid", AMOUNTS.text(event.amountMinor().orElse(0), "PLN"));
        fields.put("tr_status", event.typeOr("TRUE"));
        fields.put("tr_error", "none");
        String code = securityCodes.isEmpty() ? "" : securityCodes.getFirst().text();
        fields.put("md5sum", WireText.HEX.encode(md5(fields, code)));
        fields.put("test_mode", "0");
        RawRequest unsigned = TestRequests.form(url, fields);
        String header = "{\"alg\":\"RS256\",\"x5u\":"
                + TestRequests.quoted(certificateUrlPrefix + "x509/notifications-jws.pem") + "}";
        String jws = DetachedJws.make(header.getBytes(StandardCharsets.UTF_8), unsigned.body(), key);
        return TestRequests.post(
                url,
                List.of(
                        new Header("Content-Type", "application/x-www-form-urlencoded"),
                        new Header("X-JWS-Signature", jws)),
                unsigned.body());
    }
}
