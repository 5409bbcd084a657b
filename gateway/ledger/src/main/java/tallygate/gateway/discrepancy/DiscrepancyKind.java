package tallygate.gateway.discrepancy;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The kinds of discrepancy, that is, of cases that a person must look at. {@code docs/en/runbooks/discrepancies.md}
 * explains each code and its remedy. A finding keeps the code as text, because a later version may have stored one that
 * is not here.
 */
public enum DiscrepancyKind {
    CALLBACK_MISSING("callback-missing", Group.PROVIDER_ONLY),
    REFUND_UNKNOWN("refund-unknown", Group.PROVIDER_ONLY),
    REFUND_UNDER_WAY("refund-under-way", Group.PROVIDER_ONLY),
    REFUND_WITHOUT_PAYMENT("refund-without-payment", Group.PROVIDER_ONLY),
    REFUND_FAILED("refund-failed", Group.PROVIDER_ONLY),
    DISPUTE_UNKNOWN("dispute-unknown", Group.PROVIDER_ONLY),
    BEFORE_SWITCH("before-switch", Group.PROVIDER_ONLY),
    /** The ledger has a payment that several statements in a row lack. */
    BANK_MISS("bank-miss", Group.LEDGER_ONLY),
    REFUND_MISS("refund-miss", Group.LEDGER_ONLY),
    /** The provider has taken back, or does not confirm, a payment that was delivered. */
    STATUS_OVER("status-over", Group.LEDGER_ONLY),
    OUTCOME_UNKNOWN("outcome-unknown", Group.LEDGER_ONLY),
    AMOUNT_SHORT("amount-short", Group.AMOUNTS_DIFFER),
    AMOUNT_OVER("amount-over", Group.AMOUNTS_DIFFER),
    CURRENCY_OR_UNIT("currency-or-unit", Group.AMOUNTS_DIFFER),
    REFUNDED_TOO_MUCH("refunded-too-much", Group.AMOUNTS_DIFFER),
    CONTRADICTION("contradiction", Group.AMOUNTS_DIFFER),
    /** The statement of balance changes (fund bill) disagrees with the statement of sales (trade bill). */
    FUND_DIFFERS("fund-differs", Group.AMOUNTS_DIFFER),
    FUND_FEE("fund-fee", Group.AMOUNTS_DIFFER),
    TASK_FAILED("task-failed", Group.ORDER_DISAGREES),
    PAID_TWICE("paid-twice", Group.ORDER_DISAGREES),
    PAID_ELSEWHERE("paid-elsewhere", Group.ORDER_DISAGREES),
    PAID_AFTER_CLOSE("paid-after-close", Group.ORDER_DISAGREES),
    /** The shop does not confirm that it has booked a delivery. */
    EFFECT_MISSING("effect-missing", Group.ORDER_DISAGREES),
    ORDER_FAILED("order-failed", Group.ORDER_DISAGREES),
    ORDER_UNPAID("order-unpaid", Group.ORDER_DISAGREES),
    NOT_UNDERSTOOD("not-understood", Group.ROW_NOT_UNDERSTOOD),
    BALANCE_GAP("balance-gap", Group.BALANCE_DIFFERS),
    PAYOUT_GAP("payout-gap", Group.BALANCE_DIFFERS),
    FUND_BALANCE("fund-balance", Group.BALANCE_DIFFERS),
    FUND_MISSING("fund-missing", Group.BALANCE_DIFFERS),
    FUND_UNKNOWN("fund-unknown", Group.BALANCE_DIFFERS),
    AMOUNT_UNKNOWN("amount-unknown", Group.LEDGER),
    AMOUNT_CONFLICT("amount-conflict", Group.LEDGER),
    ORDER_CONFLICT("order-conflict", Group.LEDGER),
    ORDER_LATE("order-late", Group.LEDGER),
    UNBOOKED_EVENT("unbooked-event", Group.LEDGER),
    BOOKED_BY_HAND("booked-by-hand", Group.LEDGER),
    BOOKING_FAILED("booking-failed", Group.LEDGER),
    CORRECTION_UNDELIVERED("correction-undelivered", Group.LEDGER),
    LEDGER_DIFFERS("ledger-differs", Group.LEDGER),
    NOT_ROUTED("not-routed", Group.ROUTES),
    NO_ORDER("no-order", Group.ROUTES),
    /** An event that was recovered without its webhook is held, because its route needs more than was recovered. */
    COPY_HELD("copy-held", Group.ROUTES),
    NOT_SELECTED("not-selected", Group.ROUTES),
    SELECTION_CONFLICT("selection-conflict", Group.ROUTES),
    SIGNATURE_STALE("signature-stale", Group.ROUTES),
    /** A released webhook still has the signature of a revoked key, and the shop has not confirmed it. */
    SIGNATURE_REVOKED("signature-revoked", Group.ROUTES),
    /** A receiver's or participant's response counted as success, although its body suggests an error. */
    SUCCESS_DOUBTED("success-doubted", Group.ROUTES),
    /** The shop's balance of an order is not the sum of the entries that it was sent. */
    SHOP_DIFFERS("shop-differs", Group.ROUTES),
    /** A receiver finds the keys of its deliveries only under another receiver's name. */
    OTHER_NAME("other-name", Group.ROUTES),
    WEBHOOK_MISSING("webhook-missing", Group.ROUTES),
    /** A receiver or participant has done work that a person had resolved, cancelled, skipped or held. */
    LATE_RESULT("late-result", Group.ROUTES),
    PAID_BUT_UNDONE("paid-but-undone", Group.ROUTES),
    /** A checkout's order or money has changed, and the shop may not know. */
    CHECKOUT_DIFFERS("checkout-differs", Group.ROUTES),
    OUT_OF_ORDER("out-of-order", Group.ROUTES);

    /** An order has money that it should not have. Booking finds these too, without a statement. */
    public static final Set<DiscrepancyKind> OF_UNWANTED_PAYMENT =
            Set.of(PAID_TWICE, PAID_ELSEWHERE, PAID_AFTER_CLOSE, ORDER_FAILED);

    /**
     * The first six groups are the differences that reconciling a statement can show. {@code LEDGER} has the problems
     * of booking, and {@code ROUTES} those of getting money to a receiver.
     */
    public enum Group {
        PROVIDER_ONLY,
        LEDGER_ONLY,
        AMOUNTS_DIFFER,
        ORDER_DISAGREES,
        ROW_NOT_UNDERSTOOD,
        BALANCE_DIFFERS,
        LEDGER,
        ROUTES;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public boolean isOfStatements() {
            return this != LEDGER && this != ROUTES;
        }
    }

    private final String code;
    private final Group group;

    DiscrepancyKind(String code, Group group) {
        this.code = code;
        this.group = group;
    }

    public static Optional<DiscrepancyKind> of(String code) {
        return Stream.of(values()).filter(kind -> kind.code.equals(code)).findFirst();
    }

    /** The code that people see: the group's for the six statement groups, otherwise the kind's own. */
    public static String shownAs(String code) {
        return of(code).map(DiscrepancyKind::group)
                .filter(Group::isOfStatements)
                .map(Group::code)
                .orElse(code);
    }

    /** The stored codes that a filter means, whether it names a group or a kind. */
    public static List<String> selectedBy(String filter) {
        List<String> ofGroup = Stream.of(values())
                .filter(kind -> kind.group.code().equals(filter))
                .map(DiscrepancyKind::code)
                .toList();
        return ofGroup.isEmpty() ? List.of(filter) : ofGroup;
    }

    /** As stored, and in the API and metrics. */
    public String code() {
        return code;
    }

    public Group group() {
        return group;
    }

    /** A path under {@code docs/en/runbooks}. */
    public String runbook() {
        return this == LEDGER_DIFFERS
                ? "ledger.md"
                : "discrepancies.md#" + (group.isOfStatements() ? "statements" : group.code());
    }

    /** Whether matching a statement row decides it, and may therefore resolve it. */
    public boolean isOfRow() {
        return group.isOfStatements()
                && group != Group.BALANCE_DIFFERS
                && !Set.of(BEFORE_SWITCH, FUND_DIFFERS, FUND_FEE, ORDER_UNPAID).contains(this);
    }

    /** Whether an open discrepancy of this kind keeps its statement day, and so its month, from being complete. */
    public boolean holdsDay() {
        return this != PAID_BUT_UNDONE && this != OUT_OF_ORDER;
    }

    /**
     * How long it may be open before it alerts. A compensation or the shop may have made a refund whose webhook is
     * still to come.
     */
    public Duration alertDelay() {
        if (OF_UNWANTED_PAYMENT.contains(this)) {
            return Duration.ofMinutes(5);
        }
        return this == PAID_BUT_UNDONE || this == SHOP_DIFFERS ? Duration.ofMinutes(10) : Duration.ZERO;
    }
}
