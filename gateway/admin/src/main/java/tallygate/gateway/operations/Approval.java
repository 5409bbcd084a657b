package tallygate.gateway.operations;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tallygate.callback.Sentence;
import tallygate.gateway.identity.Permission;

/**
 * A request that a second user approves or declines.
 *
 * @param approvers each of these permissions is enough to approve; the requester needed the first
 * @param effect describes the action; fixed at the time of the request
 * @param tasks the selected task ids; empty for a request about one object
 * @param note the reviewer's note
 */
public record Approval(
        long id,
        Action action,
        List<Permission> approvers,
        Sentence effect,
        List<String> tasks,
        Request request,
        State state,
        Instant expiresAt,
        Optional<Decided> decided,
        String note) {
    /** The stored note of a request that took effect without a second person. */
    public static final String SWITCHED_OFF = "approvals are switched off";

    public Approval {
        approvers = List.copyOf(approvers);
        tasks = List.copyOf(tasks);
    }

    /** What is done, and to which object. */
    public record Action(String name, String objectType, String objectId) {}

    /** Whether the caller may approve. The store also refuses the requester. */
    public boolean mayApprove(Predicate<Permission> holds) {
        return approvers.stream().anyMatch(holds);
    }

    /** Declining changes nothing, so operators may decline every kind of request. */
    public boolean mayDecline(Predicate<Permission> holds) {
        return mayApprove(holds) || holds.test(Permission.OPERATE);
    }

    /** Whether its requester has declined it. */
    public boolean isWithdrawn() {
        return state == State.REFUSED
                && decided.filter(one -> one.by().equals(request.by())).isPresent();
    }

    public record Request(String by, String reason, Instant at) {}

    public record Decided(String by, Instant at) {}

    /** The codes are what {@code approval.status} holds. */
    public enum State {
        OPEN,
        DONE,
        REFUSED,
        /** The object changed after the request, so nothing was done. */
        OVERTAKEN
    }
}
