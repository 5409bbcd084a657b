package tallygate.callback.provider.query;

import tallygate.callback.EffectKind;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SignatureMaker;
import tallygate.signature.SignatureVerifier;
import tallygate.signature.SigningKey;
import tallygate.signature.VerificationKey;

/**
 * Queries Alipay trades ({@code alipay.trade.query}). {@code TRADE_CLOSED} means unpaid or fully refunded; the payment
 * time tells which. An unknown trade may still be paid, because it exists only once its QR code is scanned.
 */
record AlipayQuery(AlipayApi alipay) implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final PublicKeyAlgorithm ALGORITHM = PublicKeyAlgorithm.RSA_SHA256;
    private static final String NODE = "alipay_trade_query_response";
    private static final Set<String> PAID = Set.of("TRADE_SUCCESS", "TRADE_FINISHED");

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    private static final String KEY = "app-private-key";

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "alipay",
            List.of(
                    QueryDefinition.secret(KEY, "the application's own private key: for reconciliation"),
                    QueryDefinition.plain(
                            "app-certificate",
                            "in certificate mode: the application's certificate (appCertPublicKey.crt)")),
            AlipayQuery::bindKeys);

    private static Queries bindKeys(ApiKeys keys) {
        Api api = keys.api("https://openapi.alipay.com", "https://openapi-sandbox.dl.alipaydev.com");
        if (!keys.has(KEY)) {
            return Queries.NONE;
        }
        if (keys.options().appId().isEmpty()) {
            keys.problem("app-id", "is missing: required for Alipay API calls");
            return Queries.NONE;
        }
        Map<String, String> common =
                new HashMap<>(Map.of("app_id", keys.options().appId().orElseThrow()));
        if (!keys.text("app-certificate").isEmpty()) {
            keys.read("app-certificate", () -> AlipayApi.number(ProviderCertificate.read(keys.text("app-certificate"))))
                    .ifPresent(number -> common.put("app_cert_sn", number));
            common.put("alipay_root_cert_sn", rootSerialNumbers(keys));
        }
        List<SignatureVerifier> verifiers = verifiers(keys);
        Optional<SignatureMaker> maker = keys.read(KEY, () -> ALGORITHM.maker(SigningKey.read(keys.text(KEY))));
        if (maker.isPresent() && isSameKeyPair(maker.get(), verifiers)) {
            keys.problem(
                    "public-key",
                    "is the public half of " + KEY
                            + ", which does not sign notifications. Copy Alipay's public key (支付宝公钥) from the console"
                            + " instead");
            return Queries.NONE;
        }
        return maker.map(signer -> new AlipayApi(api, common, signer, verifiers))
                .map(alipay -> Queries.of(new AlipayQuery(alipay)).with(new AlipayStatements(alipay)))
                .orElse(Queries.NONE);
    }

    /** With this mix-up payments succeed but every notification is rejected, so it is reported at startup. */
    private static boolean isSameKeyPair(SignatureMaker maker, List<SignatureVerifier> verifiers) {
        byte[] probe = "whose key is this?".getBytes(StandardCharsets.UTF_8);
        byte[] signature = maker.sign(probe);
        return verifiers.stream().anyMatch(verifier -> verifier.verify(probe, signature));
    }

    /** Only RSA roots are included. */
    private static String rootSerialNumbers(ApiKeys keys) {
        return keys.credentials().texts("root-certificate").stream()
                .flatMap(text -> keys.readQuietly(() -> ProviderCertificate.readAll(text)).stream())
                .flatMap(List::stream)
                .filter(root ->
                        keys.readQuietly(() -> root.key(ALGORITHM.family())).isPresent())
                .map(AlipayApi::number)
                .collect(Collectors.joining("_"));
    }

    private static List<SignatureVerifier> verifiers(ApiKeys keys) {
        List<SignatureVerifier> verifiers = new ArrayList<>();
        for (String text : keys.credentials().texts("public-key")) {
            keys.readQuietly(() -> ALGORITHM.verifier(VerificationKey.read(ALGORITHM.family(), text)))
                    .ifPresent(verifiers::add);
        }
        for (String text : keys.credentials().texts("certificate")) {
            keys.readQuietly(() -> ALGORITHM.verifier(
                            ProviderCertificate.readAll(text).getFirst().key(ALGORITHM.family())))
                    .ifPresent(verifiers::add);
        }
        return verifiers;
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("trade_status_sync", "trade.WAIT_BUYER_PAY");
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        boolean isByTrade = !subject.transactionId().isEmpty();
        String number = isByTrade ? subject.transactionId() : subject.orderId();
        if (number.isEmpty()) {
            return new Found.NotAskable("Alipay is queried by trade or order number");
        }
        String content = "{\"" + (isByTrade ? "trade_no" : "out_trade_no") + "\":"
                + JsonWriter.quoted(number) + "}";
        return ApiResult.state(
                alipay.call("alipay.trade.query", content, tools),
                tools,
                response -> read(
                        response,
                        NODE,
                        (trade, node) -> new Found.Known(standing(trade), List.of(event(trade, node)))));
    }

    @Override
    public Found queryRefund(Subject subject, String refundNumber, QueryTools tools) throws InterruptedException {
        String content = "{\"trade_no\":%s,\"out_request_no\":%s,\"query_options\":[\"gmt_refund_pay\"]}"
                .formatted(
                        JsonWriter.quoted(subject.transactionId()),
                        JsonWriter.quoted(refundNumber));
        return ApiResult.state(
                alipay.call("alipay.trade.fastpay.refund.query", content, tools),
                tools,
                response -> read(response, "alipay_trade_fastpay_refund_query_response", AlipayQuery::refund));
    }

    /** Code 10000 means only that the query succeeded. The amount is this refund's own, unlike in a callback. */
    private static Found refund(JsonValue refund, byte[] node) {
        String status = refund.scalarAt("/refund_status");
        if (!status.equals("REFUND_SUCCESS")) {
            return new Found.NoSuch("Alipay does not report the refund as successful");
        }
        String trade = refund.scalarAt("/trade_no");
        String id = trade + ":" + refund.scalarAt("/out_request_no");
        EventDraft draft = new EventDraft(id + ":" + status)
                .type("trade." + status)
                .bizType("refund")
                .order(refund.scalarAt("/out_trade_no"))
                .transaction(trade)
                .payment(trade)
                .status(status)
                .amount(refund.scalarAt("/refund_amount"), AMOUNTS, "CNY")
                .occurredAt(time(refund.scalarAt("/gmt_refund_pay")))
                .effect(EffectKind.REFUNDED, id);
        return new Found.Known(Standing.PAID_THEN_REFUNDED, List.of(draft.build(node)));
    }

    private Found read(ApiResult.Response response, String nodeName, BiFunction<JsonValue, byte[], Found> reader)
            throws UnreadableException {
        Optional<byte[]> node = alipay.signedNode(response, nodeName);
        if (node.isEmpty()) {
            return AlipayApi.unverified(response, nodeName).found();
        }
        JsonValue trade = JsonReader.read(node.get());
        String code = trade.scalarAt("/code");
        String detail = trade.scalarAt("/sub_code");
        if (detail.equals("ACQ.TRADE_NOT_EXIST")) {
            return new Found.NoSuch("Alipay has no such trade (yet)");
        }
        if (!code.equals("10000")) {
            return new Found.Failed(
                    "Alipay returned " + code + " " + detail,
                    AlipayApi.CREDENTIAL_ERRORS.contains(code),
                    Optional.empty());
        }
        return reader.apply(trade, node.get());
    }

    private static PaymentEvent event(JsonValue trade, byte[] node) {
        String number = trade.scalarAt("/trade_no");
        String status = trade.scalarAt("/trade_status");
        EventDraft draft = new EventDraft(number + ":" + status)
                .type("trade." + status)
                .order(trade.scalarAt("/out_trade_no"))
                .transaction(number)
                .status(status)
                .amount(trade.scalarAt("/total_amount"), AMOUNTS, "CNY")
                .occurredAt(time(trade.scalarAt("/send_pay_date")));
        return draft.effectIf(PAID.contains(status), EffectKind.PAID, number).build(node);
    }

    private static Standing standing(JsonValue trade) {
        String status = trade.scalarAt("/trade_status");
        if (PAID.contains(status)) {
            return Standing.PAID;
        }
        if (status.equals("TRADE_CLOSED")) {
            return trade.scalarAt("/send_pay_date").isEmpty() ? Standing.ENDED_UNPAID : Standing.PAID_THEN_REFUNDED;
        }
        return Standing.OPEN;
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(LocalDateTime.parse(text, TIME).toInstant(ZoneOffset.ofHours(8)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
