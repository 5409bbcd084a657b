package tallygate.gateway.reconcile.statement.china;

import java.math.BigDecimal;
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

/** Alipay's trade bill (业务明细). Amounts are yuan; refunds and charged fees are negative. */
public final class AlipayTradeParser extends AlipayParser {
    public AlipayTradeParser(Columns header, ReadContext context) throws BadStatementException {
        header.require("商户订单号", "完成时间", "订单金额(元)", "商家实收(元)");
        context.declare(Contents.ACTIVITY);
    }

    @Override
    StatementRow parse(Cells cells) throws BadRowException {
        String type = cells.text("业务类型");
        RowKind kind = switch (type) {
            case "交易" -> RowKind.PAY;
            case "退款" -> RowKind.REFUND;
            default -> throw cells.invalid("业务类型", Sentence.of("file.alipay-type"));
        };
        long received = cells.minor("商家实收(元)", CNY);
        add(type, received);
        long amount = cells.minor("订单金额(元)", CNY);
        if (kind == RowKind.PAY && amount < 0) {
            throw cells.invalid("订单金额(元)", Sentence.of("file.negative-payment"));
        }
        BigDecimal charged = cells.decimalOrZero("服务费(元)", CNY).negate();
        Fee fee = cells.has("服务费(元)") ? Fee.charged(charged, CNY) : Fee.NOT_STATED;
        Settlement net = Settlement.of(BigDecimal.valueOf(received, 2).subtract(charged), CNY, "");
        return cells.toRow(kind, ids(cells, kind), amount, CNY, fee, type, cells.timeOnDay("完成时间"), net);
    }

    private static RowIds ids(Cells cells, RowKind kind) throws BadRowException {
        String trade = cells.requiredKey("支付宝交易号");
        String order = cells.id("商户订单号");
        if (kind == RowKind.PAY) {
            return RowIds.of(trade, "", order, "paid:" + trade);
        }
        String refund = cells.requiredKey("退款批次号/请求号");
        return new RowIds(trade + ":" + refund, trade, order, refund, List.of("refunded:" + trade + ":" + refund));
    }
}
