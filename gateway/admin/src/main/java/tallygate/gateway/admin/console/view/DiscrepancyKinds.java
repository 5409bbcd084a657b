package tallygate.gateway.admin.console.view;

import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.signature.LetterCase;

/** The console's labels for the kinds of discrepancy, and for the button that resolves each kind. */
public final class DiscrepancyKinds {
    private DiscrepancyKinds() {}

    /** The label followed by the code that filters and scripts use. */
    public static String named(PageContext context, String kind) {
        String words = of(context, kind);
        return words.equals(kind) ? kind : context.text("discrepancy.kind-with-code", words, kind);
    }

    /** The translated label, or the code of an unknown kind. */
    public static String of(PageContext context, String kind) {
        return context.label("discrepancy-kind", DiscrepancyKind.shownAs(kind));
    }

    /** The label as a sentence. */
    public static String title(PageContext context, String kind) {
        String words = of(context, kind);
        return words.equals(kind) ? kind : LetterCase.upper(words.substring(0, 1)) + words.substring(1);
    }

    /**
     * The message key of the button that resolves the discrepancy. Its label states what the operator asserts, such as
     * "The shop has this payment". With {@code .means} appended, it is the key of the explanation beside it.
     */
    public static String answer(DiscrepancyRow discrepancy) {
        return "answer."
                + DiscrepancyKind.of(discrepancy.finding().kind())
                        .map(DiscrepancyKinds::answer)
                        .orElse("accept");
    }

    private static String answer(DiscrepancyKind kind) {
        return switch (kind) {
            case CALLBACK_MISSING -> "has-payment";
            case REFUND_UNKNOWN, REFUND_WITHOUT_PAYMENT -> "has-refund";
            case DISPUTE_UNKNOWN -> "has-dispute";
            case BEFORE_SWITCH -> "has-earlier-money";
            case BANK_MISS, REFUND_MISS, STATUS_OVER -> "keep-entry";
            case AMOUNT_SHORT,
                    AMOUNT_OVER,
                    CURRENCY_OR_UNIT,
                    REFUNDED_TOO_MUCH,
                    CONTRADICTION,
                    AMOUNT_CONFLICT,
                    ORDER_CONFLICT -> "keep-ledger";
            case FUND_DIFFERS,
                    FUND_FEE,
                    BALANCE_GAP,
                    PAYOUT_GAP,
                    FUND_BALANCE,
                    FUND_MISSING,
                    FUND_UNKNOWN,
                    LEDGER_DIFFERS,
                    BOOKING_FAILED -> "accept";
            case PAID_TWICE, PAID_ELSEWHERE, PAID_AFTER_CLOSE, ORDER_FAILED, PAID_BUT_UNDONE -> "keep-money";
            case NOT_UNDERSTOOD, UNBOOKED_EVENT, AMOUNT_UNKNOWN, OUTCOME_UNKNOWN, REFUND_UNDER_WAY, REFUND_FAILED ->
                "nothing-to-book";
            case NOT_ROUTED, NOT_SELECTED -> "no-receiver";
            case NO_ORDER -> "no-order";
            case COPY_HELD -> "leave-held";
            case TASK_FAILED,
                    EFFECT_MISSING,
                    ORDER_UNPAID,
                    ORDER_LATE,
                    BOOKED_BY_HAND,
                    CORRECTION_UNDELIVERED,
                    SELECTION_CONFLICT,
                    SIGNATURE_STALE,
                    SIGNATURE_REVOKED,
                    SUCCESS_DOUBTED,
                    SHOP_DIFFERS,
                    OTHER_NAME,
                    WEBHOOK_MISSING,
                    LATE_RESULT,
                    CHECKOUT_DIFFERS,
                    OUT_OF_ORDER -> "shop-is-right";
        };
    }
}
