package tallygate.callback.provider.query;

import tallygate.callback.provider.read.WechatSigning;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.CertificateDownload;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.AeadCipher;
import tallygate.signature.AesGcm;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SignatureVerifier;
import tallygate.signature.SigningKey;
import tallygate.signature.Sm4Gcm;
import tallygate.signature.VerificationKey;

/**
 * Queries WeChat Pay orders and refunds (API v3). {@code REFUND} means paid with a refund started. An unpaid order can
 * only be found by the merchant's order number.
 */
record WechatQuery(WechatApi wechat, List<String> subMerchants, boolean prefersTransactionId) implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final String MERCHANT_ID = "merchant-id";
    private static final String SERIAL = "merchant-serial";
    private static final String KEY = "merchant-private-key";
    private static final int SM4_KEY_BYTES = 16;
    private static final Set<String> PAID = Set.of("SUCCESS", "REFUND");
    private static final Set<String> ENDED = Set.of("CLOSED", "REVOKED", "PAYERROR");

    static final QueryDefinition DEFINITION = definition(new Dialect(
            "wechatpay-v3",
            "WECHATPAY2-SHA256-RSA2048",
            PublicKeyAlgorithm.RSA_SHA256,
            "/v3/certificates",
            AesGcm::new));
    static final QueryDefinition DEFINITION_SM = definition(new Dialect(
            "wechatpay-v3-sm",
            "WECHATPAY2-SM2-WITH-SM3",
            PublicKeyAlgorithm.SM2_SM3,
            "/v3/certificates?algorithm_type=SM2",
            key -> new Sm4Gcm(Arrays.copyOf(HashAlgorithm.SM3.of(key), SM4_KEY_BYTES))));

    /** The differences between the RSA and SM variants. */
    private record Dialect(
            String provider,
            String scheme,
            PublicKeyAlgorithm algorithm,
            String certificates,
            Function<byte[], AeadCipher> cipher) {}

    private static QueryDefinition definition(Dialect dialect) {
        return new QueryDefinition(
                dialect.provider,
                List.of(
                        QueryDefinition.plain(
                                SERIAL, "the serial number of the merchant's own API certificate: for reconciliation"),
                        QueryDefinition.secret(KEY, "the merchant's own API private key (apiclient_key.pem)"),
                        QueryDefinition.plain(
                                "sub-merchant-ids",
                                "for partners: the sub-merchants under which an order is looked up, in turn"),
                        QueryDefinition.DOWNLOAD),
                keys -> bindKeys(keys, dialect));
    }

    private static Queries bindKeys(ApiKeys keys, Dialect dialect) {
        boolean downloads = keys.downloadsCertificates();
        Optional<WechatApi> wechat = wechat(keys, dialect.scheme, dialect.algorithm);
        if (downloads && wechat.isEmpty() && keys.problems().isEmpty()) {
            keys.problem(CertificateDownload.KEY, "needs merchant-id, " + SERIAL + " and " + KEY + " to call the API");
        }
        if (wechat.isEmpty()) {
            return Queries.NONE;
        }
        byte[] apiKey = keys.text("api-v3-key").getBytes(StandardCharsets.UTF_8);
        Optional<CertificateSource> source = downloads
                ? keys.readQuietly(() -> dialect.cipher.apply(apiKey))
                        .map(cipher ->
                                new WechatCertificates(wechat.get(), dialect.algorithm, cipher, dialect.certificates))
                : Optional.empty();
        List<String> subMerchants = keys.credentials().texts("sub-merchant-ids");
        // Order numbers can repeat across sub-merchants, and with order-field they are not WeChat Pay's out_trade_no.
        boolean prefersTransactionId =
                subMerchants.size() > 1 || keys.credentials().names().contains("order-field");
        return Queries.of(new WechatQuery(wechat.get(), subMerchants, prefersTransactionId))
                .with(source)
                .with(new WechatStatements(wechat.get()));
    }

    /** The API with the merchant's credentials; empty without them. */
    static Optional<WechatApi> wechat(ApiKeys keys, String scheme, PublicKeyAlgorithm algorithm) {
        Api api = keys.api(WechatApi.LIVE, WechatApi.LIVE);
        if (!keys.has(SERIAL, KEY)) {
            return Optional.empty();
        }
        if (keys.text(MERCHANT_ID).isEmpty()) {
            keys.problem(MERCHANT_ID, "is missing: required for WeChat Pay API calls");
            return Optional.empty();
        }
        return keys.read(KEY, () -> algorithm.maker(SigningKey.read(keys.text(KEY))))
                .map(maker -> new WechatApi(
                        api,
                        scheme,
                        new WechatApi.Merchant(keys.text(MERCHANT_ID), keys.text(SERIAL), maker),
                        platform(keys, algorithm)));
    }

    /** Callback keys also verify responses. Their errors are reported when the callback verifier is bound. */
    private static Map<String, SignatureVerifier> platform(ApiKeys keys, PublicKeyAlgorithm algorithm) {
        Map<String, SignatureVerifier> platform = new HashMap<>();
        keys.credentials()
                .byId("public-keys")
                .forEach((id, text) -> keys.readQuietly(
                                () -> algorithm.verifier(VerificationKey.read(algorithm.family(), text)))
                        .ifPresent(verifier -> platform.put(WechatSigning.normalizeKeyId(id), verifier)));
        keys.credentials()
                .byId("certificates")
                .forEach((id, text) -> keys.readQuietly(() -> algorithm.verifier(
                                ProviderCertificate.read(text).key(algorithm.family())))
                        .ifPresent(verifier -> platform.put(WechatSigning.normalizeKeyId(id), verifier)));
        return platform;
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("TRANSACTION.USERPAYING", "TRANSACTION.ACCEPT", "TRANSACTION.NOTPAY");
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (subject.orderId().isEmpty() && subject.transactionId().isEmpty()) {
            return new Found.NotAskable("WeChat Pay is queried by order or transaction number");
        }
        Found result = new Found.NoSuch("WeChat Pay has no such order of this merchant");
        for (String resource : resources(subject)) {
            Found found = query(resource, tools, WechatQuery::payment);
            if (found instanceof Found.Known) {
                return found;
            }
            if (found instanceof Found.Failed) {
                result = found;
            }
        }
        if (result instanceof Found.NoSuch && !subject.orderId().isEmpty()) {
            // Merchants without combined payments get an error here, which says nothing about the order.
            Found combined = query(
                    "/v3/combine-transactions/out-trade-no/" + Api.encoded(subject.orderId()),
                    tools,
                    WechatQuery::combined);
            return combined instanceof Found.Known ? combined : result;
        }
        return result;
    }

    @Override
    public Found queryRefund(Subject subject, String refundNumber, QueryTools tools) throws InterruptedException {
        String path = "/v3/refund/domestic/refunds/" + Api.encoded(refundNumber);
        Found result = new Found.NoSuch("WeChat Pay has no such refund");
        for (String resource : subMerchants.isEmpty()
                ? List.of(path)
                : subMerchants.stream()
                        .map(sub -> path + "?sub_mchid=" + Api.encoded(sub))
                        .toList()) {
            Found found = query(resource, tools, response -> refund(response, subject.transactionId()));
            if (found instanceof Found.Known) {
                return found;
            }
            if (found instanceof Found.Failed) {
                result = found;
            }
        }
        return result;
    }

    private static Found refund(ApiResult.Response response, String payment) throws UnreadableException {
        JsonValue refund = response.json();
        String id = refund.scalarAt("/refund_id");
        if (response.status() != 404 && (!response.isFound() || id.isEmpty())) {
            return Found.Failed.later("WeChat Pay responded HTTP " + response.status() + " without the refund");
        }
        if (!refund.scalarAt("/transaction_id").equals(payment)) {
            return new Found.NoSuch("WeChat Pay has no such refund of this payment");
        }
        String status = refund.scalarAt("/status");
        String currency = refund.scalarAt("/amount/currency");
        EventDraft draft = new EventDraft(id + ":" + status)
                .type("REFUND." + status)
                .bizType("refund")
                .order(refund.scalarAt("/out_trade_no"))
                .transaction(payment)
                .payment(payment)
                .status(status)
                .amount(refund.scalarAt("/amount/refund"), AMOUNTS, currency.isEmpty() ? "CNY" : currency)
                .occurredAt(Moments.iso(refund.scalarAt("/success_time")));
        return status.equals("SUCCESS")
                ? new Found.Known(
                        Standing.PAID_THEN_REFUNDED,
                        List.of(draft.effect(EffectKind.REFUNDED, id).build(response.body())))
                : new Found.Known(
                        Standing.IN_PROGRESS,
                        List.of(draft.movesNoMoneyIf(status.equals("CLOSED")).build(response.body())));
    }

    private List<String> resources(Subject subject) {
        String merchant = Api.encoded(wechat.merchant().id());
        boolean isById = subject.orderId().isEmpty()
                || (prefersTransactionId && !subject.transactionId().isEmpty());
        String path = isById
                ? "id/" + Api.encoded(subject.transactionId())
                : "out-trade-no/" + Api.encoded(subject.orderId());
        return subMerchants.isEmpty()
                ? List.of("/v3/pay/transactions/" + path + "?mchid=" + merchant)
                : subMerchants.stream()
                        .map(sub -> "/v3/pay/partner/transactions/" + path + "?sp_mchid=" + merchant + "&sub_mchid="
                                + Api.encoded(sub))
                        .toList();
    }

    private static Found combined(ApiResult.Response response) throws UnreadableException {
        List<PaymentEvent> events = response.json().member("sub_orders").elements().stream()
                .map(order -> event(order, response.body()))
                .toList();
        return events.isEmpty()
                ? new Found.NoSuch("WeChat Pay has no such combined order")
                : new Found.Known(standing(events.getFirst().status()), events);
    }

    private Found query(String resource, QueryTools tools, ApiResult.Reader reader) throws InterruptedException {
        return ApiResult.state(wechat.get(resource, tools), tools, response -> {
            Optional<String> error =
                    wechat.verificationError(response, tools.clock().instant());
            return error.isPresent() ? Found.Failed.later("WeChat Pay: " + error.get()) : reader.read(response);
        });
    }

    private static Found payment(ApiResult.Response response) throws UnreadableException {
        JsonValue order = response.json();
        if (response.status() == 404
                && Set.of("ORDER_NOT_EXIST", "ORDERNOTEXIST", "RESOURCE_NOT_EXISTS")
                        .contains(order.scalarAt("/code"))) {
            return new Found.NoSuch("WeChat Pay has no such order of this merchant");
        }
        String state = order.scalarAt("/trade_state");
        if (!response.isFound() || state.isEmpty()) {
            return Found.Failed.later("WeChat Pay returned HTTP " + response.status() + " " + order.scalarAt("/code")
                    + " without the order");
        }
        return new Found.Known(standing(state), List.of(event(order, response.body())));
    }

    private static PaymentEvent event(JsonValue order, byte[] body) {
        String state = order.scalarAt("/trade_state");
        String number = order.firstScalar( "/transaction_id", "/out_trade_no");
        String currency = order.scalarAt("/amount/currency");
        EventDraft draft = new EventDraft(number + ":" + state)
                .type("TRANSACTION." + state)
                .order(order.scalarAt("/out_trade_no"))
                .transaction(order.scalarAt("/transaction_id"))
                .status(state)
                .amount(
                        order.firstScalar( "/amount/total", "/amount/total_amount"),
                        AMOUNTS,
                        currency.isEmpty() ? "CNY" : currency)
                .occurredAt(Moments.iso(order.scalarAt("/success_time")));
        return draft.effectIf(PAID.contains(state), EffectKind.PAID, order.scalarAt("/transaction_id")).build(body);
    }

    private static Standing standing(String state) {
        if (PAID.contains(state)) {
            return state.equals("SUCCESS") ? Standing.PAID : Standing.PAID_THEN_REFUNDED;
        }
        if (ENDED.contains(state)) {
            return Standing.ENDED_UNPAID;
        }
        return state.equals("NOTPAY") ? Standing.OPEN : Standing.IN_PROGRESS;
    }
}
