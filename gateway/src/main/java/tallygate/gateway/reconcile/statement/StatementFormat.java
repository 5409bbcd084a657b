package tallygate.gateway.reconcile.statement;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/** The supported statement formats and their definitions of a day. */
public sealed interface StatementFormat {
    /** WeChat Pay's trade bill. */
    record Wechat() implements StatementFormat {}

    /** Alipay's trade bill. */
    record Alipay() implements StatementFormat {}

    /** UnionPay's ZM file. */
    record UnionPay() implements StatementFormat {}

    /** Stripe's itemized reports and dashboard exports. */
    record Stripe() implements StatementFormat {}

    /** PayPal's settlement report. */
    record PayPal() implements StatementFormat {}

    /** Adyen's settlement details. */
    record Adyen() implements StatementFormat {}

    /** Square's transactions export. */
    record Square() implements StatementFormat {}

    /** Mollie's settlement export. */
    record Mollie() implements StatementFormat {}

    /** Razorpay's settlement reconciliation report. */
    record Razorpay() implements StatementFormat {}

    /** WeChat Pay's fund bill. */
    record WechatFund() implements StatementFormat {}

    /** Alipay's account bill. */
    record AlipayFund() implements StatementFormat {}

    /** A custom table. */
    record Mapped(CsvMapping mapping) implements StatementFormat {}

    /** A statement day, from inclusive to exclusive. */
    record Day(Instant from, Instant to) {}

    /** The name in the configuration and the database. */
    default String code() {
        return switch (this) {
            case Wechat _ -> "wechat";
            case Alipay _ -> "alipay";
            case UnionPay _ -> "unionpay";
            case Stripe _ -> "stripe";
            case PayPal _ -> "paypal";
            case Adyen _ -> "adyen";
            case Square _ -> "square";
            case Mollie _ -> "mollie";
            case Razorpay _ -> "razorpay";
            case WechatFund _ -> "wechat-fund";
            case AlipayFund _ -> "alipay-fund";
            case Mapped _ -> "csv";
        };
    }

    /** The provider's fund statement format, if supported. */
    default Optional<StatementFormat> fund() {
        return switch (this) {
            case Wechat _ -> Optional.of(new WechatFund());
            case Alipay _ -> Optional.of(new AlipayFund());
            default -> Optional.empty();
        };
    }

    /** The default zone of a statement day. */
    default ZoneId zone() {
        return switch (this) {
            case Wechat _, Alipay _, UnionPay _, WechatFund _, AlipayFund _ -> TimeZones.BEIJING;
            case Stripe _, Adyen _, Square _ -> ZoneOffset.UTC;
            case Mollie _ -> ZoneId.of("Europe/Amsterdam");
            case Razorpay _ -> ZoneId.of("Asia/Kolkata");
            case PayPal _ -> ZoneId.of("America/Los_Angeles");
            case Mapped(var mapping) -> mapping.zone();
        };
    }

    /** UnionPay's day ends at 23:00, all others at midnight. */
    default Day days(Period period, ZoneId zone) {
        int early = this instanceof UnionPay ? 1 : 0;
        LocalDateTime from = period.first().atStartOfDay().minusHours(early);
        LocalDateTime to = period.last().plusDays(1).atStartOfDay().minusHours(early);
        return new Day(from.atZone(zone).toInstant(), to.atZone(zone).toInstant());
    }

    /** How many statements may lack a payment by default. Settlement reports come days later. */
    default int poolBills() {
        return isDatedByPayout() ? 10 : 3;
    }

    /** Whether the statement of a day may be that of the day's payouts. */
    default boolean isDatedByPayout() {
        return this instanceof Adyen || this instanceof Mollie || this instanceof Razorpay;
    }

    default boolean isFund() {
        return this instanceof WechatFund || this instanceof AlipayFund;
    }

    /** The statement day that contains the time. */
    default LocalDate dayOf(Instant time, ZoneId zone) {
        LocalDateTime local = LocalDateTime.ofInstant(time, zone);
        return (this instanceof UnionPay ? local.plusHours(1) : local).toLocalDate();
    }

    /** How many days after its last row a statement can be dated. */
    default int daysLate() {
        return switch (this) {
            case Wechat _, Alipay _, UnionPay _, PayPal _, Square _, WechatFund _, AlipayFund _ -> 0;
            case Stripe _ -> 1;
            case Adyen _, Mollie _, Razorpay _, Mapped _ -> 7;
        };
    }
}
