package tallygate.gateway.operations;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;

/**
 * Parses the audit entry of a decided approval request for display. Its text is, for example, {@code approval 7 asked
 * by ann: DONE; status=pending}.
 *
 * @param outcome {@code DONE}, {@code REFUSED}, or {@code OVERTAKEN} if the object had changed and nothing was done
 * @param change what the action has changed; may be empty
 */
public record AuditedDecision(long request, String requester, String outcome, String change) {
    private static final Pattern AFTER =
            Pattern.compile("(?s)approval (\\d{1,18}) asked by (.*?): (DONE|REFUSED|OVERTAKEN)(?:; (.*))?");

    /** Empty for any other entry. */
    public static Optional<AuditedDecision> of(String afterState) {
        Matcher found = AFTER.matcher(afterState);
        return found.matches()
                ? Optional.of(new AuditedDecision(
                        Long.parseLong(found.group(1)),
                        found.group(2),
                        found.group(3),
                        Objects.toString(found.group(4), "")))
                : Optional.empty();
    }

    /** Releases before 0.13.0 audited an outdated request under the name of the action that it did not carry out. */
    public static String action(String stored, Optional<AuditedDecision> decision) {
        return decision.filter(one -> one.outcome.equals("OVERTAKEN")).isPresent() ? "approval-outdated" : stored;
    }

    /** The entry of an approval has the approver's name, but the requester's reason. */
    public Sentence reasonOf(String actor, Sentence reason) {
        return outcome.equals("DONE") && !actor.equals(requester)
                ? Sentence.of("approval.reason-of", requester, reason)
                : reason;
    }

    public Sentence sentence() {
        return Sentence.of("approval.asked-by", request, requester);
    }
}
