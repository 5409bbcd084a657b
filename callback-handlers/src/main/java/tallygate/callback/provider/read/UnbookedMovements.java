package tallygate.callback.provider.read;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides whether an event without an effect may have moved money, where its definition does not say. The rule is the same
 * for every provider and for users' own definitions, and it errs towards reporting.
 */
final class UnbookedMovements {
    /** Events about these change no order's balance. */
    private static final Set<String> OTHER_BUSINESS =
            Set.of("payout", "transfer", "customer", "mandate", "report", "risk", "logistics");

    /** A refund in one of these states has not left the merchant's account. */
    private static final Set<String> NOT_EXECUTED = Set.of(
            "pending",
            "processing",
            "requested",
            "initiated",
            "queued",
            "denied",
            "declined",
            "rejected",
            "failed",
            "failure",
            "fail",
            "error");

    private static final Pattern DISPUTE = Pattern.compile("charged?[ ._-]?back|dispute");
    private static final Pattern REFUND = Pattern.compile("refund|revers|returned");
    private static final Pattern UP_TO_LAST_WORD = Pattern.compile(".*[^a-z]", Pattern.DOTALL);

    private UnbookedMovements() {}

    static boolean mayHaveMovedMoney(String bizType, String type, String status, boolean isNegative) {
        if (OTHER_BUSINESS.contains(bizType)) {
            return false;
        }
        String name = type.toLowerCase(Locale.ROOT);
        String state = status.toLowerCase(Locale.ROOT);
        String words = name + " " + state;
        // Many providers withdraw the money as soon as a dispute opens, so a pending one counts too.
        if (bizType.equals("dispute") || DISPUTE.matcher(words).find()) {
            return true;
        }
        return (bizType.equals("refund") || isNegative || REFUND.matcher(words).find())
                && !NOT_EXECUTED.contains(state)
                && !NOT_EXECUTED.contains(UP_TO_LAST_WORD.matcher(name).replaceFirst(""));
    }
}
