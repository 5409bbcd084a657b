package tallygate.callback.provider.code;

import java.util.List;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.Judgement;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonValue;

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
        String period = fields.text("TotalSuccessTimes").isEmpty() ? "" : fields.text("Gwsr");
        EventDraft draft = new EventDraft(EventIds.orDigest(id(trade, code, period), body))
                .type("ReturnURL")
                .bizType(fields.text("LogisticsType").isEmpty() ? "payment" : "logistics")
                .order(fields.text("MerchantTradeNo"))
                .transaction(trade)
                .status(code)
                .amount(amount(fields), AMOUNTS, "TWD")
                .occurredAt(Times.local(fields.text("PaymentDate"), Times.SLASHED, Times.CHINA))
                .hold(isSimulated ? Judgement.Genuine.PROBE : "");
        fields.fields().stream()
                .filter(field -> !EXCLUDED_FROM_DIGEST.contains(field.name()))
                .forEach(field -> draft.counting(field.name(), field.value()));
        draft.fixDigest();

        // Later payments of a series have no TradeNo. The MAC ignores the case of names, so reading does too.
        boolean isRecurring = trade.isEmpty() && !period.isEmpty();
        if (isRecurring) {
            String amount = fields.fields().stream()
                    .filter(field -> field.name().equalsIgnoreCase("Amount"))
                    .map(FormFields.Field::value)
                    .findFirst()
                    .orElse(amount(fields));
            draft.transaction(period)
                    .amount(amount, AMOUNTS, "TWD")
                    .occurredAt(Times.local(fields.text("ProcessDate"), Times.SLASHED, Times.CHINA));
        }
        boolean isPaid = code.equals(PAID) && !isSimulated && (isRecurring || !trade.isEmpty());
        return (isPaid ? draft.effect(EffectKind.PAID, period.isEmpty() ? trade : period) : draft).build(body);
    }

    private static String amount(FormFields fields) {
        String period = fields.text("PeriodAmount");
        return fields.sole("TradeAmt").orElse(period);
    }

    static PaymentEvent json(JsonValue content, byte[] bytes) {
        String trade = content.scalarAt("/OrderInfo/TradeNo");
        String code = content.scalarAt("/RtnCode");
        boolean isSimulated = content.scalarAt("/SimulatePaid").equals("1");
        EventDraft draft = new EventDraft(EventIds.orDigest(id(trade, code, ""), bytes))
                .type("ReturnURL")
                .order(content.scalarAt("/OrderInfo/MerchantTradeNo"))
                .transaction(trade)
                .status(code)
                .amount(content.scalarAt("/OrderInfo/TradeAmt"), AMOUNTS, "TWD")
                .counting("content", content)
                .occurredAt(Times.local(content.scalarAt("/OrderInfo/PaymentDate"), Times.SLASHED, Times.CHINA))
                .hold(isSimulated ? Judgement.Genuine.PROBE : "");

        // RtnCode 1 with TradeStatus 0 only reports that an account or payment code was issued.
        boolean isUnpaid = content.scalarAt("/OrderInfo/TradeStatus").equals("0");
        if (isUnpaid && !isSimulated && !trade.isEmpty()) {
            draft.replaceId(id(trade, code, "") + ":issued");
        }
        return (code.equals(PAID) && !isSimulated && !isUnpaid ? draft.effect(EffectKind.PAID, trade) : draft)
                .build(bytes);
    }

    /** An issued payment code and each recurring payment are separate events. */
    private static String id(String trade, String code, String period) {
        if (trade.isEmpty()) {
            return "";
        }
        return trade + (code.equals(PAID) ? "" : ":" + code) + (period.isEmpty() ? "" : ":" + period);
    }
}
