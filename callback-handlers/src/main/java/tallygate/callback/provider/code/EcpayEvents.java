package tallygate.callback.provider.code;

import java.util.List;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Times;

/**
 * Reads ECPay's notifications. Amounts are whole Taiwan dollars, times are Taiwan's (UTC+8). A simulated payment is the
 * back office's test of the URL. It is not stored, because the real payment can follow under the same id.
 */
final class EcpayEvents {
    static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    /** The fields we read. The MAC ignores the case of their names. */
    static final List<String> KNOWN_FIELDS = List.of(
            "CheckMacValue",
            "MerchantID",
            "MerchantTradeNo",
            "TradeNo",
            "RtnCode",
            "SimulatePaid",
            "TotalSuccessTimes",
            "Gwsr",
            "LogisticsType",
            "TradeAmt",
            "PeriodAmount",
            "PaymentDate",
            "ProcessDate");

    private static final Set<String> EXCLUDED_FROM_DIGEST = Set.of("CheckMacValue", "PaymentDate", "ProcessDate");
    private static final String PAID = "1";

    private EcpayEvents() {}

    static PaymentEvent form(FormFields fields, byte[] body) {
        String trade = fields.text("TradeNo");
        String code = fields.text("RtnCode");
        boolean isSimulated = fields.text("SimulatePaid").equals("1");
        // Only recurring payments have TotalSuccessTimes. Gwsr is the authorisation number of each.
        String recurrence = fields.text("TotalSuccessTimes").isEmpty() ? "" : fields.text("Gwsr");
        EventBuilder draft = new EventBuilder(EventIds.orDigest(id(trade, code, recurrence), body))
                .type("ReturnURL")
                .bizType(fields.text("LogisticsType").isEmpty() ? "payment" : "logistics")
                .order(fields.text("MerchantTradeNo"))
                .transaction(trade)
                .status(code)
                .amount(amount(fields), AMOUNTS, "TWD")
                .occurredAt(Times.local(fields.text("PaymentDate"), Times.SLASHED, Times.CHINA))
                .hold(isSimulated ? VerificationResult.Genuine.PROBE : "");
        fields.fields().stream()
                .filter(field -> !EXCLUDED_FROM_DIGEST.contains(field.name()))
                .forEach(field -> draft.digestField(field.name(), field.value()));
        draft.freezeDigest();

        // Later payments of a series have no TradeNo. The MAC ignores the case of names, so reading does too.
        boolean isRecurring = trade.isEmpty() && !recurrence.isEmpty();
        if (isRecurring) {
            String amount = fields.fields().stream()
                    .filter(field -> field.name().equalsIgnoreCase("Amount"))
                    .map(FormFields.Field::value)
                    .findFirst()
                    .orElse(amount(fields));
            draft.transaction(recurrence)
                    .amount(amount, AMOUNTS, "TWD")
                    .occurredAt(Times.local(fields.text("ProcessDate"), Times.SLASHED, Times.CHINA));
        }
        boolean isPaid = code.equals(PAID) && !isSimulated && (isRecurring || !trade.isEmpty());
        // Any other code is a failure, or says that an account or payment code was issued.
        draft.movesNoMoneyIf(!code.equals(PAID) || isSimulated);
        return (isPaid ? draft.effect(EffectKind.PAID, recurrence.isEmpty() ? trade : recurrence) : draft).build(body);
    }

    private static String amount(FormFields fields) {
        return fields.sole("TradeAmt").orElse(fields.text("PeriodAmount"));
    }

    static PaymentEvent json(JsonValue content, byte[] bytes) {
        String trade = content.scalarAt("/OrderInfo/TradeNo");
        String code = content.scalarAt("/RtnCode");
        boolean isSimulated = content.scalarAt("/SimulatePaid").equals("1");
        EventBuilder draft = new EventBuilder(EventIds.orDigest(id(trade, code, ""), bytes))
                .type("ReturnURL")
                .order(content.scalarAt("/OrderInfo/MerchantTradeNo"))
                .transaction(trade)
                .status(code)
                .amount(content.scalarAt("/OrderInfo/TradeAmt"), AMOUNTS, "TWD")
                .digestField("content", content)
                .occurredAt(Times.local(content.scalarAt("/OrderInfo/PaymentDate"), Times.SLASHED, Times.CHINA))
                .hold(isSimulated ? VerificationResult.Genuine.PROBE : "");

        // RtnCode 1 with TradeStatus 0 only reports that an account or payment code was issued.
        boolean isUnpaid = content.scalarAt("/OrderInfo/TradeStatus").equals("0");
        if (isUnpaid && !isSimulated && !trade.isEmpty()) {
            draft.replaceId(id(trade, code, "") + ":issued");
        }
        return draft.movesNoMoneyIf(!code.equals(PAID) || isSimulated || isUnpaid)
                .effectIf(code.equals(PAID) && !isSimulated && !isUnpaid, EffectKind.PAID, trade)
                .build(bytes);
    }

    /** An issued payment code and each recurring payment are separate events. */
    private static String id(String trade, String code, String recurrence) {
        if (trade.isEmpty()) {
            return "";
        }
        return trade + (code.equals(PAID) ? "" : ":" + code) + (recurrence.isEmpty() ? "" : ":" + recurrence);
    }
}
