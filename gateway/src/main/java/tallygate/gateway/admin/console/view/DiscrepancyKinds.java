package tallygate.gateway.admin.console.view;

import java.util.List;

/** The known kinds of discrepancy and their labels. */
public final class DiscrepancyKinds {
    /** The kinds that have a label, grouped by meaning. */
    public static final List<String> KINDS = List.of(
            "callback-missing",
            "task-failed",
            "amount-short",
            "amount-over",
            "currency-or-unit",
            "paid-twice",
            "paid-elsewhere",
            "paid-after-close",
            "effect-missing",
            "order-failed",
            "refund-unknown",
            "refund-without-payment",
            "refund-under-way",
            "refund-failed",
            "refunded-too-much",
            "refund-miss",
            "status-over",
            "dispute-unknown",
            "contradiction",
            "not-understood",
            "balance-gap",
            "order-unpaid",
            "payout-gap",
            "bank-miss",
            "outcome-unknown",
            "amount-unknown",
            "amount-conflict",
            "order-conflict",
            "order-late",
            "unbooked-event",
            "booking-failed",
            "correction-undelivered",
            "ledger-differs",
            "not-routed",
            "no-order",
            "copy-held",
            "booked-by-hand",
            "not-selected",
            "selection-conflict",
            "signature-stale",
            "webhook-missing",
            "fund-missing",
            "fund-unknown",
            "fund-differs",
            "fund-fee",
            "fund-balance");

    private DiscrepancyKinds() {}

    /** The label followed by the code that filters and scripts use. */
    public static String named(PageContext context, String kind) {
        String words = of(context, kind);
        return words.equals(kind) ? kind : context.text("discrepancy.kind-with-code", words, kind);
    }

    /** The translated label, or the code of an unknown kind. */
    public static String of(PageContext context, String kind) {
        return context.label("discrepancy-kind", kind);
    }
}
