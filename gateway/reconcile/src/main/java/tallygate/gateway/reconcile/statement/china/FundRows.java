package tallygate.gateway.reconcile.statement.china;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;

/** Builds the rows of WeChat Pay's and Alipay's fund statements, which list every change of the balance. */
final class FundRows {
    private static final List<String> FEES = List.of("手续费", "收费", "服务费", "退费");

    private FundRows() {}

    /** @param signedFen negative if money goes out */
    static StatementRow row(
            Cells cells, RowIds ids, String type, long signedFen, String balanceColumn, String timeColumn)
            throws BadRowException {
        OptionalLong balance = OptionalLong.of(cells.minor(balanceColumn, "CNY"));
        Settlement net = new Settlement(Optional.of(BigDecimal.valueOf(signedFen, 2)), "CNY", "", balance);
        return cells.toRow(kind(type), ids, signedFen, "CNY", Fee.NOT_STATED, type, cells.timeOnDay(timeColumn), net);
    }

    private static RowKind kind(String type) {
        if (FEES.stream().anyMatch(type::contains)) {
            return RowKind.FEE;
        }
        if (type.contains("退款")) {
            return RowKind.REFUND;
        }
        if (type.contains("提现")) {
            return RowKind.PAYOUT;
        }
        return type.contains("支付") || type.contains("交易") ? RowKind.PAY : RowKind.OTHER;
    }
}
