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
 * Finds the payments of a reported order that are one too many or came too late, from the ledger alone. The rules are
 * those of {@link ShopOrder}, and the discrepancies those that {@code OrderMatcher} opens once a statement has come.
 *
 * @param purchases oldest first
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

    /** Without a total, the payments may be parts. */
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
     * Whether an open discrepancy of the order has ended, given that it is not among the {@link #findings}. A statement
     * may know payments that the ledger lacks, so its discrepancy ends only if the ledger would have had it too.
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

    /** Whether this check may open or update the discrepancy. Once another has found it too, that one words it. */
    public static boolean isOwn(DiscrepancyFinding open) {
        return open.statement().equals(FOUND_BY);
    }

    public static boolean isSame(DiscrepancyFinding one, DiscrepancyFinding other) {
        return one.kind().equals(other.kind())
                && one.source().equals(other.source())
                && one.reference().equals(other.reference());
    }

    /** Whether no statement has found it. One that lacks the order's other payment must not end it. */
    public static boolean isOfLedger(DiscrepancyFinding finding) {
        return DiscrepancyKind.of(finding.kind())
                        .filter(DiscrepancyKind.OF_UNWANTED_PAYMENT::contains)
                        .isPresent()
                && (isOwn(finding) || finding.statement().equals(Purchase.FOUND_BY_SAGA));
    }
}
