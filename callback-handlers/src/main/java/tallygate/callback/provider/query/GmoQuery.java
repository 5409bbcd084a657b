package tallygate.callback.provider.query;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Queries GMO trades by order ({@code SearchTrade} for cards, otherwise {@code SearchTradeMulti}). The access id must
 * match the notification's. An amount change keeps the status, so the event id includes the amount.
 */
final class GmoQuery implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final Charset SHIFT_JIS = Charset.forName("Windows-31J");
    private static final String CARD = "0";
    private static final String ORDER_NUMBER = "[A-Za-z0-9-]{1,27}";

    private static final String RATE_LIMITED = "E92000001";
    private static final String NO_SUCH_ORDER = "E01110002";

    private static final Map<String, PaymentStatus> STANDINGS = Map.of(
            "CAPTURE", PaymentStatus.PAID,
            "SALES", PaymentStatus.PAID,
            "PAYSUCCESS", PaymentStatus.PAID,
            "VOID", PaymentStatus.PAID_THEN_REFUNDED,
            "RETURN", PaymentStatus.PAID_THEN_REFUNDED,
            "RETURNX", PaymentStatus.PAID_THEN_REFUNDED,
            "CANCEL", PaymentStatus.ENDED_UNPAID,
            "EXPIRED", PaymentStatus.ENDED_UNPAID,
            "PAYFAIL", PaymentStatus.ENDED_UNPAID,
            "UNPROCESSED", PaymentStatus.OPEN);

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "gmo-pg",
            List.of(
                    QueryDefinition.plain("shop-id", "the shop id (ショップID), used to query trades"),
                    QueryDefinition.secret("shop-password", "the shop's password (ショップパスワード)")),
            keys -> {
                Api api = keys.api("https://p01.mul-pay.jp", "https://pt01.mul-pay.jp");
                return keys.has("shop-id", "shop-password")
                        ? Queries.of(new GmoQuery(api, keys.text("shop-id"), keys.text("shop-password")))
                        : Queries.NONE;
            });

    private final Api api;
    private final String shopId;
    private final String shopPassword;

    GmoQuery(Api api, String shopId, String shopPassword) {
        this.api = api;
        this.shopId = shopId;
        this.shopPassword = shopPassword;
    }

    /** Card payments only: the other methods are found only together with their type. */
    @Override
    public boolean findsByOrder() {
        return true;
    }

    @Override
    public Optional<PaidOrder> paidOrder(byte[] content) {
        try {
            FormFields trade = FormFields.decode(content, StandardCharsets.UTF_8);
            return Optional.of(new PaidOrder(trade.text("OrderID"), shopId, ""))
                    .filter(paid -> !paid.order().isEmpty() && isCard(trade.text("PayType")));
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    private static boolean isCard(String method) {
        return method.isEmpty() || method.equals(CARD);
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (subject.orderId().isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.gmo-id"));
        }
        FormFields notification;
        try {
            notification = FormFields.decode(subject.request().body(), SHIFT_JIS);
        } catch (UnreadableException e) {
            return new Found.NotAskable(Sentence.of("outcome.query.gmo-form"));
        }
        String method = notification.text("PayType");
        boolean isCard = isCard(method);
        String resource = isCard ? "/payment/SearchTrade.idPass" : "/payment/SearchTradeMulti.idPass";
        String body = "ShopID=" + Api.encoded(shopId) + "&ShopPass=" + Api.encoded(shopPassword) + "&OrderID="
                + Api.encoded(subject.orderId()) + (isCard ? "" : "&PayType=" + Api.encoded(method));
        return ApiResult.queryState(
                api.postForm(resource, body),
                tools,
                response -> read(response, subject, notification.text("AccessID")));
    }

    private static Found read(ApiResult.Response response, Subject subject, String accessId)
            throws UnreadableException {
        String order = subject.orderId();
        FormFields trade = FormFields.decode(response.body(), SHIFT_JIS);
        String error = trade.text("ErrInfo");
        if (error.contains(RATE_LIMITED)) {
            return new Found.Failed(
                    Sentence.of("outcome.query.gmo-busy", RATE_LIMITED), false, Optional.of(Duration.ZERO));
        }
        if (error.contains(NO_SUCH_ORDER)
                || (!error.isEmpty() && subject.isOrderOnly() && !order.matches(ORDER_NUMBER))) {
            return new Found.NoSuch(Sentence.of("outcome.query.gmo-none"));
        }
        String status = trade.text("Status");
        if (!error.isEmpty() || status.isEmpty()) {
            // These codes concern the shop id or its password.
            boolean needsOperator = error.contains("E01010") || error.contains("E01030002");
            return new Found.Failed(
                    Sentence.of(
                            "outcome.query.named-code",
                            "GMO",
                            Sentence.status(response.status()),
                            error.replaceAll("[^A-Z0-9|]", "")),
                    needsOperator,
                    Optional.empty());
        }
        String access = trade.text("AccessID");
        if (!accessId.isEmpty() && !access.equals(accessId)) {
            return new Found.NoSuch(Sentence.of("outcome.query.gmo-access"));
        }
        // A cancelled authorisation has this status too, so the order alone does not show that money has moved.
        PaymentStatus standing = subject.isOrderOnly() && status.equals("VOID")
                ? PaymentStatus.ENDED_UNPAID
                : STANDINGS.getOrDefault(status, PaymentStatus.IN_PROGRESS);
        return new Found.Known(standing, List.of(event(trade, order, access, status)));
    }

    private static PaymentEvent event(FormFields trade, String order, String access, String status) {
        String amount = trade.text("Amount");
        String reference = access + ":" + amount;
        PaymentStatus standing = STANDINGS.getOrDefault(status, PaymentStatus.IN_PROGRESS);
        boolean isReturned = standing == PaymentStatus.PAID_THEN_REFUNDED;
        EventBuilder draft = new EventBuilder(access + ":" + status + ":" + amount)
                .type(status)
                .bizType(isReturned ? "refund" : "payment")
                .order(order)
                .transaction(trade.text("TranID"))
                .status(status)
                // GMO trades in yen and names no currency here.
                .amount(amount, AMOUNTS, "JPY")
                .digestField("access", access)
                .payment(access)
                .occurredAt(Times.local(trade.text("ProcessDate"), Times.DENSE, Times.JAPAN));
        draft.freezeDigest().amount(total(amount, trade.text("Tax")), AMOUNTS, "JPY");
        if (standing == PaymentStatus.PAID) {
            // A changed amount replaces the earlier one.
            draft.effect(EffectKind.PAID, reference).basis(PaymentFacts.Basis.RUNNING_TOTAL);
        } else if (isReturned) {
            // A cancelled authorisation has the same status, so the refund takes back only what was booked.
            draft.effect(EffectKind.REFUNDED, reference).reverses(EffectKind.PAID, "*");
        } else if (status.equals("CANCEL")) {
            draft.effect(EffectKind.PAYMENT_REVERSED, reference).reverses(EffectKind.PAID, "*");
        }
        draft.movesNoMoneyIf(true);
        // Remove the passwords that GMO includes.
        String content = trade.fields().stream()
                .filter(field -> !field.name().endsWith("Pass"))
                .map(field -> field.name() + "=" + Api.encoded(field.value()))
                .collect(Collectors.joining("&"));
        return draft.build(content.getBytes(StandardCharsets.UTF_8));
    }

    /** The buyer is charged Amount plus Tax (tax and shipping). Empty if either is unreadable. */
    private static String total(String amount, String tax) {
        if (tax.isEmpty()) {
            return amount;
        }
        return amount.matches("[0-9]{1,15}") && tax.matches("[0-9]{1,15}")
                ? Long.toString(Long.parseLong(amount) + Long.parseLong(tax))
                : "";
    }
}
