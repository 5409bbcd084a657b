package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;

/**
 * The rules of one action that is subject to approval. {@link MySqlApprovalStore} calls the methods inside the
 * transaction of the request or the decision, and writes the audit entries.
 *
 * <p>A request calls {@link #propose} and stores the {@link #fingerprint}. An approval calls {@link #execute} only if
 * the fingerprint is still the same and the request {@link #applies}. Otherwise the request is <em>outdated</em>, and
 * is closed without effect.
 */
abstract class ActionHandler<A extends OperatorAction> {
    /**
     * What the approver is asked to approve.
     *
     * @param detail the arguments, as {@link #execute} reads them
     * @param summary names the amount and the order where there are any
     */
    record Proposal(Approval.Action target, String detail, Sentence summary) {}

    /** An approved request. */
    record Approved(long id, Approval.Action target, String detail, String requestedBy, String reason, Actor by) {
        long objectId() {
            return Long.parseLong(target.objectId());
        }

        TaskId task() {
            return new TaskId(objectId());
        }
    }

    /** The object's state before and after, for the audit log. */
    record Change(String before, String after) {
        /** Runs a guarded update; empty if it found no row. */
        static Optional<Change> ifUpdated(Params update, String before, String after) throws SQLException {
            return update.update() == 1 ? Optional.of(new Change(before, after)) : Optional.empty();
        }
    }

    private final Class<A> type;
    private final List<String> names;
    private final List<Permission> approvers;

    /**
     * @param names the codes under which its requests are stored and audited
     * @param approvers each of these permissions is enough to approve; the requester needs the first
     */
    ActionHandler(Class<A> type, List<String> names, Permission... approvers) {
        this.type = type;
        this.names = names;
        this.approvers = List.of(approvers);
    }

    final Class<A> type() {
        return type;
    }

    final List<String> names() {
        return names;
    }

    final List<Permission> approvers() {
        return approvers;
    }

    /** @throws StoreException REFUSED if the action does not apply to its object */
    abstract Proposal propose(JdbcSession session, A action) throws SQLException;

    /**
     * Locks the object and describes its state. A request is outdated once this differs from its value at the time of
     * the request. Empty for an action whose {@link #execute} checks the state that its detail names.
     */
    String fingerprint(JdbcSession session, Approval.Action target, String detail) throws SQLException {
        return "";
    }

    /** False once the request can no longer be carried out, although its fingerprint is the same. */
    boolean applies(JdbcSession session, Approved request) throws SQLException {
        return true;
    }

    /** @param version the task's {@code status.epoch.retries} */
    static boolean hasVersion(JdbcSession session, TaskId task, String version) throws SQLException {
        return session.prepare(
                        "SELECT 1 FROM async_task WHERE id = ? AND CONCAT(status, '.', lease_epoch, '.', retry_count)"
                                + " = ?",
                        task,
                        version)
                .exists();
    }

    /** Stores what does not fit into the request's row. */
    void requested(JdbcSession session, long approval, A action) throws SQLException {}

    /** The audit code of the request. */
    String requestAuditCode() {
        return "approval-ask";
    }

    /** @return empty, with nothing done, if the object has changed since the request */
    abstract Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException;

    void declined(JdbcSession session, Approval.Action target) throws SQLException {}

    /**
     * Runs for a request that was outdated, declined or has expired. A handler can report here what the requester had
     * already done outside the gateway, such as booking money in the shop.
     */
    void notExecuted(JdbcSession session, Approved request) throws SQLException {}

    static Approval.Action onTask(String name, TaskId task) {
        return new Approval.Action(name, "task", task.toString());
    }

    static StoreException refused(TaskId task, String why) {
        return refused("task " + task + " " + why);
    }

    static StoreException refused(String why) {
        return new StoreException(StoreException.Kind.REFUSED, why + "; nothing was done");
    }
}
