package tallygate.gateway.reconcile.imports;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.FileDays;
import tallygate.gateway.reconcile.statement.OrderRow;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.RowSink;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * A file as it was understood.
 *
 * @param firstDay of its rows, in the account's zone; empty if it has none
 * @param notUnderstood the first rows of unknown type and unread files
 * @param periodFrom the first day that the file is imported for
 * @param periodStated the file names its period; otherwise days without sales before the first or after the last row
 *     are unknown
 * @param coversDays false for the rows of payouts, lists of payouts, payments, refunds or orders, and balances, which
 *     show no day in full
 * @param skippedOrders those with an unknown status
 */
public record StatementPreview(
        String format,
        List<Member> files,
        String firstDay,
        String lastDay,
        List<KindTotal> totals,
        List<SampleRow> firstRows,
        List<SampleRow> notUnderstood,
        String periodFrom,
        String periodThrough,
        boolean periodStated,
        boolean coversDays,
        long skippedOrders) {
    private static final int SAMPLE_ROWS = 10;
    private static final int RECORDS_MAX = 100_000;
    private static final int TEXT_MAX = 255;
    private static final int ENTRY_BYTES = 150;

    /** @param report empty if the file was not recognised */
    public record Member(String name, String report, long rows) {}

    /**
     * @param sumMinor returned payouts and fees are deducted; other rows that are not payments are negative if debited
     */
    public record KindTotal(String kind, String currency, long rows, long sumMinor) {}

    public record SampleRow(
            String location,
            String kind,
            String transactionId,
            String orderId,
            long amountMinor,
            String currency,
            String status,
            String occurredAt) {}

    /** Roughly the heap that this preview occupies. */
    long estimatedBytes() {
        long entries = (long) files.size() + totals.size() + firstRows.size() + notUnderstood.size();
        long characters = Stream.of(files, firstRows, notUnderstood)
                .flatMap(List::stream)
                .mapToLong(entry -> entry.toString().length())
                .sum();
        return entries * ENTRY_BYTES + characters * Character.BYTES;
    }

    private static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= TEXT_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, TEXT_MAX)) + "…";
    }

    /** Builds a preview, and collects payouts and balances, in bounded memory. */
    static final class Builder implements RowSink {
        private final Account account;
        private final String uploadName;
        private final Progress progress;
        private final List<Member> files = new ArrayList<>();
        private final Map<String, KindTotal> totals = new TreeMap<>();
        private final List<SampleRow> firstRows = new ArrayList<>();
        private final List<SampleRow> notUnderstood = new ArrayList<>();
        private Instant first = Instant.MAX;
        private Instant last = Instant.MIN;
        private final SortedSet<LocalDate> rowDays = new TreeSet<>();
        private FileDays days = new FileDays(Optional.empty(), Optional.empty(), Set.of());
        private final Map<String, PayoutRecord> payouts = new HashMap<>();
        private final List<StatedBalance> balances = new ArrayList<>();
        private long unsigned;
        private long rows;
        /** Rows, orders and balances. */
        private long records;

        private long skippedOrders;

        Builder(Account account, String uploadName, Progress progress) {
            this.account = account;
            this.uploadName = uploadName;
            this.progress = progress;
        }

        @Override
        public void startFile(String name, String report) {
            files.add(new Member(name.isEmpty() ? uploadName : shorten(name), report, 0));
        }

        @Override
        public void row(StatementRow read) throws BadStatementException {
            StatementRow row = shown(read);
            rows++;
            countRow();
            if (!row.settlement().payout().isEmpty()) {
                payout(new PayoutRecord(
                        row.settlement().payout(), row.settlement().currency(), Optional.empty(), "", false));
            }
            String kind = row.kind().label();
            long minor = row.kind().sign() != 0
                    ? row.grossMinor()
                    : row.kind() == RowKind.PAYOUT || row.kind() == RowKind.FEE
                            ? -row.signedMinor()
                            : row.signedMinor();
            try {
                unsigned = Math.addExact(unsigned, row.grossMinor());
            } catch (ArithmeticException e) {
                throw new BadStatementException(
                        Sentence.of("file.sum-too-large", StatementRow.position(row.line())), e);
            }
            totals.merge(
                    kind + " " + row.currency(),
                    new KindTotal(kind, row.currency(), 1, minor),
                    (a, b) -> new KindTotal(kind, a.currency(), a.rows() + 1, a.sumMinor() + b.sumMinor()));
            rowDays.add(account.dayOf(row.occurredAt()));
            first = row.occurredAt().isBefore(first) ? row.occurredAt() : first;
            last = row.occurredAt().isAfter(last) ? row.occurredAt() : last;
            sample(row, firstRows);
            if (row.kind().isNotUnderstood() && !account.options().isNonPayment(row.status())) {
                sample(row, notUnderstood);
            }
        }

        /** A fee or payout without a gross amount is shown with what it did to the balance. */
        private static StatementRow shown(StatementRow row) {
            String currency = row.settlement().currency();
            return row.settlement()
                    .net()
                    .filter(_ -> row.kind().sign() == 0 && row.grossMinor() == 0)
                    .map(net -> row.as(row.kind(), Amounts.minor(net.abs(), currency), currency))
                    .orElse(row);
        }

        private void countRow() {
            progress.update(Progress.Phase.VALIDATING, ++records, 0);
            Member file = files.removeLast();
            files.add(new Member(file.name(), file.report(), file.rows() + 1));
        }

        @Override
        public void order(OrderRow order) {
            countRow();
        }

        @Override
        public void skipOrder() {
            skippedOrders++;
        }

        @Override
        public void payout(PayoutRecord payout) {
            if (payouts.size() < RECORDS_MAX) {
                payouts.merge(payout.currency() + payout.id(), payout, PayoutRecord::with);
            }
        }

        @Override
        public void balance(StatedBalance balance) {
            countRow();
            if (balances.size() < RECORDS_MAX) {
                balances.add(balance);
            }
        }

        /** @param areWhole the upload has all rows of its payouts */
        List<PayoutRecord> payouts(boolean areWhole) {
            return payouts.values().stream()
                    .map(payout -> new PayoutRecord(
                            payout.id(), payout.currency(), payout.day(), payout.bankReference(), areWhole))
                    .toList();
        }

        List<StatedBalance> balances() {
            return balances;
        }

        private static void sample(StatementRow row, List<SampleRow> samples) {
            if (samples.size() < SAMPLE_ROWS) {
                samples.add(new SampleRow(
                        StatementRow.location(row.line()),
                        row.kind().label(),
                        shorten(row.ids().transaction()),
                        shorten(row.ids().order()),
                        row.grossMinor(),
                        row.currency(),
                        shorten(row.status()),
                        row.occurredAt().toString()));
            }
        }

        @Override
        public void finish(FileDays shown) {
            days = shown;
        }

        FileDays days() {
            return days;
        }

        SortedSet<LocalDate> rowDays() {
            return rowDays;
        }

        StatementPreview build(StatementCoverage coverage) {
            return new StatementPreview(
                    account.format().code(),
                    files,
                    day(first),
                    day(last),
                    List.copyOf(totals.values()),
                    firstRows,
                    notUnderstood,
                    coverage.period().first().toString(),
                    coverage.period().last().toString(),
                    coverage.fileDays().stated().isPresent(),
                    (coverage.isByTime() || coverage.isSingleDay())
                            && !coverage.fileDays().contents().contains(Contents.PAYMENTS_ONLY),
                    skippedOrders);
        }

        private String day(Instant time) {
            return rows == 0 ? "" : LocalDate.ofInstant(time, account.zone()).toString();
        }
    }
}
