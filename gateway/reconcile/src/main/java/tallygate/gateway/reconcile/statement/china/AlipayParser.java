package tallygate.gateway.reconcile.statement.china;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.ExpectedStatement;
import tallygate.gateway.reconcile.statement.Notation;
import tallygate.gateway.reconcile.statement.NumberParser;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.ReportParser;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.statement.TimeZones;

/**
 * The base of the parsers for Alipay's two statements, of trades and of balance movements. Lines that start with
 * {@code #} state the account, the period, the end of the rows and the totals. A subclass parses the data rows. A file
 * is refused if it lacks the end mark, or if its account, period or totals do not fit.
 */
abstract class AlipayParser implements ReportParser {
    static final String CNY = "CNY";
    private static final Pattern ACCOUNT = Pattern.compile("#账号[：:]\\[(\\d+)]");
    private static final Pattern START = Pattern.compile("#起始日期[：:]\\[([^]]+)]");
    private static final Pattern END = Pattern.compile("终止日期[：:]\\[([^]]+)]");
    private static final Pattern TOTAL = Pattern.compile("#(交易|退款|收入|支出)合计[：:](\\d{1,12})笔[^共]*共(-?[\\d.,]+)元");

    private final Map<String, Long> counts = new HashMap<>();
    private final Map<String, Long> sums = new HashMap<>();
    private boolean ended;

    abstract StatementRow parse(Cells cells) throws BadRowException;

    /** Counts a row towards the footer's total of this name, such as 交易 (payments) or 退款 (refunds). */
    final void add(String total, long fen) {
        counts.merge(total, 1L, Long::sum);
        sums.merge(total, fen, Long::sum);
    }

    @Override
    public final boolean isUnquoted() {
        return true;
    }

    @Override
    public final void preamble(Cells cells) throws BadRowException, IOException {
        ReportParser.super.preamble(cells);
        comment(cells);
    }

    @Override
    public final void row(Cells cells) throws BadRowException, IOException {
        if (cells.row().label().startsWith("#") && !cells.row().label().matches("#[A-Z#].*")) {
            comment(cells);
        } else if (!ended) {
            cells.requireWidth();
            cells.context().emit(parse(cells));
        } else if (cells.columns().isRepeatedBy(cells.row())) {
            ended = false;
            counts.clear();
            sums.clear();
        } else {
            throw new BadRowException(Sentence.of("file.after-end-mark"));
        }
    }

    private void comment(Cells cells) throws BadRowException {
        String line = String.join(",", cells.row().fields());
        ExpectedStatement expected = cells.context().expected();
        ended |= line.contains("明细列表结束");
        Matcher account = ACCOUNT.matcher(line);
        if (account.find() && !expected.merchants().contains(account.group(1))) {
            // The bill appends 0156 to the seller id that the API uses.
            expected.requireMerchant(account.group(1).replaceFirst("(?<=\\d{16})0156$", ""));
        }
        Matcher start = START.matcher(line);
        if (start.find()) {
            period(cells.context(), start.group(1), END.matcher(line));
        }
        Matcher total = TOTAL.matcher(line);
        if (total.find()) {
            long count = counts.getOrDefault(total.group(1), 0L);
            BigDecimal sum = BigDecimal.valueOf(sums.getOrDefault(total.group(1), 0L), 2);
            BigDecimal stated = new NumberParser(Notation.Decimal.POINT).parse(total.group(3), CNY);
            if (count != Long.parseLong(total.group(2)) || stated.abs().compareTo(sum.abs()) != 0) {
                throw new BadRowException(
                        Sentence.of("file.alipay-total", total.group(1), total.group(2), stated, count, sum));
            }
        }
    }

    @Override
    public final void finish() throws BadStatementException {
        if (!ended) {
            throw new BadStatementException(Sentence.of("file.no-end-mark"));
        }
    }

    /** A bill ends at midnight after its last day, or a second before. */
    private static void period(ReadContext context, String start, Matcher end) throws BadRowException {
        LocalDate first = context.times().parse(start, TimeZones.BEIJING).toLocalDate();
        LocalDate last = end.find()
                ? context.times()
                        .parse(end.group(1), TimeZones.BEIJING)
                        .minusSeconds(1)
                        .toLocalDate()
                : first;
        Period stated = new Period(first, last.isBefore(first) ? first : last);
        Optional<Period> expected = context.expected().period();
        if (expected.isPresent() && !expected.get().overlaps(stated)) {
            throw new BadRowException(
                    Sentence.of("file.start-date", start, expected.get().sentence()));
        }
        context.state(stated);
    }
}
