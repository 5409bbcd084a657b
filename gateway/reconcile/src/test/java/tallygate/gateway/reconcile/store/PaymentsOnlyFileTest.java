package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.statement.ProviderFormat;

/** A file that cannot list refunds does not show that its day had none. */
@Tag("mysql")
class PaymentsOnlyFileTest extends ReconcileRig {
    private static final String SUCCESS_BILL = """
        交易时间,公众账号ID,商户号,特约商户号,设备号,微信订单号,商户订单号,用户标识,交易类型,交易状态,付款银行,货币种类,应结订单金额,代金券金额,商品名称,商户数据包,手续费,费率,订单金额,费率备注
        `2026-05-02 09:12:44,`wx01,`1900000555,`0,`,`T1,`PG-1,`openid-1,`JSAPI,`SUCCESS,`OTHERS,`CNY,`88.00,`0.00,`tea,`,`0.53000,`0.60%,`88.00,`
        总交易单数,应结订单总金额,手续费总金额,订单总金额
        `1,`88.00,`0.53000,`88.00
        """;
    private static final String REFUND_BILL = """
        交易时间,公众账号ID,商户号,特约商户号,设备号,微信订单号,商户订单号,用户标识,交易类型,交易状态,付款银行,货币种类,应结订单金额,代金券金额,退款申请时间,退款成功时间,微信退款单号,商户退款单号,退款金额,充值券退款金额,退款类型,退款状态,商品名称,商户数据包,手续费,费率,订单金额,申请退款金额,费率备注
        `2026-05-02 09:12:44,`wx01,`1900000555,`0,`,`T1,`PG-1,`openid-1,`JSAPI,`REFUND,`OTHERS,`CNY,`0.00,`0.00,`2026-05-02 11:00:00,`2026-05-02 11:00:05,`R1,`R-1,`8.00,`0.00,`ORIGINAL,`SUCCESS,`tea,`,`-0.05000,`0.60%,`0.00,`8.00,`
        总交易单数,应结订单总金额,退款总金额,充值券退款总金额,手续费总金额,订单总金额,申请退款总金额
        `1,`0.00,`8.00,`0.00,`-0.05000,`0.00,`8.00
        """;

    private StatementImport.Imported upload(Account account, String text) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "bill", ".csv"), text);
        return importer().importFile(account, new StatementImport.Request(file, DAY, "", "test"), false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void wechatsSuccessAndRefundBillsCompleteADayOnlyTogether(boolean isSuccessFirst) throws Exception {
        Account account = account(Account.RecoveryMode.NEVER);
        task("paid:T1", "PG-1", 8_800, 2, "2026-05-02 01:12:44");
        task("refunded:R1", "PG-1", 800, 2, "2026-05-02 03:00:05");

        upload(account, isSuccessFirst ? SUCCESS_BILL : REFUND_BILL);
        assertThat(run(DAY, Account.RecoveryMode.NEVER).isComplete()).isFalse();

        upload(account, isSuccessFirst ? REFUND_BILL : SUCCESS_BILL);
        assertThat(run(DAY, Account.RecoveryMode.NEVER).isComplete()).isTrue();
    }

    @Test
    void aSuccessBillThatAgreesWithTheLedgerCompletesNoDay() throws Exception {
        task("paid:T1", "PG-1", 8_800, 2, "2026-05-02 01:12:44");

        var imported = upload(account(Account.RecoveryMode.NEVER), SUCCESS_BILL);

        assertThat(run(DAY, Account.RecoveryMode.NEVER).isComplete()).isFalse();
        assertThat(discrepancies()).isEmpty();
        assertThat(imported.preview().coversDays())
                .as("or days without a file would be imported as empty")
                .isFalse();
    }

    @Test
    void norDoesStripesExportOfPayments() throws Exception {
        task("paid:pi_1", "PG-1", 8_800, 2, "2026-05-02 01:12:44");
        Account stripe = SampleAccounts.account(
                "wechat-shop",
                ProviderFormat.STRIPE,
                ZoneOffset.UTC,
                Set.of(),
                SampleAccounts.rules("", 3, Account.RecoveryMode.NEVER, 100),
                List.of(SampleAccounts.target("shop-wechat", "stripe")));

        upload(stripe, """
            id,Created date (UTC),Amount,Amount Refunded,Currency,Status,PaymentIntent ID
            ch_1,2026-05-02 01:12:44,88.00,0.00,cny,Paid,pi_1
            """);

        var report = reconciliation().run(stripe, DAY, false);
        assertThat(report.rows()).containsOnlyKeys("matched");
        assertThat(report.isComplete()).isFalse();
    }
}
