package tallygate.gateway.reconcile.statement.china;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.reconcile.statement.ExpectedStatement;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.Read;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFixtures;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;

class WechatBillTest {
    private static final StatementFormat WECHAT = ProviderFormat.WECHAT;
    private static final ExpectedStatement DAY = Read.expected("2026-05-02", "1900000555");
    private static final String PAID =
            StatementFixtures.wechatPaid("2026-05-02 09:12:44", "420001", "PG-1", "95.00", "100.00");
    private static final String BACK =
            StatementFixtures.wechatRefund("2026-05-02 18:30:20", "420000", "503001", "PG-0", "30.00");
    private static final String[] SUMS = {"2", "95.00", "30.00", "0.00", "0.05000", "100.00", "30.00"};

    private static String whole() {
        return StatementFixtures.wechat(List.of(PAID, BACK), SUMS);
    }

    @Test
    void readsTheAmountBeforeCoupons() {
        StatementRow row = Read.rows(WECHAT, whole(), DAY).getFirst();

        assertThat(row.kind()).isEqualTo(RowKind.PAY);
        assertThat(row.grossMinor()).isEqualTo(10_000);
        assertThat(row.currency()).isEqualTo("CNY");
        assertThat(row.ids().effects()).containsExactly("paid:420001");
        assertThat(row.ids().order()).isEqualTo("PG-1");
        assertThat(row.fee().amount().orElseThrow()).isEqualByComparingTo("0.06");
        assertThat(row.occurredAt()).isEqualTo(Instant.parse("2026-05-02T01:12:44Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "GBK"})
    void readsABillWhoseAmountsLostTheirBackticks(String savedAs) {
        String summable = whole().replace("\uFEFF", "")
                .lines()
                .map(line -> line.replace(",`100.00", ",100").replaceAll(",`([^`]*,[^`]+)(?=,`)(?<!,100)", ",\"`$1\""))
                .collect(Collectors.joining("\r\n"));

        assertThat(summable).contains(",100,");
        assertThat(Read.rows(WECHAT, summable.getBytes(Charset.forName(savedAs)), DAY))
                .isEqualTo(Read.rows(WECHAT, whole(), DAY));
    }

    @Test
    void readsRefundAndPaymentIds() {
        StatementRow row = Read.rows(WECHAT, whole(), DAY).getLast();

        assertThat(row.kind()).isEqualTo(RowKind.REFUND);
        assertThat(row.grossMinor()).isEqualTo(3_000);
        assertThat(row.ids()).isEqualTo(new RowIds("503001", "420000", "PG-0", "R-503001", List.of("refunded:503001")));
        assertThat(row.status()).isEqualTo("PROCESSING");
    }

    @Test
    void readsTheOldLayout() {
        String old =
                "交易时间,公众账号ID,商户号,子商户号,设备号,微信订单号,商户订单号,用户标识,交易类型,交易状态,付款银行,货币种类,总金额,代金券或立减优惠金额,微信退款单号,商户退款单号,退款金额,代金券或立减优惠退款金额,退款类型,退款状态,商品名称,商户数据包,手续费,费率\n"
                    + "`2026-05-02"
                    + " 10:00:00,`wx01,`1900000555,`0,`,`420009,`PG-9,`o,`NATIVE,`SUCCESS,`CFT,`CNY,`0.1,`0.0,`0,`0,`0,`0,`,`,`x,`,`0.00060,`0.60%\n"
                    + "总交易单数,总交易额,总退款金额,总企业红包退款金额,手续费总金额\n"
                    + "`1,`0.10,`0.00,`0.00,`0.00060\n";

        assertThat(Read.rows(WECHAT, old, DAY))
                .singleElement()
                .satisfies(row -> assertThat(row.grossMinor()).isEqualTo(10));
    }

    @Test
    void detectsGzipByContent() {
        byte[] packed = StatementFixtures.gzip(whole().getBytes(StandardCharsets.UTF_8));

        assertThat(Read.rows(WECHAT, packed, DAY)).hasSize(2);
    }

    @Test
    void checksTheSha1OfTheUncompressedText() throws Exception {
        byte[] text = whole().getBytes(StandardCharsets.UTF_8);
        String sha1 = java.util.HexFormat.of()
                .formatHex(java.security.MessageDigest.getInstance("SHA-1").digest(text));

        assertThat(Read.rows(
                        WECHAT,
                        StatementFixtures.gzip(text),
                        new ExpectedStatement(DAY.lastDay(), DAY.merchants(), sha1)))
                .hasSize(2);
        Read.refusal(
                        WECHAT,
                        StatementFixtures.gzip(text),
                        new ExpectedStatement(DAY.lastDay(), DAY.merchants(), "00" + sha1.substring(2)))
                .hasMessageContaining("SHA-1 is " + sha1);
    }

    @Test
    void acceptsAnEmptyDay() {
        assertThat(Read.rows(
                        WECHAT,
                        StatementFixtures.wechat(List.of(), "0", "0.00", "0.00", "0.00", "0.00", "0.00", "0.00"),
                        DAY))
                .isEmpty();
    }

    @Test
    void refusesATruncatedBill() {
        byte[] text = whole().getBytes(StandardCharsets.UTF_8);
        // Losing the last decimals and the line end changes nothing: 30 equals 30.00.
        for (int length = 0; length < text.length - 5; length++) {
            Read.refusal(WECHAT, java.util.Arrays.copyOf(text, length), DAY).hasMessageNotContaining("openid");
        }
    }

    @Test
    void refusesATruncatedGzip() {
        byte[] packed = StatementFixtures.gzip(whole().getBytes(StandardCharsets.UTF_8));
        for (int length = 3; length < packed.length; length += 5) {
            Read.refusal(WECHAT, java.util.Arrays.copyOf(packed, length), DAY);
        }
    }

    @Test
    void reportsAllProblemsTogether() {
        String other = PAID.replace("1900000555", "1900000999");
        String yesterday = PAID.replace("2026-05-02", "2026-05-01");
        String sheet = PAID.replace("420001", "4.20001E+27");
        String short_ = "`2026-05-02 09:12:44,`wx1,`1900000555";

        Read.refusal(WECHAT, StatementFixtures.wechat(List.of(other, yesterday, sheet, short_), SUMS), DAY)
                .hasMessageContaining("line 2: merchant 1900000999 is not in the account's merchants")
                .hasMessageContaining("line 3: 交易时间 is '2026-05-01 09:12:44': not on the statement day 2026-05-02")
                .hasMessageContaining("line 4: 微信订单号 is '4.20001E+27': a spreadsheet has rewritten this id")
                .hasMessageContaining("line 5: has 3 fields, the header has 27");
    }

    @Test
    void checksTheSummary() {
        Read.refusal(
                        WECHAT,
                        StatementFixtures.wechat(
                                List.of(PAID, BACK), "3", "95.00", "30.00", "0.00", "0.05000", "100.00", "30.00"),
                        DAY)
                .hasMessageContaining("总交易单数 is '3': the rows sum to 2");
        Read.refusal(
                        WECHAT,
                        StatementFixtures.wechat(
                                List.of(PAID, BACK), "2", "95.00", "30.00", "0.00", "0.05000", "100.01", "30.00"),
                        DAY)
                .hasMessageContaining("订单总金额 is '100.01': the rows sum to 100.00");
        Read.refusal(
                        WECHAT,
                        StatementFixtures.wechat(
                                List.of(PAID, BACK), "2", "95.00", "30.00", "0.00", "0.05001", "100.00", "30.00"),
                        DAY)
                .hasMessageContaining("手续费总金额 is '0.05001'");
    }

    @Test
    void readsABillSavedAsGbk() {
        assertThat(Read.rows(WECHAT, whole().substring(1).getBytes(StatementFixtures.GBK), DAY))
                .isEqualTo(Read.rows(WECHAT, whole(), DAY));
    }

    @Test
    void refusesFractionsOfAFen() {
        Read.refusal(WECHAT, StatementFixtures.wechat(List.of(PAID.replace("100.00", "100.001"), BACK), SUMS), DAY)
                .hasMessageContaining("订单金额 is '100.001': not a whole number of minor units of CNY");
    }

    @Test
    void readsJoinedBillsButRefusesRowsAfterTheSummary() {
        assertThat(Read.rows(WECHAT, whole() + whole().replace("`2,", "`2.0,"), DAY))
                .hasSize(4);
        Read.refusal(WECHAT, whole() + PAID, DAY).hasMessageContaining("after the summary");
    }
}
