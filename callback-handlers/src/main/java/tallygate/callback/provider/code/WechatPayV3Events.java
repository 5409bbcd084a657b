package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/** Parses decrypted notifications in the WeChat Pay API v3 format. Amounts are integers in minor units. */
final class WechatPayV3Events {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);

    /** Refund notifications carry no currency: they exist for domestic payments only. */
    private static final String DEFAULT_CURRENCY = "CNY";

    private static final String SUCCESS = "SUCCESS";

    /** The provider's correctly signed self-test, which is only acknowledged. */
    private static final String SELF_TEST_PREFIX = "SECURITY_ECHO.";

    /** Types that move none of an order's money. The MALL types tell a shopping centre about its tenants' payments. */
    private static final Pattern NOTICES = Pattern.compile(
            "(PROFITSHARING|MCHTRANSFER|MCHWITHDRAW|COMPLAINT|COUPON|MALL_|MEMBERCARD"
                + "|VEHICLE|VIOLATION|FAPIAO|(ECOMMERCE_|INSURANCE_)?ENTRUST|EDU_SCHOOL_PAY|PAPAY|APPLYMENT|HIRE_POWER_BANK|RISKTRADE|BLOCKRECORD|SECURITY_ECHO).*"
                + "|.*TRANSFER\\..*|PAYSCORE\\.(?!USER_PAID).*|DISCOUNT_CARD\\.(?!USER_PAID|SETTLEMENT).*|RECHARGE\\.CLOSED");

    private WechatPayV3Events() {}

    /** What a notification says outside its encrypted resource. Empty for a self-test. */
    static List<PaymentEvent> readEnvelope(JsonValue notification) {
        String id = notification.scalarAt("/id");
        String type = notification.scalarAt("/event_type");
        return id.isEmpty() || type.startsWith(SELF_TEST_PREFIX)
                ? List.of()
                : List.of(new EventBuilder(id)
                        .type(type)
                        .occurredAt(Moments.iso(notification.scalarAt("/create_time")))
                        .build(new byte[0]));
    }

    /** One event, or one for each order of a combined payment. */
    static List<PaymentEvent> read(JsonValue notification, byte[] content, EndpointOptions options)
            throws VerificationException {
        String type = notification.scalarAt("/event_type");
        String id = EventIds.orDigest(notification.scalarAt("/id"), type.getBytes(StandardCharsets.UTF_8), content);
        JsonValue resource;
        try {
            resource = JsonReader.read(content);
        } catch (UnreadableException _) {
            return List.of(new EventBuilder(id)
                    .type(type)
                    .bizType("notice")
                    .digestField("content", new String(content, StandardCharsets.UTF_8))
                    .hold("unreadable")
                    .build(content));
        }
        checkIdentity(resource, options);
        List<JsonValue> orders =
                resource.members().getOrDefault("sub_orders", resource).elements();
        List<PaymentEvent> events = new ArrayList<>();
        for (JsonValue order : orders) {
            // Sub-orders may belong to other merchants than the one that combined them.
            if (resource.scalarAt("/combine_mchid").isEmpty()) {
                checkIdentity(order, options);
            }
            String part = order.firstScalar("/transaction_id", "/out_trade_no");
            events.add(event(id + ":" + part, type, notification, order)
                    .customer(resource.scalarAt("/combine_payer_info/openid"))
                    .build(content));
        }
        return orders.isEmpty()
                ? List.of(event(id, type, notification, resource).build(content))
                : events;
    }

    private static void checkIdentity(JsonValue content, EndpointOptions options) throws VerificationException {
        Require.identity("combine_mchid", options.merchantIds(), content.scalarAt("/combine_mchid"));
        Require.identity("combine_appid", options.appIds(), content.scalarAt("/combine_appid"));
        Require.identity("mchid", options.merchantIds(), content.scalarAt("/mchid"));
        Require.identity("sp_mchid", options.merchantIds(), content.scalarAt("/sp_mchid"));
        Require.identity("appid", options.appIds(), content.scalarAt("/appid"));
        Require.identity("sp_appid", options.appIds(), content.scalarAt("/sp_appid"));
    }

    private static EventBuilder event(String id, String type, JsonValue notification, JsonValue content) {
        EventBuilder draft = new EventBuilder(id)
                .customer(
                        content.scalarAt("/payer/openid"),
                        content.scalarAt("/payer/sp_openid"),
                        content.scalarAt("/payer/sub_openid"),
                        content.scalarAt("/openid"))
                .type(type)
                .digestField("content", content)
                .occurredAt(Moments.iso(content.scalarAt("/success_time"))
                        .or(() -> Moments.iso(notification.scalarAt("/create_time"))));
        if (type.equals("TRANSACTION.PAY_BACK")) {
            // The buyer has repaid what WeChat Pay advanced to the merchant.
            draft.movesNoMoneyIf(true).restates(Moments.iso(content.scalarAt("/success_time")));
        }
        if (type.startsWith("TRANSACTION.")) {
            return payment(draft, content);
        }
        if (type.startsWith("REFUND.")) {
            return refund(draft, type, content);
        }
        draft.bizType("notice")
                .order(content.firstScalar("/out_trade_no", "/out_order_no", "/out_bill_no", "/out_batch_no"))
                .transaction(content.firstScalar("/transaction_id", "/order_id", "/transfer_bill_no", "/batch_id"))
                .status(content.firstScalar("/state", "/status"));
        draft.freezeDigest();
        draft.movesNoMoneyIf(NOTICES.matcher(type).matches());
        if (type.equals("PAYSCORE.USER_PAID")) {
            return payScore(draft, content);
        }
        if (type.startsWith("PROFITSHARING") || type.contains("TRANSFER.")) {
            return transfer(draft, content);
        }
        return type.startsWith(SELF_TEST_PREFIX) ? draft.hold(VerificationResult.Genuine.PROBE) : draft;
    }

    /** WeChat Pay Score: a service is used first and collected later, possibly in several transactions. */
    private static EventBuilder payScore(EventBuilder draft, JsonValue content) {
        String transaction = content.firstScalar("/collection/details/0/transaction_id", "/order_id");
        content.member("collection")
                .member("details")
                .elements()
                .forEach(detail -> draft.reference(detail.scalarAt("/transaction_id")));
        draft.bizType("payment")
                .transaction(transaction)
                .amount(content.firstScalar("/collection/paid_amount", "/total_amount"), AMOUNTS, DEFAULT_CURRENCY);
        return draft.effectIf(content.scalarAt("/collection/state").equals("USER_PAID"), EffectKind.PAID, transaction);
    }

    private static EventBuilder transfer(EventBuilder draft, JsonValue content) {
        return draft.amount(
                content.firstScalar("/transfer_amount", "/receiver/amount", "/success_amount", "/total_amount"),
                AMOUNTS,
                DEFAULT_CURRENCY);
    }

    private static EventBuilder payment(EventBuilder draft, JsonValue content) {
        String transaction = content.scalarAt("/transaction_id");
        String state = content.scalarAt("/trade_state");
        draft.order(content.scalarAt("/out_trade_no"))
                .transaction(transaction)
                .status(state)
                .amount(content.firstScalar("/amount/total", "/amount/total_amount"), AMOUNTS, currency(content));
        draft.freezeDigest();
        if (state.isEmpty() && !content.scalarAt("/out_order_no").isEmpty()) {
            // Profit sharing uses the event type of payments.
            return transfer(draft, content).bizType("transfer").order(content.scalarAt("/out_order_no"));
        }
        // The cross-border API calls the transaction "id".
        String payment = content.firstScalar("/transaction_id", "/id");
        draft.transaction(payment).payment(payment);
        return draft.effectIf(state.equals(SUCCESS), EffectKind.PAID, payment)
                .movesNoMoneyIf(state.matches("NOTPAY|CLOSED|REVOKED|USERPAYING|PAYERROR|PAY_FAIL|ACCEPT(ED)?"));
    }

    private static EventBuilder refund(EventBuilder draft, String type, JsonValue content) {
        String refund = content.scalarAt("/refund_id");
        String state = content.scalarAt("/refund_status");
        draft.bizType("refund")
                .order(content.scalarAt("/out_trade_no"))
                .transaction(refund)
                .status(state)
                .amount(content.scalarAt("/amount/refund"), AMOUNTS, currency(content));
        // An ABNORMAL refund has left the merchant's account without reaching the buyer, so it is reported.
        draft.payment(content.scalarAt("/transaction_id"))
                .movesNoMoneyIf(state.startsWith("CLOSE") || state.equals("PROCESSING"));
        boolean isDone = type.equals("REFUND.SUCCESS") && state.equals(SUCCESS);
        return draft.effectIf(isDone, EffectKind.REFUNDED, refund);
    }

    private static String currency(JsonValue content) {
        return content.scalarAt("/amount/currency", DEFAULT_CURRENCY);
    }
}
