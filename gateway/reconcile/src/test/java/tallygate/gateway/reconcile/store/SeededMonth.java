package tallygate.gateway.reconcile.store;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.StatementFixtures;
import tallygate.gateway.reconcile.statement.StatementFormat;

/** An invented month of one merchant: its webhooks, and the rows of its files. Amounts are signed minor units. */
final class SeededMonth {

    /** The last days of a month stand for all of it. */
    static final Period DAYS = new Period(LocalDate.parse("2026-05-27"), LocalDate.parse("2026-05-31"));

    static final LocalDateTime OPENED = DAYS.first().atTime(6, 0);

    private static final long OPENING_BALANCE = 500_000;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    enum Merchant {
        STRIPE,
        WECHAT,
        WECHAT_SHARED_FLOWS,
        WECHAT_FEE_ACCOUNT,
        WECHAT_SERVICE_PROVIDER,
        WECHAT_SUB_MERCHANT,
        ALIPAY,
        ALIPAY_SHARED_FLOWS
    }

    /** @param refund its number within the payment; 0 for the sale */
    record Trade(
            int payment, int refund, String order, LocalDateTime time, long minor, long fee, boolean isOfSubMerchant) {
        Trade on(String otherOrder) {
            return new Trade(payment, refund, otherOrder, time, minor, fee, isOfSubMerchant);
        }

        Trade plus(long more) {
            return new Trade(payment, refund, order, time, minor + more, fee, isOfSubMerchant);
        }
    }

    record Fund(LocalDateTime time, String business, String flow, String type, long minor, long balance) {
        Fund with(long otherMinor, long otherBalance) {
            return new Fund(time, business, flow, type, otherMinor, otherBalance);
        }
    }

    final Merchant merchant;
    final List<Trade> trades = new ArrayList<>();
    final List<Trade> webhooks = new ArrayList<>();

    /** Refunds whose webhooks state the payment's running total. */
    final List<Trade> totals = new ArrayList<>();

    /** What an operator enters with the provider's reference. */
    final List<Trade> adjustments = new ArrayList<>();

    final List<Fund> funds = new ArrayList<>();

    /** What the month's page must show. */
    final Map<String, Long> lines = new HashMap<>();

    SeededMonth(Merchant merchant, SplittableRandom random) {
        this(merchant, random, 0);
    }

    /** @param rush further sales on the last day, one a second */
    SeededMonth(Merchant merchant, SplittableRandom random, int rush) {
        this(merchant, random, rush, 0);
    }

    /** @param returnedFee unless it is 0, a third refund on the last day gets that much of its sale's fee back */
    SeededMonth(Merchant merchant, SplittableRandom random, int rush, long returnedFee) {
        this.merchant = merchant;
        sell("PG-", OPENED.minusHours(1), random);
        sell("POS-", OPENED.plusHours(1), random);
        for (LocalDate day : DAYS.days()) {
            for (int sales = random.nextInt(2, 4); sales > 0; sales--) {
                webhooks.add(sell("PG-", day.atTime(8 + sales, random.nextInt(60)), random));
            }
            if (random.nextBoolean() || day.equals(DAYS.last())) {
                webhooks.add(sell("PG-", day.atTime(23, 59, 59), random));
            }
        }
        for (int second = 0; second < rush; second++) {
            webhooks.add(sell("PG-", DAYS.last().atStartOfDay().plusSeconds(second), random));
        }
        Trade sale = webhooks.getFirst();
        for (int refund = 1; refund <= 2; refund++) {
            LocalDateTime time = DAYS.first().plusDays(random.nextInt(5)).atTime(14, refund);
            webhooks.add(add(new Trade(sale.payment(), refund, sale.order(), time, -300, 0, sale.isOfSubMerchant())));
        }
        if (returnedFee != 0) {
            LocalDateTime time = DAYS.last().atTime(15, 0);
            webhooks.add(
                    add(new Trade(sale.payment(), 3, sale.order(), time, -300, -returnedFee, sale.isOfSubMerchant())));
        }
        if (merchant != Merchant.STRIPE) {
            move("funds", "转账", -random.nextInt(100, 9_000), 1);
            move("payouts", "提现", -random.nextInt(100, 9_000), 2);
            move("fund-only", "提现手续费", -10, 3);
        }
        funds.sort(Comparator.comparing(Fund::time));
        long balance = OPENING_BALANCE;
        for (int i = 0; i < funds.size(); i++) {
            balance += funds.get(i).minor();
            funds.set(i, funds.get(i).with(funds.get(i).minor(), balance));
        }
        count("opening", OPENING_BALANCE);
        count("closing", balance);
        lines.values().removeIf(minor -> minor == 0);
    }

    private Trade sell(String prefix, LocalDateTime time, SplittableRandom random) {
        int payment = trades.size() + 1;
        long minor = random.nextInt(1_000, 90_000);
        boolean isOfSubMerchant = merchant == Merchant.WECHAT_SUB_MERCHANT
                || (merchant == Merchant.WECHAT_SERVICE_PROVIDER && payment % 2 == 0);
        return add(new Trade(payment, 0, prefix + payment, time, minor, minor * 6 / 1000, isOfSubMerchant));
    }

    private Trade add(Trade trade) {
        trades.add(trade);
        long net = trade.minor() - trade.fee();
        count(
                trade.order().startsWith("POS-") ? "other" : trade.refund() == 0 ? "collected" : "refunded",
                trade.minor());
        count("fees", -trade.fee());
        count("net", net);
        LocalDateTime arrival = trade.time().plusSeconds(merchant == Merchant.STRIPE ? 0 : 2);
        String business = isAlipay() ? "pi_" + trade.payment() : id(trade);
        if (trade.isOfSubMerchant() && merchant == Merchant.WECHAT_SERVICE_PROVIDER) {
            count("sub-merchants", -net);
        } else if (!DAYS.contains(arrival.toLocalDate())) {
            count("in-transit", -net);
        } else {
            funds.add(new Fund(arrival, business, flow(trade), trade.refund() == 0 ? "交易" : "退款", trade.minor(), 0));
            if (merchant == Merchant.WECHAT_FEE_ACCOUNT) {
                count("fee-account", trade.fee());
            } else if (trade.fee() != 0) {
                funds.add(
                        new Fund(arrival, business, flow(trade), trade.fee() > 0 ? "扣除交易手续费" : "退费", -trade.fee(), 0));
            }
        }
        return trade;
    }

    private String flow(Trade trade) {
        return "F" + (merchant.name().endsWith("SHARED_FLOWS") ? trade.payment() : funds.size());
    }

    private void move(String line, String type, long minor, int day) {
        funds.add(new Fund(DAYS.first().plusDays(day).atTime(16, 0), "B" + day, "M" + day, type, minor, 0));
        count(line, minor);
    }

    private void count(String line, long minor) {
        lines.merge(line, minor, Long::sum);
    }

    private boolean isAlipay() {
        return merchant.name().startsWith("ALIPAY");
    }

    StatementFormat format() {
        return merchant == Merchant.STRIPE
                ? ProviderFormat.STRIPE
                : isAlipay() ? ProviderFormat.ALIPAY : ProviderFormat.WECHAT;
    }

    ZoneOffset zone() {
        return ZoneOffset.ofHours(merchant == Merchant.STRIPE ? 0 : 8);
    }

    String id(Trade trade) {
        String payment = "pi_" + trade.payment();
        return trade.refund() == 0 ? payment : (isAlipay() ? payment + ":" : "") + "re_" + trade.refund();
    }

    String tradeFile() {
        String rows = trades.stream().map(this::row).collect(Collectors.joining("\n", "\n", "\n"));
        if (merchant == Merchant.STRIPE) {
            return "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]"
                    + rows;
        }
        return isAlipay()
                ? "#支付宝业务明细查询\n支付宝交易号,商户订单号,业务类型,完成时间,订单金额（元）,商家实收（元）,退款批次号/请求号,服务费（元）" + rows + "#-----业务明细列表结束----\n"
                : "交易时间,商户号,特约商户号,微信订单号,商户订单号,交易状态,应结订单金额,微信退款单号,退款金额,退款状态,手续费" + rows + "总交易单数,手续费总金额\n`"
                        + trades.size() + ",`"
                        + major(trades.stream().mapToLong(Trade::fee).sum()) + "\n";
    }

    private String row(Trade trade) {
        boolean isSale = trade.refund() == 0;
        String time = TIME.format(trade.time());
        String payment = "pi_" + trade.payment();
        String amount = major(trade.minor());
        if (merchant == Merchant.STRIPE) {
            return String.join(
                    ",",
                    "txn_" + id(trade),
                    time,
                    "cny",
                    amount,
                    major(trade.fee()),
                    major(trade.minor() - trade.fee()),
                    isSale ? "charge,ch_" + trade.payment() : "refund," + id(trade),
                    payment,
                    trade.order());
        }
        if (isAlipay()) {
            return String.join(
                    ",",
                    payment,
                    trade.order(),
                    isSale ? "交易" : "退款",
                    time,
                    amount,
                    amount,
                    isSale ? "" : "re_" + trade.refund(),
                    major(-trade.fee()));
        }
        String money = isSale
                ? "SUCCESS,`" + amount + ",`0,`0.00,`"
                : "REFUND,`0.00,`" + id(trade) + ",`" + major(-trade.minor()) + ",`SUCCESS";
        return "`"
                + String.join(
                        ",`",
                        time,
                        "1900000555",
                        trade.isOfSubMerchant() ? "1900000999" : "0",
                        payment,
                        trade.order(),
                        money,
                        major(trade.fee()));
    }

    /** The fund bill, or Stripe's balance summary. */
    String balanceFile() {
        if (merchant == Merchant.STRIPE) {
            return """
                category,description,net_amount,currency
                starting_balance,Starting balance (%s),%s,cny
                ending_balance,Ending balance (%s),%s,cny
                """.formatted(
                            DAYS.first(),
                            major(OPENING_BALANCE),
                            DAYS.last(),
                            major(funds.getLast().balance()));
        }
        List<String> rows = funds.stream().map(this::row).toList();
        var in =
                funds.stream().mapToLong(Fund::minor).filter(minor -> minor > 0).summaryStatistics();
        var out =
                funds.stream().mapToLong(Fund::minor).filter(minor -> minor < 0).summaryStatistics();
        return isAlipay()
                ? StatementFixtures.alipayFund(rows)
                : StatementFixtures.wechatFund(
                        rows,
                        "" + rows.size(),
                        "" + in.getCount(),
                        major(in.getSum()),
                        "" + out.getCount(),
                        major(-out.getSum()));
    }

    private String row(Fund fund) {
        String time = TIME.format(fund.time());
        long minor = fund.minor();
        return isAlipay()
                ? String.join(
                        ",",
                        fund.flow(),
                        fund.business(),
                        ",cup",
                        time,
                        "*x",
                        major(Math.max(0, minor)),
                        major(Math.min(0, minor)),
                        major(fund.balance()),
                        "支付宝",
                        fund.type(),
                        "")
                : StatementFixtures.wechatMoved(
                        time,
                        fund.business(),
                        fund.flow(),
                        fund.type(),
                        minor > 0 ? "收入" : "支出",
                        major(Math.abs(minor)) + " " + major(fund.balance()));
    }

    private static String major(long minor) {
        return BigDecimal.valueOf(minor, 2).toPlainString();
    }
}
