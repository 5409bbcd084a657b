package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;

/** Parses Alipay's notifications. Amounts are in major units; times are UTC+8 without an offset. */
final class AlipayEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);

    /** The console's signed test of the application gateway. */
    private static final String GATEWAY_CHECK = "alipay.service.check";

    /** Messages about accounts, mini-programs, marketing, complaints and the settlement of money already collected. */
    private static final Pattern OTHER_MESSAGES = Pattern.compile(
            "ant\\.merchant\\.|zhima\\.|alipay\\.(open|user|marketing|merchant|security|data|ebpp|fund|trade\\.(order\\.)?settle|trade\\.royalty)");

    /** How long Alipay retries a notice. */
    private static final Duration RETRIES = Duration.ofHours(25);

    private AlipayEvents() {}

    /**
     * Reads one notification. A successful or finished trade books a payment, and refund fields book a refund. An event
     * that <em>announces</em> money books none, and the ledger reports it until other events have booked that money.
     */
    static PaymentEvent read(FormFields fields, byte[] content) {
        String status = fields.text("trade_status");
        String trade = fields.text("trade_no");
        EventBuilder draft = new EventBuilder(eventId(fields, content))
                .customer(fields.text("buyer_id"), fields.text("buyer_open_id"))
                .type(fields.text("notify_type"))
                .order(fields.text("out_trade_no"))
                .transaction(trade)
                .status(status)
                .amount(fields.text("total_amount"), AMOUNTS, "CNY")
                .digestField("refund_fee", fields.text("refund_fee"))
                .digestField("gmt_refund", fields.text("gmt_refund"))
                .digestField("out_biz_no", fields.text("out_biz_no"))
                .digestField("seller_id", fields.text("seller_id"))
                .digestField("app_id", fields.text("app_id"))
                .occurredAt(time(fields, "gmt_refund")
                        .or(() -> time(fields, "gmt_payment"))
                        .or(() -> time(fields, "gmt_close"))
                        .or(() -> time(fields, "notify_time")));
        draft.freezeDigest().payment(trade).amount(fields.text("total_amount"), AMOUNTS, currency(fields));
        String type = fields.text("notify_type");
        if (!fields.text("msg_method").isEmpty()) {
            message(draft, fields);
        } else if (type.startsWith("fund_auth")) {
            authorisation(draft, fields);
        } else if (type.startsWith("dut_user")) {
            // A direct debit agreement was signed or cancelled.
            draft.bizType("mandate")
                    .order(fields.text("external_agreement_no"))
                    .transaction(fields.text("agreement_no"))
                    .status(fields.text("status"));
        } else if (isRefund(fields)) {
            refund(draft, fields, trade);
        } else if (status.equals("TRADE_SUCCESS") || status.equals("TRADE_FINISHED")) {
            draft.effect(EffectKind.PAID, trade);
        } else if (trade.isEmpty() && status.isEmpty()) {
            draft.bizType("notice")
                    .movesNoMoneyIf(!fields.text("service").isEmpty() || type.startsWith("open_app_auth"))
                    .hold(fields.text("service").equals(GATEWAY_CHECK) ? VerificationResult.Genuine.PROBE : "");
        } else if (status.equals("TRADE_CLOSED") && !fields.text("gmt_payment").isEmpty()) {
            // A trade that closes after it was paid has been refunded in full.
            draft.announcesTotal(Announcement.Direction.OUT);
        } else {
            draft.movesNoMoneyIf(status.equals("TRADE_CLOSED") || status.equals("WAIT_BUYER_PAY"));
        }
        if (status.equals("TRADE_FINISHED")) {
            draft.restates(restatedAt(fields));
        }
        return draft.build(content);
    }

    /** A cross-border trade is priced in another currency than the one that the buyer pays in. */
    private static String currency(FormFields fields) {
        return fields.text("trans_currency").isEmpty() ? "CNY" : fields.text("trans_currency");
    }

    /**
     * When the movement was made that a {@code TRADE_FINISHED} notice only repeats: the payment or its last refund. A
     * trade finishes when it can no longer be refunded. One that allows no refunds finishes at once, so a trade that
     * finishes within Alipay's retry period gives an empty result, and its notice counts as new.
     */
    private static Optional<Instant> restatedAt(FormFields fields) {
        Optional<Instant> finished = time(fields, "gmt_close").or(() -> time(fields, "notify_time"));
        return time(fields, "gmt_refund")
                .or(() -> time(fields, "gmt_payment"))
                .filter(made -> finished.map(made.plus(RETRIES)::isBefore).orElse(true));
    }

    /** {@code refund_fee} is the total of all refunds so far. The refund number is unique only within the trade. */
    private static void refund(EventBuilder draft, FormFields fields, String trade) {
        String total = fields.text("refund_fee");
        String number = fields.firstText("out_biz_no", "gmt_refund", "refund_fee");
        draft.bizType("refund")
                .amount(total, AMOUNTS, currency(fields))
                .basis(PaymentFacts.Basis.RUNNING_TOTAL)
                .effect(EffectKind.REFUNDED, trade.isEmpty() || total.startsWith("-") ? "" : trade + ":" + number);
    }

    /** Reads a fund freeze or unfreeze, which collects nothing. The capture arrives as an ordinary trade. */
    private static void authorisation(EventBuilder draft, FormFields fields) {
        draft.movesNoMoneyIf(true)
                .order(fields.text("out_order_no"))
                .transaction(fields.text("auth_no"))
                .status(fields.text("status"))
                .amount(fields.text("amount"), AMOUNTS, currency(fields));
        if (fields.text("notify_type").equals("fund_auth_freeze")
                && fields.text("status").equals("SUCCESS")) {
            draft.effect(EffectKind.AUTHORISED, fields.text("auth_no"));
        }
    }

    /** Messages to the application gateway carry their fields as JSON in {@code biz_content}. */
    private static void message(EventBuilder draft, FormFields fields) {
        String method = fields.text("msg_method");

        draft.type(method)
                .movesNoMoneyIf(OTHER_MESSAGES.matcher(method).lookingAt())
                .bizType(
                        method.startsWith("alipay.fund.trans.")
                                ? "transfer"
                                : method.contains(".refund.") ? "refund" : "notice");
        try {
            JsonValue message = JsonReader.read(fields.text("biz_content"));
            draft.order(message.firstScalar("/out_trade_no", "/out_biz_no", "/out_order_no", "/out_request_no"))
                    .transaction(message.firstScalar("/trade_no", "/order_id"))
                    .payment(message.scalarAt("/trade_no"))
                    .status(message.firstScalar("/status", "/dback_status"))
                    .amount(message.firstScalar("/trans_amount", "/dback_amount"), AMOUNTS, "CNY");
            if (method.equals("alipay.trade.refund.depositback.completed")) {
                // An earlier refund has reached the buyer's card. It may have had no notification of its own.
                draft.announcesTotal(Announcement.Direction.OUT);
            }
        } catch (UnreadableException _) {
            draft.bizType("notice");
        }
    }

    /** {@code notify_id} is stable across retries. Without it, the id is derived from the content. */
    private static String eventId(FormFields fields, byte[] content) {
        String id = fields.text("notify_id");
        String trade = fields.text("trade_no");
        if (!id.isBlank() || trade.isEmpty()) {
            return EventIds.orDigest(id, content);
        }
        String state = fields.text("trade_status") + ":" + fields.text("out_biz_no") + ":" + fields.text("gmt_refund");
        return EventIds.orDigest("", trade.getBytes(StandardCharsets.UTF_8), state.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean isRefund(FormFields fields) {
        String fee = fields.text("refund_fee");
        return !fields.text("gmt_refund").isEmpty() || AMOUNTS.minor(fee, "CNY").orElse(0) > 0 || fee.startsWith("-");
    }

    private static Optional<Instant> time(FormFields fields, String name) {
        return Times.local(fields.text(name), Times.DASHED, Times.CHINA);
    }
}
