package tallygate.gateway.reconcile.statement.china;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.signature.LetterCase;

/**
 * WeChat Pay's trade bill. Amounts are yuan, and refunds are positive in their own columns. Old bills use other names.
 *
 * <p>Only a bill of the type {@code REFUND} has a column for the time of a refund. Its 交易时间 is that of the payment.
 * A bill of the type {@code SUCCESS} has no columns for refunds.
 */
public final class WechatTradeParser extends WechatParser {
    private static final String REFUND_TIME = "退款申请时间";

    private final String settledColumn;
    private final String paidColumn;
    private final String refundedColumn;

    public WechatTradeParser(Columns header, ReadContext context) throws BadStatementException {
        super("总交易单数", "应结订单总金额", "总交易额", "退款总金额", "总退款金额", "订单总金额", "申请退款总金额", "手续费总金额");
        settledColumn = header.oneOf("应结订单金额", "总金额");
        // Callbacks state the amounts before WeChat Pay's own coupons, which are not settled.
        paidColumn = header.oneOf("订单金额", "总金额", "应结订单金额");
        refundedColumn = header.oneOf("申请退款金额", "退款金额");
        header.require("交易时间", "商户号", "商户订单号", paidColumn);
        context.declare(header.has(REFUND_TIME) ? Contents.REFUNDS : Contents.ACTIVITY);
        if (!header.has("微信退款单号")) {
            context.declare(Contents.PAYMENTS_ONLY);
        }
    }

    @Override
    StatementRow parse(Cells cells) throws BadRowException {
        long settled = amount(cells, settledColumn, "应结订单总金额", "总交易额") - amount(cells, "退款金额", "退款总金额", "总退款金额");
        long paid = amount(cells, paidColumn, "订单总金额");
        long refunded = amount(cells, refundedColumn, "申请退款总金额");
        BigDecimal charged = cells.decimalOrZero("手续费", CNY);
        add(charged, "手续费总金额");
        String state = LetterCase.upper(cells.text("交易状态"));
        boolean hasRefundTime = state.equals("REFUND")
                ? cells.columns().has(REFUND_TIME)
                : state.equals("REVOKED") && cells.has(REFUND_TIME);
        Instant time = cells.timeOnDay(hasRefundTime ? REFUND_TIME : "交易时间");
        cells.context().expected().requireMerchant(cells.requiredKey("商户号"));
        String payment = cells.requiredKey("微信订单号");
        String order = cells.id("商户订单号");
        String currency = cells.currencyOr("货币种类", CNY);
        Fee fee = cells.has("手续费") ? Fee.charged(charged, CNY) : Fee.NOT_STATED;
        Settlement net = Settlement.of(BigDecimal.valueOf(settled, 2).subtract(charged), CNY, "");
        StatementRow row = switch (state) {
            case "SUCCESS" -> {
                cells.context().declare(Contents.ACTIVITY);
                RowIds ids = RowIds.of(payment, "", order, "paid:" + payment);
                yield cells.toRow(RowKind.PAY, ids, paid, currency, fee, state, time, net);
            }
            case "REFUND" -> {
                String refund = cells.requiredKey("微信退款单号");
                RowIds ids = new RowIds(refund, payment, order, cells.id("商户退款单号"), List.of("refunded:" + refund));
                yield cells.toRow(RowKind.REFUND, ids, refunded, currency, fee, cells.text("退款状态"), time, net);
            }
            case "REVOKED" -> {
                RowIds ids = RowIds.of(payment + ":revoked", payment, order);
                long amount = Math.max(paid, refunded);
                yield cells.toRow(RowKind.REVERSED, ids, amount, currency, fee, state, time, Settlement.NOT_STATED);
            }
            default -> throw cells.invalid("交易状态", Sentence.of("file.wechat-status"));
        };
        String subMerchant = cells.text(cells.columns().oneOf("特约商户号", "子商户号", "二级商户号"));
        boolean isOwn = subMerchant.matches("[0.,]*") || subMerchant.equals(cells.text("商户号"));
        return isOwn ? row : row.with(StatementRow.Details.OF_SUB_MERCHANT);
    }

    private long amount(Cells cells, String column, String... totals) throws BadRowException {
        long fen = cells.minorOrZero(column, CNY);
        if (fen < 0) {
            throw cells.invalid(column, Sentence.of("file.negative"));
        }
        add(BigDecimal.valueOf(fen, 2), totals);
        return fen;
    }
}
