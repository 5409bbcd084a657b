package tallygate.gateway.operations;

import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;

/**
 * Actions that need a second user. A request and its decision each commit with an audit entry; approving executes the
 * action in the same transaction.
 */
public interface ApprovalStore {
    /** A request expires after a day. */
    int HOURS = 24;

    /**
     * False if approvals are switched off: each request is then executed and audited in the transaction that stores it.
     */
    boolean isRequired();

    enum Outcome {
        DONE,
        REFUSED,
        /** Users cannot approve their own requests. */
        SAME_PERSON,
        /** The requester is disabled, demoted or without a role, or their token is revoked. It can only be declined. */
        REQUESTER_LOST_RIGHT,
        /** Already decided, or expired. */
        CLOSED,
        /** The object changed after the request, which is closed without effect. */
        OVERTAKEN,
        MISSING
    }

    /**
     * Stores the request, and executes it at once if approvals are switched off.
     *
     * @return the approval's id
     * @throws InvalidArgumentException if the reason or an argument is empty or too long
     * @throws tallygate.gateway.runtime.StoreException REFUSED, with the reason, if the action does not apply to its
     *     object
     */
    long request(OperatorAction action, Actor actor, String reason);

    /** The newest undecided request for the same action on the same object, unless the object has changed since. */
    Optional<Approval> findOpen(OperatorAction action);

    /** The proposed payload of a pending edit. The read is audited. */
    Optional<byte[]> readDraft(long approval, Actor actor);

    /** The rejected requests that name the customer of the task's payment. An erasure must decide about them. */
    List<Long> rejectedRequestsOfCustomer(TaskId task);

    Outcome decide(long id, boolean isApproved, Actor actor, String note);

    Optional<Approval> find(long id);

    /** Reports the bookings by hand whose request has expired in the last week, and was not made again. Idempotent. */
    void reportExpired();

    /** Ends the open requests whose object has changed, so that nobody is asked to approve them. */
    void closeOutdated();

    /** In person, or possibly with one of their tokens. */
    boolean isRequestedBy(long id, Actor user);

    /**
     * What a request for it would say. Stores nothing.
     *
     * @throws StoreException REFUSED if the request would be refused
     */
    Sentence preview(OperatorAction action);

    /** Whether a request for it would be accepted now. Pages offer an action only then. */
    default boolean accepts(OperatorAction action) {
        try {
            preview(action);
            return true;
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.REFUSED) {
                throw e;
            }
            return false;
        }
    }

    /** True if approving would end as {@link Outcome#REQUESTER_LOST_RIGHT}. */
    boolean hasRequesterLostRight(Approval request);

    /** Newest first. */
    List<Approval> list(int limit);
}
