package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.books.PeriodReports.InTransit;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Explains why a period's statement totals differ from its ledger totals, by listing the movements that only one side
 * has or whose amounts differ. Each item's amount is the statement's less the ledger's. Example: a payment of 50.00 is
 * booked on 31 May and listed on 1 June, so May gets an item of -50.00, and June one of +50.00.
 *
 * <p>Single movements are listed only for the <em>compared</em> days, whose last reconciliation run still describes all
 * their rows and entries. The other days, and rows from before the account's opening, appear as sums.
 */
final class LedgerDifferences {

    private static final int POOL_MAX = 10_000;
    private static final int CHUNK = 256;

    /** How far from its entry the row of a movement in transit is looked for. */
    private static final int TRANSIT_DAYS = 45;

    /** Results of rows that need no explanation on their own day: they agree, or are part of another row. */
    private static final Set<String> AGREEING =
            Set.of("matched", "late-booked", "fee-mismatch", "fee-unknown", "refund-snapshot", "noted");

    /** Why the stored results may not describe all rows and entries of a day. */
    private static final Set<String> NOT_COMPARED =
            Set.of("day.no-statement", "day.not-run", "day.not-ended", "day.not-covered", "day.booked-since");

    private record Total(String currency, Category figure, Sentence reason) {}

    private final PeriodReports reports;
    private final StatementStore statements;
    private final Account account;
    private final Period period;
    private final Set<LocalDate> compared;
    private final Map<Total, BigDecimal> totals = new LinkedHashMap<>();

    LedgerDifferences(PeriodReports reports, StatementStore statements, PeriodReport report) {
        this.reports = reports;
        this.statements = statements;
        this.account = report.account();
        this.period = report.period();
        this.compared = report.days().stream()
                .filter(day -> day.reasons().stream().map(Sentence::key).noneMatch(NOT_COMPARED::contains))
                .map(PeriodReport.Day::day)
                .collect(Collectors.toSet());
    }

    /** Returns at most {@code limit} single items, followed by sums by reason for everything else. */
    List<InTransit> list(int limit) {
        for (RowGroup group : reports.store().groups(account.source(), period)) {
            if (isOfLedger(group) && !isSingle(group)) {
                add(
                        group.currency(),
                        group.category(),
                        isOlder(group) ? notBooked(group.result()) : Sentence.of("transit.rows-not-compared"),
                        group.amount());
            }
        }
        reports.booked(
                        account,
                        period.days().stream()
                                .filter(day -> !compared.contains(day))
                                .toList())
                .forEach((currency, sums) -> sums.forEach((figure, sum) ->
                        add(currency, figure, Sentence.of("transit.entries-not-compared"), sum.negate())));
        List<InTransit> items = new ArrayList<>();
        Stream.of(listed(), listedOnOtherDays(), unlisted())
                .flatMap(Function.identity())
                .forEach(item -> {
                    if (items.size() < limit) {
                        items.add(item);
                    } else {
                        add(item.currency(), item.figure(), Sentence.of("transit.rest"), item.amount());
                    }
                });
        totals.values().removeIf(sum -> sum.signum() == 0);
        totals.forEach((total, sum) -> items.add(
                new InTransit(Optional.empty(), "", "", total.figure(), sum, total.currency(), total.reason())));
        return items;
    }

    private void add(String currency, Category figure, Sentence reason, BigDecimal amount) {
        totals.merge(new Total(currency, figure, reason), amount, BigDecimal::add);
    }

    private static boolean isOfLedger(RowGroup group) {
        return group.kind().sign() != 0 && Category.booked().contains(group.category());
    }

    private static boolean isOlder(RowGroup group) {
        return group.result().equals("before-opening");
    }

    private boolean isSingle(RowGroup group) {
        return isOfLedger(group) && !isOlder(group) && compared.contains(group.day());
    }

    private boolean isOutside(Optional<LocalDate> day) {
        return day.isPresent() && !compared.contains(day.get());
    }

    /** The rows of compared days that differ from their entry, have none, or have it on a day that is not compared. */
    private Stream<InTransit> listed() {
        return reports.rows(
                        account,
                        period,
                        group ->
                                isSingle(group) && (!AGREEING.contains(group.result()) || isOutside(group.bookedDay())))
                .gather(Gatherers.windowFixed(CHUNK))
                .flatMap(rows -> {
                    // Only a delivered booking is stored with its row.
                    Map<String, LocalPayment> bookings = statements.byEffects(
                            account.source(),
                            rows.stream()
                                    .filter(stored -> stored.task().isPresent()
                                            && stored.booked().isEmpty())
                                    .flatMap(stored -> stored.row().ids().effects().stream())
                                    .toList());
                    return rows.stream().flatMap(stored -> differences(stored, bookings));
                });
    }

    private Stream<InTransit> differences(StoredStatementRow stored, Map<String, LocalPayment> bookings) {
        StatementRow row = stored.row();
        Optional<Money> booked = stored.booked()
                .or(() -> row.ids()
                        .firstIn(bookings)
                        .filter(local -> local.occurredAt().isPresent())
                        .map(local -> new Money(local.amountMinor().orElse(0), local.currency())));
        if (stored.task().isEmpty() || booked.isEmpty() || isOutside(stored.bookedDay())) {
            Sentence reason = stored.bookedDay()
                    .map(day -> Sentence.of("transit.booked-on", day))
                    .orElse(notBooked(stored.result()));
            return Stream.of(item(stored, row.grossMinor(), row.currency(), reason));
        }
        Money ours = booked.get();
        Sentence reason = Sentence.of(
                "transit.differs",
                Amounts.text(row.grossMinor(), row.currency()),
                Amounts.text(ours.minor(), ours.currency()));
        return ours.currency().equals(row.currency())
                ? Stream.of(item(stored, row.grossMinor() - ours.minor(), row.currency(), reason))
                        .filter(item -> item.amount().signum() != 0)
                : Stream.of(
                        item(stored, row.grossMinor(), row.currency(), reason),
                        item(stored, -ours.minor(), ours.currency(), reason));
    }

    /** The entries of compared days whose row is on a day that is not compared. */
    private Stream<InTransit> listedOnOtherDays() {
        return reports.rows(
                        account,
                        period.widened(TRANSIT_DAYS, TRANSIT_DAYS),
                        group -> isOfLedger(group)
                                && !compared.contains(group.day())
                                && group.bookedDay().filter(compared::contains).isPresent())
                .map(stored -> {
                    Money ours = stored.booked()
                            .orElse(new Money(
                                    stored.row().grossMinor(), stored.row().currency()));
                    return item(stored, -ours.minor(), ours.currency(), Sentence.of("transit.listed-on", stored.day()));
                });
    }

    /** The entries of compared days that no statement lists yet. */
    private Stream<InTransit> unlisted() {
        return statements.pooled(account.source(), POOL_MAX).stream()
                .filter(one -> compared.contains(one.day()))
                .map(one -> {
                    LocalPayment local = one.local();
                    return new InTransit(
                            Optional.of(one.day()),
                            local.bizId(),
                            local.transaction(),
                            Category.of(EffectKey.parse(local.effect()).kind().orElseThrow()),
                            Amounts.major(-local.sign() * local.amountMinor().orElse(0), local.currency()),
                            local.currency(),
                            Sentence.of("transit.not-listed"));
                });
    }

    /** @param minor in the row's direction */
    private static InTransit item(StoredStatementRow stored, long minor, String currency, Sentence reason) {
        StatementRow row = stored.row();
        return new InTransit(
                Optional.of(stored.day()),
                row.ids().order(),
                row.ids().transaction(),
                Category.of(row.kind()),
                Amounts.major(row.kind().sign() * minor, currency),
                currency,
                reason);
    }

    private static Sentence notBooked(String result) {
        return Sentence.of("transit.not-booked", MatchResult.label(result));
    }
}
