package tallygate.gateway.reconcile.statement.china;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tallygate.gateway.reconcile.statement.ExpectedStatement;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.Read;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFixtures;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;

/** WeChat Pay's and Alipay's fund statements. */
class FundBillsTest {
    private static final ExpectedStatement DAY = Read.expected("2026-05-02");
    private static final StatementFormat WECHAT = ProviderFormat.WECHAT_FUND;
    private static final StatementFormat ALIPAY = ProviderFormat.ALIPAY_FUND;
    private static final List<String> MOVED = List.of(
            StatementFixtures.wechatMoved("2026-05-02 09:12:45", "420001", "F1", "交易", "收入", "88.00 1088.00"),
            StatementFixtures.wechatMoved("2026-05-02 09:12:45", "420001", "F2", "扣除交易手续费", "支出", "0.53 1087.47"),
            StatementFixtures.wechatMoved("2026-05-02 18:30:21", "503001", "F3", "退款", "支出", "29.82 1057.65"),
            StatementFixtures.wechatMoved("2026-05-02 20:00:00", "", "F4", "提现", "支出", "1000.00 57.65"));
    private static final String[] SUMS = {"4", "1", "88.00", "3", "1030.35"};

    private static String alipayRow(String flow, String type, String in, String out, String balance) {
        return flow + "\t,20260502\t,PG-1\t,kettle\t,2026-05-02 10:00:21,*某\t," + in + "," + out + "," + balance
                + ",支付宝," + type + ",";
    }

    @Test
    void readsKindSignAndBalance() {
        List<StatementRow> rows = Read.rows(WECHAT, StatementFixtures.wechatFund(MOVED, SUMS), DAY);
        assertThat(rows)
                .extracting(StatementRow::kind)
                .containsExactly(RowKind.PAY, RowKind.FEE, RowKind.REFUND, RowKind.PAYOUT);
        assertThat(rows)
                .extracting(row -> row.settlement().net().orElseThrow().toPlainString())
                .containsExactly("88.00", "-0.53", "-29.82", "-1000.00");
        assertThat(rows)
                .extracting(row -> row.settlement().balanceMinor().orElseThrow())
                .containsExactly(108_800L, 108_747L, 105_765L, 5_765L);
        assertThat(rows.getFirst().ids().original()).isEqualTo("420001");
    }

    @Test
    void checksTheSummaryAndDay() {
        Read.refusal(WECHAT, StatementFixtures.wechatFund(MOVED, "4", "1", "88.01", "3", "1030.35"), DAY)
                .hasMessageContaining("收入金额 is '88.01': the rows sum to 88.00");
        Read.refusal(WECHAT, StatementFixtures.wechatFund(MOVED.subList(0, 3), SUMS), DAY)
                .hasMessageContaining("资金流水总笔数 is '4'");
        String cut = StatementFixtures.wechatFund(MOVED, SUMS);
        Read.refusal(WECHAT, cut.substring(0, cut.indexOf("资金流水总笔数")), DAY).hasMessageContaining("cut off");
        Read.refusal(WECHAT, StatementFixtures.wechatFund(MOVED, SUMS), Read.expected("2026-05-03"))
                .hasMessageContaining("2026-05-03");
        Read.refusal(ProviderFormat.WECHAT, StatementFixtures.wechatFund(MOVED, SUMS), DAY)
                .hasMessageContaining("is the WeChat Pay fund bill");
    }

    @Test
    void readsSignedAndUnsignedAlipayDebits() {
        List<String> rows = List.of(
                alipayRow("7001", "在线支付", "59.90", "0.00", "559.90"),
                alipayRow("7002", "收费", "0.00", "-0.36", "559.54"),
                alipayRow("7003", "退款", "", "20.00", "539.54"));
        byte[] date = StatementFixtures.alipayFund(rows, "#支出合计：2笔，共-20.36元", "#收入合计：1笔，共59.90元")
                .getBytes(StatementFixtures.GBK);
        assertThat(Read.rows(ALIPAY, date, Read.expected("2026-05-02", "2088123412341234")))
                .extracting(row -> row.kind() + " " + row.settlement().net().orElseThrow())
                .containsExactly("PAY 59.90", "FEE -0.36", "REFUND -20.00");
        byte[] wrong = StatementFixtures.alipayFund(rows, "#支出合计：3笔，共-20.36元").getBytes(StatementFixtures.GBK);
        Read.refusal(ALIPAY, wrong, DAY).hasMessageContaining("支出合计 states 3 rows");
        Read.refusal(ALIPAY, date, Read.expected("2026-05-02", "2088999999999999"))
                .hasMessageContaining("not in the account's merchants");
    }

    @Test
    void refusesAnAlipayMovementWithoutAnAmount() {
        String bill =
                StatementFixtures.alipayFund(List.of("7001,T1,PG-1,cup,2026-05-02 10:00:21,x,%s,159.90,支付宝,在线支付,"));
        var format = ProviderFormat.ALIPAY_FUND;
        var day = Read.expected("2026-05-02");
        for (String amounts : List.of(",0.00", "0.00,", ",")) {
            Read.refusal(format, bill.formatted(amounts), day).hasMessageContainingAll("line 5", "元) is empty");
        }
        assertThat(Read.rows(format, bill.formatted("59.90,"), day))
                .map(StatementRow::grossMinor)
                .containsExactly(5_990L);
    }
}
