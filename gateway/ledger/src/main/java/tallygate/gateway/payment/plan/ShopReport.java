package tallygate.gateway.payment.plan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.payment.Baseline;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.ShopComparison;
import tallygate.gateway.payment.ShopMovement;

/**
 * A {@code correction-undelivered} discrepancy that tells an operator what a plugin's shop should show of some
 * movements. A plugin gets only the provider's webhooks, so the operator must make corrections there by hand.
 *
 * <p>A report replaces the earlier reports about its movements, whose amounts may be outdated, and so repeats their
 * other movements. Example: report 1 says that a payment and its refund belong on order B. The refund is then voided.
 * Report 2 states both the payment and the voided refund, and report 1 is closed.
 *
 * @param baselines the state that the operator is told of, from which the next comparison starts
 * @param replaced the earlier reports, for the caller to close; only their keys are set
 */
public record ShopReport(DiscrepancyFinding finding, List<Baseline> baselines, List<DiscrepancyFinding> replaced) {
    /**
     * @param task one of the route's
     * @param newEntry the first entry of these movements that is being booked; its key is a reference that no earlier
     *     report can have
     */
    static ShopReport ofBooking(
            Payment payment,
            ShopComparison comparison,
            List<ShopMovement> movements,
            PaymentTask task,
            String route,
            Optional<Entry> newEntry) {
        return of(
                comparison,
                movements,
                task,
                route,
                newEntry.map(entry -> entry.key().toString())
                        .orElseGet(() -> numbered(payment, firstKey(payment, movements))),
                false);
    }

    /**
     * A report that the ledger's check makes. A route's first report has the reference that earlier releases gave it,
     * so that it stays resolved if an operator has resolved it.
     *
     * <p>The report is marked {@code wasMissed}, and the check lists it as a difference, if a movement has no baseline:
     * booking should have reported that one. If all have baselines, the cause may be a webhook that reached the shop
     * after the last report, which booking cannot see.
     */
    public static ShopReport ofCheck(
            Payment payment, ShopComparison comparison, List<ShopMovement> movements, PaymentTask task) {
        String key = firstKey(payment, movements);
        boolean isFirst = payment.baselines().stream()
                .noneMatch(baseline -> baseline.scope().equals(task.scope())
                        && baseline.report().isPresent());
        return of(
                comparison,
                movements,
                task,
                task.event().route(),
                isFirst ? key : numbered(payment, key),
                movements.stream()
                        .anyMatch(movement -> comparison.baselines(movement).isEmpty()));
    }

    /** Makes the reference unique by the length of the payment's log, to which each report adds a record. */
    private static String numbered(Payment payment, String key) {
        return key + " #" + (payment.logLength() + 1);
    }

    private static String firstKey(Payment payment, List<ShopMovement> movements) {
        return latestEntries(payment, movements).stream()
                .map(Entry::key)
                .findFirst()
                .orElse(movements.getFirst().effects().getFirst())
                .toString();
    }

    /** The latest entry of each effect, if it moves money. */
    static List<Entry> latestEntries(Payment payment, List<ShopMovement> movements) {
        Map<EffectKey, Entry> latest = new LinkedHashMap<>();
        payment.entries().forEach(entry -> latest.put(entry.effect(), entry));
        return latest.values().stream()
                .filter(entry -> movements.stream().anyMatch(movement -> movement.includes(entry)))
                .toList();
    }

    private static ShopReport of(
            ShopComparison comparison,
            List<ShopMovement> changed,
            PaymentTask task,
            String route,
            String key,
            boolean wasMissed) {
        List<Baseline.Report> replaced = changed.stream()
                .flatMap(movement -> reports(comparison, movement))
                .distinct()
                .toList();
        List<ShopMovement> movements = comparison.movements().stream()
                .filter(movement -> changed.contains(movement)
                        || reports(comparison, movement).anyMatch(replaced::contains))
                .toList();
        var report = new Baseline.Report(task.event().account(), route + " " + key, wasMissed);
        Sentence statement = Sentence.clauses(movements.stream()
                .flatMap(movement -> comparison.statement(movement).stream())
                .toList());

        return new ShopReport(
                finding(report, Sentence.of("ledger.shop-should-show", route, statement))
                        .about(task.id().value(), comparison.order(changed.getFirst()))
                        .alsoAbout(movements.stream().flatMap(comparison::orders)),
                movements.stream()
                        .flatMap(movement -> comparison.newBaselines(movement, Optional.of(report)).stream())
                        .toList(),
                replaced.stream().map(old -> finding(old, Sentence.EMPTY)).toList());
    }

    private static Stream<Baseline.Report> reports(ShopComparison comparison, ShopMovement movement) {
        return comparison.baselines(movement).stream().flatMap(baseline -> baseline.report().stream());
    }

    private static DiscrepancyFinding finding(Baseline.Report report, Sentence detail) {
        return DiscrepancyFinding.of(
                LedgerFindings.UNDELIVERED, report.account(), report.reference(), LedgerFindings.FOUND_BY, detail);
    }
}
