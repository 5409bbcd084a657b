package tallygate.callback.provider.code;

import java.security.MessageDigest;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;
import tallygate.signature.WireText;

/**
 * Opayo (Sage Pay) Server. The signature is an MD5 over fixed fields, the vendor name and a security key. The response
 * tells Opayo where to send the buyer next.
 *
 * Opayo issues a security key for each transaction, whereas an endpoint holds only one. Notifications of other
 * transactions are rejected.
 *
 * @param vendor in lower case, as it is signed
 */
record Opayo(String vendor, Secret key, Responses responses) implements Scheme {
    private static final String VENDOR = "(vendor)";
    private static final String KEY = "(key)";
    /** The signed fields in their order, with placeholders for the two values that are not sent. */
    private static final List<String> SIGNED = List.of(
            "VPSTxId",
            "VendorTxCode",
            "Status",
            "TxAuthNo",
            VENDOR,
            "AVSCV2",
            KEY,
            "AddressResult",
            "PostCodeResult",
            "CV2Result",
            "GiftAid",
            "3DSecureStatus",
            "CAVV",
            "AddressStatus",
            "PayerStatus",
            "CardType",
            "Last4Digits",
            "DeclineCode",
            "ExpiryDate",
            "FraudResponse",
            "BankAuthCode",
            "ACSTransID",
            "DSTransID",
            "SchemeTraceID");

    static final ProviderDefinition DEFINITION = Definition.signed(
            "opayo",
            "Opayo (Sage Pay) Server",
            List.of(
                    CredentialKey.required(
                            "vendor",
                            Kind.SECRETS_MAYBE_EMPTY,
                            "the vendor name at Opayo; empty when it is not signed"),
                    CredentialKey.required(
                            "security-key", Kind.SECRET, "the security key from the registration response"),
                    CredentialKey.optional(
                            "redirect-url", Kind.PLAIN, "the shop's page that the buyer is sent to after payment")),
            Opayo::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        String redirect = reader.text("redirect-url");
        Responses responses = Responses.of("text/plain", response("OK", redirect), response("ERROR", redirect))
                .accepting(body -> body.startsWith("Status=OK"));
        var scheme = new Opayo(LetterCase.lower(reader.text("vendor")), reader.secret("security-key"), responses);
        return () -> CodedProvider.of(scheme, responses, reader)
                .generating(CallbackGenerator.withSecret(scheme.key, scheme::generate));
    }

    private static String response(String status, String redirect) {
        return "Status=" + status + "\r\nRedirectURL=" + redirect + "\r\nStatusDetail=";
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields fields = Forms.parseUnique(request);
        byte[] received = Require.decoded(WireText.HEX, Forms.signature(fields, "VPSSignature"), "field VPSSignature");
        Require.signatureMatches(
                MessageDigest.isEqual(signature(fields::text, key), received),
                "vendor and security-key did not sign these " + fields.fields().size()
                        + " fields; each transaction has its own security key");
        return new VerificationResult.Genuine(
                List.of(event(fields, request.body())), "", key.id(), responses.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return List.of(event(Forms.parseUnique(request), request.body()));
    }

    private byte[] signature(UnaryOperator<String> fields, Secret key) {
        String text = SIGNED.stream()
                .map(name -> name.equals(VENDOR) ? vendor : name.equals(KEY) ? key.text() : fields.apply(name))
                .collect(Collectors.joining());
        return HashAlgorithm.MD5.of(text);
    }

    /** Neither amount nor transaction type is signed, so the event has no effect. */
    private static PaymentEvent event(FormFields fields, byte[] body) {
        String transaction = fields.text("VPSTxId");
        String status = fields.text("Status");
        EventBuilder draft = new EventBuilder(
                        EventIds.orDigest(transaction.isEmpty() ? "" : transaction + ":" + status, body))
                .type(status)
                .order(fields.text("VendorTxCode"))
                .transaction(transaction)
                .status(status);
        SIGNED.forEach(name -> draft.digestField(name, fields.text(name)));
        return draft.mayMoveMoneyIf(
                        !status.matches(
                                "OK|OK"
                                    + " REPEATED|PENDING|NOTAUTHED|ABORT|REJECTED|AUTHENTICATED|REGISTERED|ERROR|INVALID|MALFORMED"))
                .booksNoMoney()
                .build(body);
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Secret key) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("VPSProtocol", "4.00");
        fields.put("VendorTxCode", event.orderId());
        fields.put("VPSTxId", event.transactionId());
        fields.put("Status", event.typeOr("OK"));
        // The notification has no amount, so vary another signed field with it.
        fields.put("TxAuthNo", Long.toString(event.amountMinor().orElse(0)));
        fields.put("CardType", "VISA");
        fields.put(
                "VPSSignature",
                LetterCase.upper(WireText.HEX.encode(signature(name -> fields.getOrDefault(name, ""), key))));
        return TestRequests.form(url, fields);
    }
}
