package tallygate.gateway.reconcile.statement.reader;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.discrepancy.Sentence;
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
            report("wechat", "WeChat Pay trade bill", WechatTradeParser::new, "微信订单号", "交易状态"),
            report("wechat-fund", "WeChat Pay fund bill", WechatFundParser::new, "记账时间", "资金流水单号"),
            unsupported("wechat", "WeChat personal wallet bill", "交易对方", "交易单号"),
            report("alipay-fund", "Alipay account bill", AlipayFundParser::new, "账务流水号", "业务流水号"),
            report("alipay", "Alipay trade bill", AlipayTradeParser::new, "支付宝交易号", "业务类型"),
            unsupported("alipay", "Alipay personal transaction history", "交易对方", "收/支"),
            unsupported("stripe", "Stripe summary report", "reporting_category", "count"),
            report("stripe", "Stripe balance summary", StripeSummaryParser::new, "category", "net_amount"),
            report("stripe", "Stripe payouts report", StripePayoutListParser::new, "payout_id", "payout_status"),
            report("stripe", "Stripe payouts export", StripePayoutListParser::new, "id", "Arrival Date (UTC)"),
            report("stripe", "Stripe itemized report", StripeBalanceParser::new, "reporting_category"),
            report("stripe", "Stripe balance export", StripeBalanceParser::new, "id", "Type", "Source", "Amount"),
            report("stripe", "Stripe payout export", StripePayoutParser::new, "Type", "ID", "Fees", "Net", "Amount"),
            report("stripe", "Stripe payments export", StripePaymentsParser::new, "id", "Amount Refunded"),
            report("stripe", "Stripe payments export", StripePaymentsParser::new, "id", "Created date (UTC)", "Status"),
            unsupported("stripe", "Stripe invoices export", "id", "Amount Due"),
            report(
                    "paypal",
                    "PayPal transaction detail report (TRR)",
                    PayPalSettlementParser::new,
                    "CH",
                    "Transactional Status"),
            report("paypal", "PayPal settlement report", PayPalSettlementParser::new, "CH", "Transaction Event Code"),
            unsupported("paypal", "PayPal subscription agreement report", "CH", "Subscription ID"),
            report(
                    "square",
                    "Square transactions export",
                    SquareParser::new,
                    "Total Collected",
                    "Net Total",
                    "Payment ID"),
            unsupported("square", "Square item details export", "Price Point Name", "Payment ID"),
            report(
                    "mollie",
                    "Mollie settlement export",
                    MollieParser::new,
                    "Settlement reference",
                    "Settlement amount"),
            report(
                    "mollie",
                    "Mollie settlement export",
                    MollieParser::new,
                    "Uitbetalingsreferentie",
                    "Uitbetalingsbedrag"),
            report(
                    "razorpay",
                    "Razorpay settlement reconciliation report",
                    RazorpayParser::new,
                    "entity_id",
                    "settlement_id",
                    "debit"),
            unsupported("adyen", "Adyen payment accounting report", "Psp Reference", "Record Type", "Main Amount"),
            unsupported("adyen", "Adyen dispute report", "Psp Reference", "Dispute Reason"),
            unsupported("adyen", "Adyen received payment details report", "Psp Reference", "Risk Scoring", "Amount"),
            report("adyen", "Adyen settlement details report", AdyenSettlementParser::new, "Psp Reference"));

    private Reports() {}

    private static Report report(String format, String name, ParserFactory parser, String... signature) {
        return new Report(format, name, parser, List.of(signature));
    }

    private static Report unsupported(String format, String name, String... signature) {
        return new Report(format, name, null, List.of(signature));
    }

    static Optional<Report> recognize(StatementFormat format, Columns header) {
        if (format instanceof StatementFormat.Mapped(var mapping)
                && Stream.of("transaction", "time", "amount")
                                .filter(role -> header.has(mapping.column(role)))
                                .count()
                        >= 2) {
            return Optional.of(report(
                    "csv", "custom table", (columns, context) -> new CustomTableParser(mapping, columns, context)));
        }
        List<Report> matches = KNOWN.stream()
                .filter(report -> report.signature().stream().allMatch(header::has))
                .toList();
        return matches.stream()
                .filter(report -> report.format().equals(format.code()))
                .findFirst()
                .or(() -> matches.stream().findFirst())
                .or(() -> PayPalActivityParser.reportName(header, format instanceof StatementFormat.PayPal)
                        .map(name -> report("paypal", name, PayPalActivityParser::of)))
                .or(() -> Optional.of(report(format.code(), "order list", OrderListParser::new))
                        .filter(_ -> !format.isFund() && OrderListParser.recognizes(header)));
    }

    /** What to upload instead. */
    static Sentence wanted(StatementFormat format) {
        return format instanceof StatementFormat.Mapped(var mapping)
                ? Sentence.of("upload.csv", new TreeSet<>(mapping.columns().values()))
                : Sentence.of("upload." + format.code());
    }
}
