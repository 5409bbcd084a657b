package tallygate.gateway.reconcile.statement.reader;

import static tallygate.gateway.reconcile.statement.ProviderFormat.ADYEN;
import static tallygate.gateway.reconcile.statement.ProviderFormat.ALIPAY;
import static tallygate.gateway.reconcile.statement.ProviderFormat.ALIPAY_FUND;
import static tallygate.gateway.reconcile.statement.ProviderFormat.MOLLIE;
import static tallygate.gateway.reconcile.statement.ProviderFormat.PAYPAL;
import static tallygate.gateway.reconcile.statement.ProviderFormat.RAZORPAY;
import static tallygate.gateway.reconcile.statement.ProviderFormat.SQUARE;
import static tallygate.gateway.reconcile.statement.ProviderFormat.STRIPE;
import static tallygate.gateway.reconcile.statement.ProviderFormat.WECHAT;
import static tallygate.gateway.reconcile.statement.ProviderFormat.WECHAT_FUND;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.ReportParser;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.acquirer.AdyenSettlementParser;
import tallygate.gateway.reconcile.statement.acquirer.MollieParser;
import tallygate.gateway.reconcile.statement.acquirer.RazorpayParser;
import tallygate.gateway.reconcile.statement.acquirer.SquareParser;
import tallygate.gateway.reconcile.statement.china.AlipayFundParser;
import tallygate.gateway.reconcile.statement.china.AlipayTradeParser;
import tallygate.gateway.reconcile.statement.china.WechatFundParser;
import tallygate.gateway.reconcile.statement.china.WechatTradeParser;
import tallygate.gateway.reconcile.statement.custom.CustomTableParser;
import tallygate.gateway.reconcile.statement.custom.OrderListParser;
import tallygate.gateway.reconcile.statement.paypal.PayPalActivityParser;
import tallygate.gateway.reconcile.statement.paypal.PayPalSettlementParser;
import tallygate.gateway.reconcile.statement.stripe.StripeBalanceParser;
import tallygate.gateway.reconcile.statement.stripe.StripePaymentsParser;
import tallygate.gateway.reconcile.statement.stripe.StripePayoutListParser;
import tallygate.gateway.reconcile.statement.stripe.StripePayoutParser;
import tallygate.gateway.reconcile.statement.stripe.StripeSummaryParser;

/** Recognises a report by its header, including reports that cannot be reconciled, so that a refusal can name them. */
final class Reports {
    interface ParserFactory {
        ReportParser create(Columns header, ReadContext context) throws BadStatementException;
    }

    /** @param parser null if the report cannot be reconciled */
    record Report(String format, String name, @Nullable ParserFactory parser, List<String> signature) {}

    /** The first match wins, among those of the account's format and then among the others. */
    private static final List<Report> KNOWN = List.of(
            report(WECHAT, "WeChat Pay trade bill", WechatTradeParser::new, "微信订单号", "交易状态"),
            report(WECHAT_FUND, "WeChat Pay fund bill", WechatFundParser::new, "记账时间", "资金流水单号"),
            unsupported(WECHAT, "WeChat personal wallet bill", "交易对方", "交易单号"),
            report(ALIPAY_FUND, "Alipay account bill", AlipayFundParser::new, "账务流水号", "业务流水号"),
            report(ALIPAY, "Alipay trade bill", AlipayTradeParser::new, "支付宝交易号", "业务类型"),
            unsupported(ALIPAY, "Alipay personal transaction history", "交易对方", "收/支"),
            unsupported(STRIPE, "Stripe summary report", "reporting_category", "count"),
            report(STRIPE, "Stripe balance summary", StripeSummaryParser::new, "category", "net_amount"),
            report(STRIPE, "Stripe payouts report", StripePayoutListParser::new, "payout_id", "payout_status"),
            report(STRIPE, "Stripe payouts export", StripePayoutListParser::new, "id", "Arrival Date (UTC)"),
            report(STRIPE, "Stripe itemized report", StripeBalanceParser::new, "reporting_category"),
            report(STRIPE, "Stripe balance export", StripeBalanceParser::new, "id", "Type", "Source", "Amount"),
            report(STRIPE, "Stripe payout export", StripePayoutParser::new, "Type", "ID", "Fees", "Net", "Amount"),
            report(STRIPE, "Stripe payments export", StripePaymentsParser::new, "id", "Amount Refunded"),
            report(STRIPE, "Stripe payments export", StripePaymentsParser::new, "id", "Created date (UTC)", "Status"),
            unsupported(STRIPE, "Stripe invoices export", "id", "Amount Due"),
            report(
                    PAYPAL,
                    "PayPal transaction detail report (TRR)",
                    PayPalSettlementParser::new,
                    "CH",
                    "Transactional Status"),
            report(PAYPAL, "PayPal settlement report", PayPalSettlementParser::new, "CH", "Transaction Event Code"),
            unsupported(PAYPAL, "PayPal subscription agreement report", "CH", "Subscription ID"),
            report(
                    SQUARE,
                    "Square transactions export",
                    SquareParser::new,
                    "Total Collected",
                    "Net Total",
                    "Payment ID"),
            unsupported(SQUARE, "Square item details export", "Price Point Name", "Payment ID"),
            report(MOLLIE, "Mollie settlement export", MollieParser::new, "Settlement reference", "Settlement amount"),
            report(
                    MOLLIE,
                    "Mollie settlement export",
                    MollieParser::new,
                    "Uitbetalingsreferentie",
                    "Uitbetalingsbedrag"),
            report(
                    RAZORPAY,
                    "Razorpay settlement reconciliation report",
                    RazorpayParser::new,
                    "entity_id",
                    "settlement_id",
                    "debit"),
            unsupported(ADYEN, "Adyen payment accounting report", "Psp Reference", "Record Type", "Main Amount"),
            unsupported(ADYEN, "Adyen dispute report", "Psp Reference", "Dispute Reason"),
            unsupported(ADYEN, "Adyen received payment details report", "Psp Reference", "Risk Scoring", "Amount"),
            report(ADYEN, "Adyen settlement details report", AdyenSettlementParser::new, "Psp Reference"));

    private Reports() {}

    private static Report report(StatementFormat format, String name, ParserFactory parser, String... signature) {
        return new Report(format.code(), name, parser, List.of(signature));
    }

    private static Report unsupported(StatementFormat format, String name, String... signature) {
        return new Report(format.code(), name, null, List.of(signature));
    }

    static Optional<Report> recognize(StatementFormat format, Columns header) {
        if (format instanceof StatementFormat.Mapped(var mapping)
                && Stream.of("transaction", "time", "amount")
                                .filter(role -> header.has(mapping.column(role)))
                                .count()
                        >= 2) {
            return Optional.of(report(
                    format, "custom table", (columns, context) -> new CustomTableParser(mapping, columns, context)));
        }
        List<Report> matches = KNOWN.stream()
                .filter(report -> report.signature().stream().allMatch(header::has))
                .toList();
        return matches.stream()
                .filter(report -> report.format().equals(format.code()))
                .findFirst()
                .or(() -> matches.stream().findFirst())
                .or(() -> PayPalActivityParser.reportName(header, format == PAYPAL)
                        .map(name -> report(PAYPAL, name, PayPalActivityParser::of)))
                .or(() -> Optional.of(report(format, "order list", OrderListParser::new))
                        .filter(_ -> !format.isFund() && OrderListParser.recognizes(header)));
    }

    /** What to upload instead. */
    static Sentence wanted(StatementFormat format) {
        return format instanceof StatementFormat.Mapped(var mapping)
                ? Sentence.of("upload.csv", new TreeSet<>(mapping.columns().values()))
                : Sentence.of("upload." + format.code());
    }
}
