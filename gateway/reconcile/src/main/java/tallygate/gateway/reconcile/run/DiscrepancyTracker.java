package tallygate.gateway.reconcile.run;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.UnwantedPayments;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.ReportStore;

/**
 * Opens and resolves an account's discrepancies during one reconciliation run. It loads the unresolved ones first. The
 * run reports each difference to {@link #open}, and the {@code settle} methods resolve those that no longer hold.
 * Beyond the account's limit per run, new discrepancies are only counted.
 *
 * <p>A discrepancy is identified by its kind and its <em>reference</em>, usually the movement's effect key. It is
 * <em>accepted</em> if a user has resolved it, and then stays resolved unless its amounts change.
 */
final class DiscrepancyTracker {
    private static final int PAGE = 1000;

    /** An unresolved discrepancy as the run found it. */
    private record Unsettled(
            Optional<LocalDate> day, String order, boolean isOfRow, boolean isApproved, boolean isBeyondLimit) {}

    private final DiscrepancyStore store;
    private final ReportStore reports;
    private final Account account;

    /** By reference and kind. */
    private final Map<String, Map<String, Unsettled>> unsettled = new HashMap<>();

    /** The kind and reference of each unresolved discrepancy that this run has found again. */
    private final Set<String> seen = new HashSet<>();

    private final Map<LocalDate, Long> opened = new HashMap<>();
    private final Map<LocalDate, Long> notOpened = new HashMap<>();
    private final Set<LocalDate> changedDays = new TreeSet<>();
    /** What users have accepted of the references that this run has met, by kind and reference. */
    private final Map<String, DiscrepancyRow> accepted = new HashMap<>();

    /**
     * For each accepted difference that this run has met: empty if its amounts are the accepted ones, otherwise the new
     * finding.
     */
    private final Map<String, Optional<DiscrepancyFinding>> changes = new HashMap<>();

    private long openedTotal;

    /** The references of the current batch, for which {@link #accepted} is complete. */
    private Set<String> loaded = Set.of();

    DiscrepancyTracker(DiscrepancyStore store, ReportStore reports, Account account) {
        this.reports = reports;
        this.store = store;
        this.account = account;
        store.stream(DiscrepancyQuery.unsettled(PAGE).ofAccount(account.source()))
                .map(DiscrepancyRow::finding)
                .filter(finding -> !UnwantedPayments.isOfLedger(finding))
                .forEach(finding -> unsettled
                        .computeIfAbsent(finding.reference(), _ -> new HashMap<>())
                        .put(
                                finding.kind(),
                                new Unsettled(
                                        finding.day(),
                                        finding.bizId(),
                                        finding.statement().startsWith(Findings.OF_STATEMENT)
                                                && (isOfRow(finding.kind())
                                                        || finding.kind()
                                                                .equals(DiscrepancyKind.ORDER_CONFLICT.code())),
                                        finding.delivery() == DiscrepancyFinding.Delivery.APPROVED,
                                        finding.sentence().contains(RowRecovery.LIMIT_REACHED))));
    }

    private Map<String, Unsettled> of(String reference) {
        return unsettled.getOrDefault(reference, Map.of());
    }

    /** Whether a run opens this kind, and may therefore resolve it. */
    private static boolean isOfRow(String kind) {
        return DiscrepancyKind.of(kind).filter(DiscrepancyKind::isOfRow).isPresent();
    }

    /** Booking opens {@code order-conflict} too, and a run resolves only its own. */
    private boolean isOfRow(String kind, String reference) {
        return isOfRow(kind) || Objects.requireNonNull(of(reference).get(kind)).isOfRow();
    }

    /** Whether an earlier run has left a row unrecovered because it had reached {@code recover-max}. */
    boolean hasRowBeyondLimit() {
        return unsettled.values().stream()
                .flatMap(byKind -> byKind.values().stream())
                .anyMatch(Unsettled::isBeyondLimit);
    }

    boolean isReported(StatementRow row) {
        return !of(Findings.reference(row)).isEmpty();
    }

    boolean isDeliveryApproved(StatementRow row) {
        return of(Findings.reference(row)).values().stream().anyMatch(Unsettled::isApproved);
    }

    /**
     * Resolves the row's discrepancies of other kinds than its current result. Kinds that other components open are
     * left alone.
     */
    void settle(StatementRow row, MatchResult now, LocalDate day) {
        Stream.concat(
                        Stream.of(Findings.reference(row)),
                        row.ids().effects().stream().skip(1))
                .forEach(reference -> settle(
                        reference,
                        kind -> !kind.equals(now.code())
                                && isOfRow(kind, reference)
                                && !seen.contains(kind + " " + reference),
                        now.code(),
                        day));
    }

    /** Resolves the reference's open discrepancies of the selected kinds. */
    void settle(String reference, Predicate<String> which, String now, LocalDate day) {
        of(reference).forEach((kind, found) -> {
            if (which.test(kind)
                    && store.explain(
                            account.source(),
                            reference,
                            kind,
                            Sentence.of("note.now-by-statement", MatchResult.label(now), day))) {
                found.day().ifPresent(changedDays::add);
            }
        });
    }

    /** Resolves the discrepancies of rows that the day no longer has, once all its rows are matched. */
    void settleVanished(LocalDate day) {
        unsettled.forEach((reference, kinds) -> kinds.forEach((kind, found) -> {
            if (found.isOfRow() && found.day().equals(Optional.of(day)) && !seen.contains(kind + " " + reference)) {
                settleWithoutRow(reference, kind, found, Sentence.of("outcome.statement-row-gone", day));
            }
        }));
    }

    /** Resolves the day's discrepancies that rest on a kind of file which it no longer has. */
    void settleUnsupported(LocalDate day, List<StoredFile> files) {
        boolean lacksTrade = files.stream().allMatch(StoredFile::isFund);
        boolean lacksEither = lacksTrade || files.stream().noneMatch(StoredFile::isFund);
        boolean lacksDay = files.stream().noneMatch(StoredFile::isStatementOfDay);
        unsettled.forEach((reference, kinds) -> kinds.forEach((kind, found) -> {
            boolean isUnsupported = reference.startsWith("fund:")
                    ? lacksEither
                    : kind.endsWith("-miss") ? lacksDay : found.isOfRow() && lacksTrade;
            if (isUnsupported && found.day().equals(Optional.of(day))) {
                settleWithoutRow(reference, kind, found, Sentence.of("outcome.statement-removed", day));
            }
        }));
    }

    private void settleWithoutRow(String reference, String kind, Unsettled found, Sentence why) {
        Sentence how = found.isApproved() ? Sentence.of("outcome.delivery-dropped", why) : why;
        store.explain(account.source(), reference, kind, how);
    }

    /** The orders that have an open discrepancy of one of these kinds. */
    Stream<String> ordersWith(Set<String> kinds) {
        return unsettled.values().stream()
                .flatMap(byKind -> byKind.entrySet().stream())
                .filter(found -> kinds.contains(found.getKey()))
                .map(found -> found.getValue().order())
                .distinct();
    }

    /** References that have an open discrepancy of this kind. */
    Set<String> references(String kind) {
        return unsettled.keySet().stream()
                .filter(reference -> of(reference).containsKey(kind))
                .collect(Collectors.toSet());
    }

    /** Resolves those of a kind that were not found again, if they are of the period or were checked. */
    void settleGone(DiscrepancyKind gone, Period period, Predicate<String> wasChecked, Set<String> found) {
        String kind = gone.code();
        for (String reference : references(kind)) {
            boolean isOfPeriod = Objects.requireNonNull(of(reference).get(kind))
                    .day()
                    .filter(period::contains)
                    .isPresent();
            if (!found.contains(reference) && (isOfPeriod || wasChecked.test(reference))) {
                settle(reference, kind::equals, "agrees", period.last());
            }
        }
    }

    /** Reads the acceptances for a batch at once. Any other reference costs a query when it is needed. */
    void loadAccepted(Stream<String> references) {
        loaded = references.collect(Collectors.toSet());
        readAccepted(loaded);
    }

    /** Those of the references with an accepted discrepancy of one of the kinds. Any thread may call this method. */
    Set<String> acceptedAs(List<DiscrepancyKind> kinds, List<String> references) {
        return reports.accepted(account.source(), references).stream()
                .map(DiscrepancyRow::finding)
                .filter(finding -> DiscrepancyKind.of(finding.kind())
                        .filter(kinds::contains)
                        .isPresent())
                .map(DiscrepancyFinding::reference)
                .collect(Collectors.toSet());
    }

    private void readAccepted(Set<String> references) {
        for (DiscrepancyRow row : reports.accepted(account.source(), references)) {
            accepted.putIfAbsent(row.finding().kind() + " " + row.finding().reference(), row);
        }
    }

    boolean isAccepted(String kind, String reference) {
        if (!loaded.contains(reference)) {
            readAccepted(Set.of(reference));
        }
        return accepted.containsKey(kind + " " + reference);
    }

    /** Reopens the accepted discrepancies whose amounts have changed, since a user accepts only the amounts shown. */
    void reopenChanged() {
        changes.forEach((key, change) -> change.ifPresent(finding -> {
            DiscrepancyRow row = Objects.requireNonNull(accepted.remove(key));
            store.move(
                    row.id(),
                    row.version(),
                    new DiscrepancyMove.Reopen("the amounts have changed since it was accepted"),
                    DiscrepancyStore.RECONCILE);
            store.open(finding);
            finding.day().ifPresent(changedDays::add);
        }));
    }

    /** Known discrepancies are always updated. Only new ones count against the limit. */
    void open(DiscrepancyFinding finding) {
        String key = finding.kind() + " " + finding.reference();
        if (isAccepted(finding.kind(), finding.reference())) {
            DiscrepancyRow before = Objects.requireNonNull(accepted.get(key));
            // Several rows can share a reference, and one of them was the accepted one.
            if (before.finding().oursMinor().equals(finding.oursMinor())
                    && before.finding().theirsMinor().equals(finding.theirsMinor())) {
                changes.put(key, Optional.empty());
            } else {
                changes.putIfAbsent(key, Optional.of(finding));
            }
            return;
        }
        LocalDate day = finding.day().orElseThrow();
        if (of(finding.reference()).containsKey(finding.kind())) {
            seen.add(key);
        } else if (openedTotal >= account.rules().openedMax()) {
            notOpened.merge(day, 1L, Long::sum);
            return;
        }
        switch (store.open(finding)) {
            case DiscrepancyStore.Opened.Fresh _, DiscrepancyStore.Opened.Reopened _ -> {
                openedTotal++;
                opened.merge(day, 1L, Long::sum);
                changedDays.add(day);
            }
            case DiscrepancyStore.Opened.Known _, DiscrepancyStore.Opened.Settled _ -> {
                // Already open, or resolved by an operator.
            }
        }
    }

    /** The days whose discrepancies this run has opened or resolved. */
    Set<LocalDate> changedDays() {
        return changedDays;
    }

    long opened(Predicate<LocalDate> days) {
        return sum(opened, days);
    }

    long notOpened(Predicate<LocalDate> days) {
        return sum(notOpened, days);
    }

    private static long sum(Map<LocalDate, Long> counts, Predicate<LocalDate> days) {
        return counts.entrySet().stream()
                .filter(count -> days.test(count.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
