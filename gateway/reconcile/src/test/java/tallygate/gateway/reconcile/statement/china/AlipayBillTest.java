package tallygate.gateway.reconcile.statement.china;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tallygate.gateway.reconcile.statement.ExpectedStatement;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.Read;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFixtures;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;

class AlipayBillTest {
    private static final StatementFormat ALIPAY = ProviderFormat.ALIPAY;
    private static final ExpectedStatement DAY = Read.expected("2026-05-02", "2088123412341234");
    private static final String PAID =
            StatementFixtures.alipayRow("2026050222001", "PG-1", "交易", "2026-05-02 10:00:21", "59.90", " ");
    private static final String BACK_1 =
            StatementFixtures.alipayRow("2026050222001", "PG-1", "退款", "2026-05-02 15:20:07", "-20.00", "RF-1");
    private static final String BACK_2 =
            StatementFixtures.alipayRow("2026050222001", "PG-1", "退款", "2026-05-02 16:20:07", "-9.90", "RF-2");
    private static final String[] TOTALS = {"#交易合计：1笔，商家实收共59.90元，商家优惠共0.00元", "#退款合计：2笔，商家实收退款共-29.90元，商家优惠退款共0.00元"};
    private static final byte[] SUMMARY = "#支付宝业务汇总查询\r\n".getBytes(StatementFixtures.GBK);

    private static byte[] details() {
        return StatementFixtures.alipay(List.of(PAID, BACK_1, BACK_2), TOTALS).getBytes(StatementFixtures.GBK);
    }

    @Test
    void findsTheDetailsAnywhereInTheZip() {
        byte[] summaryFirst =
                StatementFixtures.zip(StatementFixtures.GBK, "a_业务明细(汇总).csv", SUMMARY, "a_业务明细.csv", details());
        byte[] detailsFirst =
                StatementFixtures.zip(StatementFixtures.GBK, "a_业务明细.csv", details(), "a_业务明细(汇总).csv", SUMMARY);

        assertThat(Read.rows(ALIPAY, summaryFirst, DAY)).hasSize(3).isEqualTo(Read.rows(ALIPAY, detailsFirst, DAY));
    }

    @Test
    void readsPartialRefundsAsSeparateRows() {
        List<StatementRow> rows = Read.rows(ALIPAY, details(), DAY);

        assertThat(rows).extracting(StatementRow::kind).containsExactly(RowKind.PAY, RowKind.REFUND, RowKind.REFUND);
        assertThat(rows).extracting(StatementRow::grossMinor).containsExactly(5_990L, 2_000L, 990L);
        assertThat(rows.get(1).ids())
                .isEqualTo(new RowIds(
                        "2026050222001:RF-1", "2026050222001", "PG-1", "RF-1", List.of("refunded:2026050222001:RF-1")));
        assertThat(rows.getFirst().fee().amount().orElseThrow()).isEqualByComparingTo("0.05");
        assertThat(rows.getFirst().occurredAt()).isEqualTo(Instant.parse("2026-05-02T02:00:21Z"));
    }

    @Test
    void refusesAMissingEndMark() {
        String text = StatementFixtures.alipay(List.of(PAID), TOTALS);
        String cut = text.substring(0, text.indexOf("#-----业务明细列表结束"));

        Read.refusal(ALIPAY, cut.getBytes(StatementFixtures.GBK), DAY).hasMessageContaining("without its end mark");
    }

    @Test
    void checksControlTotals() {
        Read.refusal(
                        ALIPAY,
                        StatementFixtures.alipay(List.of(PAID, BACK_1), TOTALS).getBytes(StatementFixtures.GBK),
                        DAY)
                .hasMessageContaining("退款合计 states 2 rows and -29.90, but 1 row sums to -20.00");
    }

    @Test
    void refusesAnotherMerchant() {
        Read.refusal(ALIPAY, details(), Read.expected("2026-05-02", "2088000000000000"))
                .hasMessageContaining("not in the account's merchants");
    }

    @Test
    void refusesAZipWithoutDetails() {
        Read.refusal(ALIPAY, StatementFixtures.zip(StatementFixtures.GBK, "s.csv", SUMMARY), DAY)
                .hasMessageContaining("only a summary");
    }

    @Test
    void refusesATruncatedZip() {
        byte[] zip = StatementFixtures.zip(StandardCharsets.UTF_8, "a.csv", details());
        for (int length = 5; length < zip.length - 120; length += 9) {
            Read.refusal(ALIPAY, java.util.Arrays.copyOf(zip, length), DAY);
        }
    }
}
