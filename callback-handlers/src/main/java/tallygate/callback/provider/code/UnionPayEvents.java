package tallygate.callback.provider.code;

import java.util.Map;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.Times;

/** Reads UnionPay's notifications: every payment, revocation and refund has a query id of its own. */
final class UnionPayEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);

    private static final String REFUND = "04";
    private static final String REVOCATION = "31";
    private static final String DONE = "00";

    private static final String COMPLETION = "03";

    /** 01 purchase, 02 pre-authorisation, 11 direct debit, 33 cancelled completion of a pre-authorisation. */
    private static final Map<String, EffectKind> EFFECTS = Map.of(
            "01",
            EffectKind.PAID,
            "02",
            EffectKind.AUTHORISED,
            COMPLETION,
            EffectKind.PAID,
            "11",
            EffectKind.PAID,
            REFUND,
            EffectKind.REFUNDED,
            REVOCATION,
            EffectKind.REFUNDED,
            "33",
            EffectKind.PAYMENT_REVERSED);

    /** 32 cancelled pre-authorisation, 12 payout, 72 and 79 card binding, 74 and 75 its removal and query. */
    private static final Set<String> NO_MOVEMENT = Set.of("32", "12", "72", "74", "75", "79");

    private UnionPayEvents() {}

    static PaymentEvent read(FormFields fields, byte[] content, String hold) {
        String id = fields.text("queryId");
        String type = fields.text("txnType");
        String status = fields.text("respCode");
        boolean isReturn = type.equals(REFUND) || type.equals(REVOCATION);
        EventBuilder draft = new EventBuilder(EventIds.orDigest(id, content))
                .type(type)
                .bizType(isReturn ? "refund" : "payment")
                .order(fields.text("orderId"))
                .transaction(id)
                .status(status)
                .amount(fields.text("txnAmt"), AMOUNTS, NumericCurrency.letters(fields.text("currencyCode")))
                .digestField("merId", fields.text("merId"))
                .digestField("settleAmt", fields.text("settleAmt"))
                .digestField("origQryId", fields.text("origQryId"))
                .occurredAt(Times.local(fields.text("txnTime"), Times.DENSE, Times.CHINA))
                .hold(hold);
        // A follow-up transaction has an orderId of its own and names the original in origQryId.
        String original = fields.text("origQryId");
        draft.payment(original.isEmpty() || type.equals(COMPLETION) ? id : original)
                .reference(original)
                .inheritsOrder(!original.isEmpty());
        if (status.equals(DONE) && EFFECTS.containsKey(type)) {
            draft.effect(EFFECTS.get(type), id);
        }
        // A6 is a success with a defect, which needs a query. Any other code is a failure.
        return draft.mayMoveMoneyIf(status.equals("A6"))
                .movesNoMoneyIf(!status.equals(DONE) || NO_MOVEMENT.contains(type))
                .build(content);
    }
}
