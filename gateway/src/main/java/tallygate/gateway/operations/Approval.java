package tallygate.gateway.operations;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.identity.Permission;

/**
 * A request that a second user approves or declines.
 *
 * @param effect describes the action; fixed at the time of the request
 * @param tasks the selected task ids; empty for a request about one object
 * @param note the reviewer's note
 */
public record Approval(
        long id,
        Action action,
        LocalizedText effect,
        List<String> tasks,
        Request request,
        State state,
        Instant expiresAt,
        Optional<Decided> decided,
        String note) {
    public Approval {
        tasks = List.copyOf(tasks);
    }

    /** What is done, and to which object. */
    public record Action(String name, String objectType, String objectId) {}

    /** The approver needs the same permission as the requester. */
    public Permission needs() {
        return switch (action.objectType()) {
            case "task", "tasks", "job", "discrepancy" -> Permission.OPERATE;
            default -> Permission.CONFIGURE;
        };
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
