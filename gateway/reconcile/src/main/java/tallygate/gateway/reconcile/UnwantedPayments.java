package tallygate.gateway.reconcile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.Purchase;

/**
 * Finds the payments of an order that are one too many or came too late, from the shop's report of the order and the
 * ledger alone. Example: the shop reports a total of 50.00 and the ledger has two payments of 50.00, so the second is
 * {@code paid-twice} until it is refunded. The rules are those of {@link ShopOrder}, and the discrepancies are those
 * that {@code OrderMatcher} opens once a statement has come.
 *
 * @param purchases the order's payments in the ledger, oldest first
 */
public record UnwantedPayments(String order, ShopOrder reported, List<Purchase> purchases) {
    private static final String FOUND_BY = "order report";

    /** The discrepancies that are to be open. */
    public List<DiscrepancyFinding> findings() {
        List<DiscrepancyFinding> findings = new ArrayList<>();
        List<Purchase> kept = new ArrayList<>();
        for (Purchase purchase : purchases) {
            if (purchase.leftMinor() > 0) {
                excess(purchase, kept).or(() -> late(purchase)).ifPresent(findings::add);
                kept.add(purchase);
            }
        }
        return findings;
    }

    /** Reports a further payment that takes the order beyond its total. Without a total, it may be an instalment. */
    private Optional<DiscrepancyFinding> excess(Purchase purchase, List<Purchase> kept) {
        String currency = purchase.paid().currency();
        List<Purchase> earlier = kept.stream()
                .filter(other -> other.paid().currency().equals(currency))
                .toList();
        long held = purchase.leftMinor()
                + earlier.stream().mapToLong(Purchase::leftMinor).sum();
        if (earlier.isEmpty() || reported.dueIn(currency).isEmpty() || reported.wants(held, currency)) {
            return Optional.empty();
        }
        Purchase first = earlier.stream()
                .filter(other -> other.account().equals(purchase.account()))
                .findFirst()
                .orElse(earlier.getFirst());
        return Optional.of(purchase.finding(
                purchase.kindAfter(first),
                FOUND_BY,
                order,
                Sentence.of(
                        "finding.beyond-total",
                        purchase.paid().text(),
                        first.id(),
                        first.account(),
                        new Money(held, currency).text(),
                        new Money(reported.dueIn(currency).orElseThrow().amountMinor(), currency).text())));
    }

    private Optional<DiscrepancyFinding> late(Purchase purchase) {
        return reported.refusal(purchase.time())
                .map(kind -> purchase.finding(
                        kind,
                        FOUND_BY,
                        order,
                        Sentence.of(
                                kind == DiscrepancyKind.PAID_AFTER_CLOSE
                                                && reported.closedAt().isEmpty()
                                        ? "finding.order-closed"
                                        : "finding." + kind.code(),
                                purchase.paid().text())));
    }

    /**
     * Whether to resolve an open discrepancy of the order that is not among the {@link #findings}. One that this check
     * has opened is resolved, and one of a saga never. A statement may know payments that the ledger lacks, so its
     * discrepancy is resolved only if the ledger would show it too but for refunds, or if it is about a closed or
     * failed order that the shop now calls paid.
     */
    public boolean hasEnded(DiscrepancyFinding open) {
        if (open.statement().equals(FOUND_BY)) {
            return true;
        }
        boolean isLate = open.kind().equals(DiscrepancyKind.PAID_AFTER_CLOSE.code())
                || open.kind().equals(DiscrepancyKind.ORDER_FAILED.code());
        var unrefunded = new UnwantedPayments(
                order,
                reported,
                purchases.stream().map(one -> one.withLeft(one.paid().minor())).toList());
        return !isOfLedger(open)
                && ((isLate && reported.state() == ShopOrder.State.PAID)
                        || (findings().isEmpty()
                                && unrefunded.findings().stream().anyMatch(found -> isSame(found, open))));
    }

    /** Whether this check may update the discrepancy. Once another check has found it too, that one sets its text. */
    public static boolean isOwn(DiscrepancyFinding open) {
        return open.statement().equals(FOUND_BY);
    }

    public static boolean isSame(DiscrepancyFinding one, DiscrepancyFinding other) {
        return one.kind().equals(other.kind())
                && one.source().equals(other.source())
                && one.reference().equals(other.reference());
    }

    /**
     * Whether only this check or a saga has found the discrepancy. A reconciliation run must then not resolve it, since
     * its statement may lack the order's other payment.
     */
    public static boolean isOfLedger(DiscrepancyFinding finding) {
        return DiscrepancyKind.of(finding.kind())
                        .filter(DiscrepancyKind.OF_UNWANTED_PAYMENT::contains)
                        .isPresent()
                && (isOwn(finding) || finding.statement().equals(Purchase.FOUND_BY_SAGA));
    }
}
