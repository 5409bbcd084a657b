package tallygate.gateway.task;

import java.util.List;
import tallygate.callback.PaymentFacts;

/** The view of a task's payment flags that says what its event is and how it arrived. It is the same on every route. */
public record EventFacts(PaymentInfo info) {
    private static final List<PaymentFacts.Basis> BASES = List.of(PaymentFacts.Basis.values());

    /** False for a shop's own task, and for an event that version 0.1.0 stored. */
    public boolean isTracked() {
        return info.has(PaymentFlag.TRACKED);
    }

    /** The ledger has created the task to deliver an entry. It is no event of the provider. */
    public boolean isFollowUp() {
        return info.has(PaymentFlag.FOLLOW_UP);
    }

    /** It was built from a statement or a status query. */
    public boolean isRecovered() {
        return info.has(PaymentFlag.RECONSTRUCTED);
    }

    /** The event suggests that money has moved, but does not book it. The ledger reports it until an entry matches. */
    public boolean announcesMoney() {
        return info.has(PaymentFlag.ANNOUNCES);
    }

    public boolean isDispute() {
        return info.has(PaymentFlag.DISPUTE);
    }

    /** Its amount was adjusted for the uncaptured part of the payment. */
    public boolean offsetsUncaptured() {
        return info.has(PaymentFlag.OFFSETS_UNCAPTURED);
    }

    public boolean isTest() {
        return info.has(PaymentFlag.TEST);
    }

    public PaymentFacts.Mode mode() {
        return isTest()
                ? PaymentFacts.Mode.TEST
                : info.has(PaymentFlag.LIVE) ? PaymentFacts.Mode.LIVE : PaymentFacts.Mode.UNKNOWN;
    }

    /** A test event on an endpoint that states no environment. Intake holds it if the account has had live events. */
    public boolean isHeldIfAccountIsLive() {
        return info.has(PaymentFlag.HOLD_IF_LIVE) && isTest();
    }

    /** An event that looks live on a sandbox's endpoint. Intake marks it as a test unless the account has been live. */
    public boolean isTestUnlessAccountIsLive() {
        return info.has(PaymentFlag.HOLD_IF_LIVE) && !isTest();
    }

    /** How its amount relates to the payment's other amounts. */
    public PaymentFacts.Basis basis() {
        for (PaymentFacts.Basis basis : BASES) {
            if ((info.flags() & PaymentFlag.bitOf(basis)) != 0) {
                return basis;
            }
        }
        return PaymentFacts.Basis.INCREMENT;
    }

    /** Its request is stored once for its batch instead of in the task's row. */
    public boolean sharesRequest() {
        return info.has(PaymentFlag.SHARED_REQUEST);
    }

    /** Its content is the same for all events of its batch, and is stored once too. */
    public boolean sharesContent() {
        return info.has(PaymentFlag.SHARED_CONTENT);
    }

    public PaymentInfo asTest() {
        return info.with(PaymentFlag.TEST, true);
    }

    public PaymentInfo withoutTotal() {
        return info.with(PaymentFlag.RUNNING_TOTAL, false);
    }

    public PaymentInfo withRecovered(boolean isRecovered) {
        return info.with(PaymentFlag.RECONSTRUCTED, isRecovered);
    }

    /** For an adjustment, whose amount counts in full and apart from the provider's running totals. */
    public PaymentInfo asSeparateAmount() {
        return info.with(PaymentFlag.CAPTURED_FUNDS, true);
    }
}
