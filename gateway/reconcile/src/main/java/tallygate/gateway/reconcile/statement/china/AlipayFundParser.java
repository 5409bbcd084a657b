package tallygate.gateway.reconcile.statement.china;

import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.StatementRow;

/** Alipay's account bill (账务明细). Fees are separate rows under the trade number. Debits may be signed or unsigned. */
public final class AlipayFundParser extends AlipayParser {
    public AlipayFundParser(Columns header, ReadContext context) throws BadStatementException {
        header.require("发生时间", "收入金额(+元)", "支出金额(-元)", "账户余额(元)", "业务类型");
        context.declare(Contents.ACTIVITY);
    }

    @Override
    StatementRow parse(Cells cells) throws BadRowException {
        long credit = cells.minorOrZero("收入金额(+元)", CNY);
        long debit = Math.abs(cells.minorOrZero("支出金额(-元)", CNY));
        if (credit < 0 || (credit != 0 && debit != 0)) {
            throw cells.invalid("收入金额(+元)", Sentence.of("file.credit-or-debit"));
        }
        // The unused side may be empty, but then the other has the amount.
        if (credit == debit && !(cells.has("收入金额(+元)") && cells.has("支出金额(-元)"))) {
            throw new BadRowException(Sentence.of("file.empty", cells.has("收入金额(+元)") ? "支出金额(-元)" : "收入金额(+元)"));
        }
        add(debit > 0 ? "支出" : "收入", credit - debit);
        RowIds ids = RowIds.of(cells.requiredKey("账务流水号"), cells.id("业务流水号"), cells.id("商户订单号"));
        return FundRows.row(cells, ids, cells.text("业务类型"), credit - debit, "账户余额(元)", "发生时间");
    }
}
