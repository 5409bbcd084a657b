package tallygate.gateway.operations;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/**
 * Actions that need a second user. A request and its decision each commit with an audit entry; approving executes the
 * action in the same transaction.
 */
public interface ApprovalStore {
    /** A request expires after a day. */
    int HOURS = 24;

    /** False if approvals are switched off: each request is then executed and audited in the transaction that stores it. */
    boolean isRequired();

    enum Outcome {
        DONE,
        REFUSED,
        /** Users cannot approve their own requests. */
        SAME_PERSON,
        /** Already decided, or expired. */
        CLOSED,
        /** The object changed after the request, which is closed without effect. */
        OVERTAKEN,
        MISSING
    }

    /**
     * Requests a resend of a delivered task.
     *
     * @param fromVersion the {@code status.epoch.retries} that the requester saw
     */
    long requestReopen(String taskId, String fromVersion, Actor actor, String reason);

    /** Delivers the missing payment of a discrepancy, unless that has been resolved or its amount has changed. */
    long requestDelivery(long discrepancy, long amountMinor, LocalizedText effect, Actor actor, String reason);

    /** Starts a planned job. */
    long requestStart(long job, LocalizedText effect, Actor actor, String reason);

    /**
     * Replaces the payload of a failed or held task. The original request and previous payload are kept.
     *
     * @throws tallygate.gateway.task.StoreException REFUSED for a task in another state
     */
    long requestEdit(TaskId task, byte[] content, Actor actor, String reason);

    /**
     * Erases a finished task's request and payload. Ids and amounts are kept.
     *
     * @throws tallygate.gateway.task.StoreException REFUSED for an unfinished task
     */
    long requestErasure(TaskId task, Actor actor, String reason);

    /** Asks to move the task's payment to an order. */
    long requestAssignment(TaskId task, String order, Actor actor, String reason);

    /** Asks that the task's event no longer counts in the ledger. */
    long requestVoid(TaskId task, Actor actor, String reason);

    /** Holds the tasks that an endpoint has received since its key leaked. */
    long requestRevocation(Revocation revocation, Actor actor, String reason);

    /**
     * Releases tasks held by a key revocation. Approval releases and audits those that have not changed since the
     * request; if all have, the request is outdated.
     *
     * @param seen the tasks as the requester saw them; not empty
     */
    long requestRelease(List<TaskRow> seen, Actor actor, String reason);

    /**
     * Wraps all payload keys with the newest configured key.
     *
     * @throws tallygate.gateway.task.StoreException REFUSED when none is configured
     */
    long requestRewrap(Actor actor, String reason);

    /**
     * Re-encrypts all payloads in batches with the current key, including unencrypted ones.
     *
     * @throws tallygate.gateway.task.StoreException REFUSED when no key is configured
     */
    long requestReencryption(Actor actor, String reason);

    /** The proposed payload of a pending edit. The read is audited. */
    Optional<byte[]> readDraft(long approval, Actor actor);

    /**
     * A key that leaked.
     *
     * @param key as {@code keys list} names it
     * @param from webhooks received since then may be forged
     */
    record Revocation(String endpoint, String key, Instant from) {}

    Outcome decide(long id, boolean isApproved, Actor actor, String note);

    Optional<Approval> find(long id);

    /** Newest first. */
    List<Approval> list(int limit);
}
