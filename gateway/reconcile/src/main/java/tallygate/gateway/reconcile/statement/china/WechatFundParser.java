package tallygate.gateway.reconcile.statement.china;

import java.math.BigDecimal;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.StatementRow;

/** WeChat Pay's fund bill. Fees are separate rows, and a refunded fee is deducted from its refund's row. */
public final class WechatFundParser extends WechatParser {
    public WechatFundParser(Columns header, ReadContext context) throws BadStatementException {
        super("资金流水总笔数", "收入笔数", "收入金额", "支出笔数", "支出金额");
        header.require("微信支付业务单号", "收支类型", "收支金额(元)", "账户结余(元)");
        context.declare(Contents.ACTIVITY);
    }

    @Override
    StatementRow parse(Cells cells) throws BadRowException {
        long amount = cells.minor("收支金额(元)", CNY);
        String direction = cells.text("收支类型");
        if (amount < 0 || !List.of("收入", "支出").contains(direction)) {
            throw cells.invalid("收支类型", Sentence.of("file.fund-direction"));
        }
        add(BigDecimal.ONE, direction + "笔数");
        add(BigDecimal.valueOf(amount, 2), direction + "金额");
        RowIds ids = RowIds.of(cells.requiredKey("资金流水单号"), cells.id("微信支付业务单号"), cells.id("业务凭证号"));
        String type = cells.text(cells.columns().oneOf("业务类型", "业务名称"));
        return FundRows.row(cells, ids, type, direction.equals("收入") ? amount : -amount, "账户结余(元)", "记账时间");
    }
}
