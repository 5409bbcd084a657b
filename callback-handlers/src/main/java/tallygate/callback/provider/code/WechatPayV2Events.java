package tallygate.callback.provider.code;

import java.util.ArrayList;
import java.util.List;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.XmlElement;

/**
 * Parses WeChat Pay v2 notifications. They have no event id, so the transaction, or the refund and its status,
 * identifies them.
 */
final class WechatPayV2Events {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final String SUCCESS = "SUCCESS";

    private WechatPayV2Events() {}

    /** One event, or one for each order of a combined payment. */
    static List<PaymentEvent> payments(XmlElement notification, byte[] body) {
        String state = notification.textAt("trade_state");
        boolean isPaid = notification.textAt("return_code").equals(SUCCESS)
                && notification.textAt("result_code").equals(SUCCESS)
                && (state.isEmpty() || state.equals(SUCCESS));
        if (!notification.textAt("sub_order_list").isEmpty()) {
            return combined(notification, body, isPaid);
        }
        String transaction = notification.textAt("transaction_id");
        EventBuilder draft = draft(notification, body).payment(transaction);
        if (!notification.textAt("change_type").isEmpty()) {
            draft.type("contract")
                    .bizType("mandate")
                    .order(notification.textAt("contract_code"))
                    .transaction(notification.textAt("contract_id"))
                    .status(notification.textAt("change_type"));
        } else if (isPaid) {
            draft.effect(EffectKind.PAID, transaction);
        } else if (!state.isEmpty()) {
            draft.status(state);
            if (!transaction.isEmpty()) {
                // A deduction that is pending or failed can still succeed under the same transaction.
                draft.replaceId(transaction + ":" + state);
            }
        }
        return List.of(draft.movesNoMoneyIf(!isPaid && !state.equals("REFUND")).build(body));
    }

    private static List<PaymentEvent> combined(XmlElement notification, byte[] body, boolean isPaid) {
        List<PaymentEvent> events = new ArrayList<>();
        for (JsonValue order : subOrders(notification)) {
            String transaction = order.scalarAt("/transaction_id");
            events.add(draft(notification, body)
                    .replaceId(
                            isPaid && !transaction.isEmpty()
                                    ? transaction
                                    : order.scalarAt("/out_trade_no") + ":unpaid")
                    .customer(order.scalarAt("/openid"))
                    .order(order.scalarAt("/out_trade_no"))
                    .transaction(transaction)
                    .amount(order.scalarAt("/total_fee"), AMOUNTS, currency(order.scalarAt("/fee_type")))
                    .occurredAt(Times.local(order.scalarAt("/time_end"), Times.DENSE, Times.CHINA))
                    .effectIf(isPaid, EffectKind.PAID, transaction)
                    .movesNoMoneyIf(!isPaid)
                    .build(body));
        }
        return events.isEmpty()
                ? List.of(draft(notification, body).hold("unreadable").build(body))
                : events;
    }

    /** The element holds JSON. */
    private static List<JsonValue> subOrders(XmlElement notification) {
        return JsonReader.readOrNothing(notification.textAt("sub_order_list"))
                .member("order_list")
                .elements();
    }

    private static EventBuilder draft(XmlElement notification, byte[] body) {
        String transaction = notification.textAt("transaction_id");
        return new EventBuilder(EventIds.orDigest(transaction, body))
                .customer(notification.textAt("openid"), notification.textAt("sub_openid"))
                .type("payment")
                .order(notification.textAt("out_trade_no"))
                .transaction(transaction)
                .status(notification.textAt("result_code"))
                .amount(notification.textAt("total_fee"), AMOUNTS, currency(notification.textAt("fee_type")))
                .digestField("mch_id", notification.textAt("mch_id"))
                .digestField("appid", notification.textAt("appid"))
                .digestField("attach", notification.textAt("attach"))
                .digestField("cash_fee", notification.textAt("cash_fee"))
                .occurredAt(Times.local(notification.textAt("time_end"), Times.DENSE, Times.CHINA))
                .freezeDigest();
    }

    private static String currency(String written) {
        return written.isEmpty() ? "CNY" : written;
    }

    static PaymentEvent refund(XmlElement refund, byte[] content) {
        String id = refund.textAt("refund_id");
        String status = refund.textAt("refund_status");
        EventBuilder draft = new EventBuilder(id + ":" + status)
                .type("refund")
                .bizType("refund")
                .payment(refund.textAt("transaction_id"))
                .order(refund.textAt("out_trade_no"))
                .transaction(id)
                .status(status)
                .amount(refund.textAt("refund_fee"), AMOUNTS, "CNY")
                .movesNoMoneyIf(status.equals("REFUNDCLOSE"))
                .digestField("out_refund_no", refund.textAt("out_refund_no"))
                .digestField("total_fee", refund.textAt("total_fee"))
                .occurredAt(Times.local(refund.textAt("success_time"), Times.DASHED, Times.CHINA));
        return draft.effectIf(status.equals(SUCCESS), EffectKind.REFUNDED, id).build(content);
    }
}
