package tallygate.gateway.probe;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.TaskId;

/**
 * Builds the discrepancy for an order whose balance in the shop differs from the ledger's sum, and suggests a cause.
 * Example: the ledger has 50.00 less a refund of 7.00, and the shop says 50.00. The difference equals the refund's
 * entry, so the text says that the shop may not have booked that one.
 */
final class BalanceFindings {
    private BalanceFindings() {}

    /** @param open the discrepancy that is to be updated; otherwise the finding is a new one */
    static DiscrepancyFinding of(
            String route, LedgerSum.Known sum, BalanceStore.Progress found, Optional<DiscrepancyFinding> open) {
        String order = sum.expected().order();
        Money ledger = sum.total();
        Optional<LedgerSum.Part> lost = newestOf(sum, ledger.minor() - found.shopMinor());
        Optional<LedgerSum.Part> suspect = lost.or(() -> newestOf(sum, found.shopMinor() - ledger.minor()));
        Sentence text = Sentence.of(
                "probe.shop-differs", order, ledger.withMinor(found.shopMinor()).text(), ledger.text(), route);
        if (suspect.isPresent()) {
            text = text.then(Sentence.of(lost.isPresent() ? "probe.lost" : "probe.doubled", describe(suspect.get())));
        }
        if (found.shopMinor() < ledger.minor() && found.shopMinor() >= 0) {
            text = text.then(Sentence.of("probe.or-refunded"));
        } else if (found.shopMinor() > ledger.minor() && sum.mayHaveEarlierPeriods()) {
            text = text.then(Sentence.of("probe.or-earlier-periods"));
        }
        LedgerSum.Part named = suspect.orElse(sum.parts().getLast());
        return DiscrepancyFinding.of(
                        DiscrepancyKind.SHOP_DIFFERS.code(),
                        open.map(DiscrepancyFinding::source)
                                .orElse(named.entry().account()),
                        open.map(DiscrepancyFinding::reference).orElse(reference(order, route, found)),
                        "probe",
                        text.then(Sentence.of("probe.correct-shop")))
                .about(named.delivery().stream().mapToLong(TaskId::value).findFirst(), order)
                .withAmounts(OptionalLong.of(ledger.minor()), OptionalLong.of(found.shopMinor()), ledger.currency());
    }

    /** The provider and the shop agree that money has gone back, and no statement has brought the refund. */
    static DiscrepancyFinding ofRefund(String route, LedgerSum.Known sum, BalanceStore.Progress found) {
        String order = sum.expected().order();
        Money refund = sum.total().withMinor(found.ledgerMinor() - found.shopMinor());
        return DiscrepancyFinding.of(
                        DiscrepancyKind.UNBOOKED_EVENT.code(),
                        sum.parts().getLast().entry().account(),
                        reference(order, route, found),
                        "probe",
                        Sentence.of("probe.refund-unbooked", order, refund.text()))
                .aboutOrder(order)
                .withTheirs(OptionalLong.of(-refund.minor()), refund.currency());
    }

    static boolean isOfRefund(DiscrepancyRow report) {
        return report.finding().kind().equals(DiscrepancyKind.UNBOOKED_EVENT.code());
    }

    private static String reference(String order, String route, BalanceStore.Progress found) {
        return order + " (" + route + ", " + found.since() + ")";
    }

    private static Optional<LedgerSum.Part> newestOf(LedgerSum.Known sum, long minor) {
        return sum.parts().reversed().stream()
                .filter(part -> part.entry().amount().minor() == minor)
                .findFirst();
    }

    private static Sentence describe(LedgerSum.Part part) {
        String amount = part.entry().amount().text();
        return part.delivery()
                .map(task -> Sentence.of("probe.delivery", task, amount))
                .orElseGet(() -> Sentence.of("probe.entry", part.entry().publicKey(), amount));
    }

    /**
     * Guesses why a probe has never agreed with the ledger: it always gives 0, it gives major units, or neither. The
     * result selects the text of the alert.
     */
    static String likelyCause(List<BalanceStore.Progress> differences) {
        if (differences.stream().allMatch(one -> one.shopMinor() == 0)) {
            return "balance-zero";
        }
        boolean isInMajorUnits = LongStream.of(100, 1000)
                .anyMatch(factor -> differences.stream()
                        .allMatch(one -> Math.abs(one.shopMinor() - one.ledgerMinor() / factor) <= 1));
        return isInMajorUnits ? "balance-major" : "balance-other";
    }
}
