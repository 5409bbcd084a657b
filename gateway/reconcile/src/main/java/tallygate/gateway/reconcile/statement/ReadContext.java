package tallygate.gateway.reconcile.statement;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.signature.LetterCase;

/**
 * What the parsers share while one upload is read, which may be an archive of several files. Parsers pass their rows to
 * {@code emit}, which forwards them to the {@link RowSink}. The context remembers the days and kinds of report that it
 * has seen, and the <em>notation</em>: the decimal separator and the order of day and month.
 *
 * <p>A bad row does not stop the reading at once. {@link #attempt} collects its problem, no further statement row
 * reaches the sink, and {@link #finish} refuses the upload.
 */
public final class ReadContext {
    /** A payout settles movements of up to this many days before it. */
    private static final int PAYOUT_REACH_DAYS = 90;

    /** A row may be booked this many days from its own time. */
    private static final int ROW_REACH_DAYS = 7;

    private final ExpectedStatement expected;
    private final ZoneId zone;
    private final int maxProblems;
    private final RowSink sink;
    private final NumberParser numbers;
    private final TimeParser times;
    private final List<Sentence> problems = new ArrayList<>();
    private final Set<Contents> contents = EnumSet.noneOf(Contents.class);
    private String location = "";
    private int fileIndex = -1;
    private long rows;
    private boolean ambiguous;
    private boolean isCharsetInDoubt;
    private Optional<LocalDate> farDay = Optional.empty();
    private LocalDate firstDay = LocalDate.MAX;
    private LocalDate lastDay = LocalDate.MIN;
    private int maxDaysLate = -1;
    private Optional<Period> stated = Optional.empty();
    private Optional<Instant> latest = Optional.empty();

    public ReadContext(ExpectedStatement expected, ZoneId defaultZone, int maxProblems, RowSink sink) {
        this.expected = expected;
        this.zone = expected.options().zone().orElse(defaultZone);
        this.maxProblems = maxProblems;
        this.sink = sink;
        this.numbers = new NumberParser(expected.options().notation().decimal());
        this.times = new TimeParser(expected.options().notation().dateOrder());
    }

    public ExpectedStatement expected() {
        return expected;
    }

    public ZoneId zone() {
        return zone;
    }

    public NumberParser numbers() {
        return numbers;
    }

    public TimeParser times() {
        return times;
    }

    public long rows() {
        return rows;
    }

    public void startFile(String name, String report) {
        fileIndex++;
        location = name.isEmpty() ? report : name;
        sink.startFile(name, report);
    }

    public void setCharsetInDoubt(boolean isInDoubt) {
        isCharsetInDoubt = isInDoubt;
    }

    boolean isCharsetInDoubt() {
        return isCharsetInDoubt;
    }

    public void endTable() throws BadStatementException {
        Optional<Sentence> swapped = times.swappedColumn(expected.period().isPresent());
        if (swapped.isPresent()) {
            throw new BadStatementException(swapped.get());
        }
    }

    public long position(long line) {
        return fileIndex * StatementRow.LINES_PER_FILE + line;
    }

    public void emit(StatementRow row) throws IOException {
        rows++;
        if (row.kind() == RowKind.PAYOUT) {
            contents.add(Contents.PAYOUTS);
        }
        if (latest.isEmpty() || row.occurredAt().isAfter(latest.get())) {
            latest = Optional.of(row.occurredAt());
        }
        if (farDay.isEmpty() && row.kind().isSummed() && expected.period().isPresent()) {
            Period near = expected.period().get().widened(ROW_REACH_DAYS, ROW_REACH_DAYS);
            farDay = Optional.of(LocalDate.ofInstant(row.occurredAt(), zone)).filter(day -> !near.contains(day));
        }
        if (problems.isEmpty()) {
            sink.row(row);
        }
    }

    public void emit(PayoutRecord payout) {
        sink.payout(payout);
    }

    public void emit(StatedBalance balance) {
        sink.balance(balance);
    }

    public void emit(OrderRow order) {
        rows++;
        sink.order(order);
    }

    public void skipOrder() {
        rows++;
        sink.skipOrder();
    }

    /** Records what a report holds. */
    public void declare(Contents... ofReport) {
        contents.addAll(List.of(ofReport));
    }

    /** The zone of a column's times. */
    public ZoneId zoneOf(String column) {
        return LetterCase.lower(column).contains("utc") ? ZoneOffset.UTC : zone;
    }

    /** Records that the file covers this time's day, both as written and in the account's zone. */
    public Instant observe(ZonedDateTime time) throws BadRowException {
        if (time.getYear() < 1970 || time.getYear() > 2999) {
            throw new BadRowException(Sentence.of("file.year"));
        }
        for (LocalDate day : List.of(time.toLocalDate(), LocalDate.ofInstant(time.toInstant(), zone))) {
            firstDay = day.isBefore(firstDay) ? day : firstDay;
            lastDay = day.isAfter(lastDay) ? day : lastDay;
        }
        return time.toInstant();
    }

    /** Requires the statement day to lie between the upload's first row and this many days after its last. */
    public void requireDayCovered(int daysLate) {
        maxDaysLate = Math.max(maxDaysLate, daysLate);
    }

    public interface RowAction {
        void run() throws BadRowException, IOException;
    }

    /** Collects a bad row's problem and continues. Only the first ambiguous value is reported. */
    public void attempt(long line, RowAction action) throws IOException {
        try {
            action.run();
        } catch (BadRowException e) {
            if (!(ambiguous && e.isAmbiguous())) {
                problems.add(Sentence.of("file.at-line", location, line, e.reason()));
            }
            ambiguous |= e.isAmbiguous();
            if (problems.size() >= maxProblems) {
                throw new BadStatementException(Sentence.of("file.stopped", Sentence.clauses(problems)));
            }
        }
    }

    /**
     * Refuses the upload if a row was bad, or if its rows do not fit the period that was named. If a value was
     * ambiguous and other rows have shown the notation, the exception carries that notation, for a second reading.
     *
     * @param listsPayouts the format's files list what a day's payouts consist of
     */
    public void finish(boolean listsPayouts) throws BadStatementException {
        if (!problems.isEmpty()) {
            Sentence message = Sentence.clauses(problems);
            Notation learned = new Notation(times.order(), numbers.separator());
            throw ambiguous && !learned.equals(expected.options().notation())
                    ? new BadStatementException.NotationFoundException(message, learned)
                    : new BadStatementException(message);
        }
        Optional<Period> observed = days().rows();
        Optional<Period> period = expected.period();
        if (contents.contains(Contents.PAYOUT_ROWS)) {
            requireDayCovered(PAYOUT_REACH_DAYS);
        }
        // A longer period may start or end with days without sales, but it needs a row of its own.
        if (observed.isPresent()
                && period.isPresent()
                && (maxDaysLate >= 0 || !period.get().isOneDay())
                && !observed.get().widened(0, Math.max(0, maxDaysLate)).overlaps(period.get())) {
            throw new BadStatementException(Sentence.of(
                    "file.other-days", observed.get().sentence(), period.get().sentence(), zone));
        }
        if (farDay.isPresent() && !listsPayouts && !contents.contains(Contents.PAYOUT_ROWS) && !expected.isFetched()) {
            throw new BadStatementException(Sentence.of(
                    "file.far-days", farDay.get(), period.orElseThrow().sentence()));
        }
    }

    /** Records a period that the file names. */
    public void state(Period period) {
        stated = Optional.of(stated.map(period::span).orElse(period));
    }

    public FileDays days() {
        return new FileDays(
                stated,
                firstDay.isAfter(lastDay) ? Optional.empty() : Optional.of(new Period(firstDay, lastDay)),
                Set.copyOf(contents));
    }

    /** The time of a row that has none: that of the latest row so far, or the start of the period's last day. */
    public Instant undated() {
        return latest.orElseGet(() -> expected.lastDay().atStartOfDay(zone).toInstant());
    }
}
