package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.WireText;

/**
 * Douyin mini-program guarantee payments: SHA-1 over the sorted values and a token; the content is JSON inside JSON.
 */
record DouyinMini(List<Secret> tokens, EndpointOptions options) implements Scheme {
    private static final Responses RESPONSES = Responses.of(
                    "application/json",
                    "{\"err_no\":0,\"err_tips\":\"success\"}",
                    "{\"err_no\":400,\"err_tips\":\"business fail\"}")
            .accepting(body -> Responses.json(body, "/err_no").equals("0"));
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);

    static final ProviderDefinition DEFINITION = Definition.signed(
            "douyin-mini",
            "Douyin mini-program payments (抖音小程序担保支付)",
            List.of(CredentialKey.required(
                    "secrets", Kind.SECRETS, "the token set for callbacks in the developer console")),
            DouyinMini::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        var scheme = new DouyinMini(reader.secrets("secrets"), options);
        return () -> CodedProvider.of(scheme, RESPONSES, reader)
                .generating(CallbackGenerator.withSecret(scheme.tokens.getFirst(), scheme::generate)
                        .signingTime(options.tolerance().isPresent()));
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        JsonValue outer = JsonReader.read(Require.signedBody(request));
        byte[] signature =
                Require.decoded(WireText.HEX, Require.signature(outer, "/msg_signature"), "member msg_signature");
        String timestamp = outer.scalarAt("/timestamp");
        String nonce = outer.scalarAt("/nonce");
        String message = outer.scalarAt("/msg");
        Secret token = Require.signer(
                tokens,
                t -> MessageDigest.isEqual(digest(timestamp, nonce, message, t), signature),
                "none of " + tokens.size() + " tokens signed the msg of " + message.length() + " characters");
        ReplayWindow.checkIfConfigured(options, Moments.epochSeconds(timestamp), at, "the timestamp is not a number");
        return new VerificationResult.Genuine(read(outer), "", token.id(), RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return read(JsonReader.read(request.body()));
    }

    private List<PaymentEvent> read(JsonValue outer) throws VerificationException, UnreadableException {
        String message = outer.scalarAt("/msg");
        JsonValue content = JsonReader.read(message);
        Require.identity("appid", options.appIds(), content.scalarAt("/appid"));
        Require.identity("seller_uid", options.merchantIds(), content.scalarAt("/seller_uid"));
        return List.of(event(outer.scalarAt("/type"), content, message.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] digest(String timestamp, String nonce, String message, Secret token) {
        String text =
                Stream.of(timestamp, nonce, message, token.text()).sorted().collect(Collectors.joining());
        return HashAlgorithm.SHA1.of(text);
    }

    static PaymentEvent event(String type, JsonValue content, byte[] bytes) {
        String status = content.scalarAt("/status");
        boolean isDone = status.equals("SUCCESS");
        if (type.equals("refund")) {
            String refund = content.scalarAt("/refund_no");
            EventBuilder draft = draft(refund, type, content, bytes)
                    .bizType("refund")
                    .payment(content.scalarAt("/order_id"))
                    .transaction(refund)
                    .amount(content.scalarAt("/refund_amount"), AMOUNTS, "CNY");
            return draft.effectIf(isDone, EffectKind.REFUNDED, refund)
                    .movesNoMoneyIf(!isDone)
                    .build(bytes);
        }
        boolean isPayment = type.equals("payment");
        String order = content.scalarAt("/order_id");
        String id = isPayment ? order : type + ":" + order + ":" + content.scalarAt("/settle_no");
        EventBuilder draft = draft(order.isEmpty() ? "" : id, type, content, bytes)
                .bizType(isPayment ? "payment" : "notice")
                .transaction(order)
                .amount(content.scalarAt("/total_amount"), AMOUNTS, "CNY");
        // The type is not signed: a relabelled refund or settlement must not take the effect of the payment.
        boolean isFollowUp = !content.firstScalar("/refund_no", "/settle_no").isEmpty();
        return draft.effectIf(isPayment && isDone && !isFollowUp, EffectKind.PAID, order)
                .movesNoMoneyIf(!isDone || type.matches("settle|withdraw"))
                .build(bytes);
    }

    private static EventBuilder draft(String id, String type, JsonValue content, byte[] bytes) {
        return new EventBuilder(EventIds.orDigest(id, bytes))
                .type(type)
                .order(content.scalarAt("/cp_orderno"))
                .status(content.scalarAt("/status"))
                .digestField("content", content.without(Set.of("paid_at")))
                .occurredAt(Moments.epochSeconds(content.scalarAt("/paid_at")));
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, Secret token) {
        String type = event.typeOr("payment");
        boolean isRefund = type.equals("refund");
        String message = event.contentOr(TestRequests.fillJson(
                """
                {"appid":%s,"seller_uid":%s,"cp_orderno":%s,%s:%s,%s:%s,"status":"SUCCESS","paid_at":%s}\
                """,
                options.appId().orElse("tt0000000000000001"),
                options.merchantId().orElse("70000000000000000001"),
                event.orderId(),
                isRefund ? "refund_no" : "order_id",
                event.transactionId(),
                isRefund ? "refund_amount" : "total_amount",
                event.amountMinor().orElse(0),
                at.getEpochSecond()));
        String timestamp = Long.toString(at.getEpochSecond());
        String nonce = TestRequests.nonce(event, timestamp, 8);
        String signature = WireText.HEX.encode(digest(timestamp, nonce, message, token));
        String body = TestRequests.fillJson("""
            {"msg":%s,"msg_signature":%s,"nonce":%s,"timestamp":%s,"type":%s}\
            """, message, signature, nonce, timestamp, type);
        return TestRequests.json(url, List.of(), body);
    }
}
