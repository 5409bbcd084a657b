package tallygate.gateway.task.intake;

import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.signature.Reason;

/** Stores rejected requests in full, for diagnosis and for reverification after a key or proxy fix. */
public interface RejectedStore {
    /** Rejections that were not stored are reported for as long as the others are kept. */
    int NOT_KEPT_DAYS = 35;

    /**
     * Storage quotas per UTC day. Further rejections are only counted, unless their address has sent valid webhooks.
     *
     * @param perSender of one endpoint, source address and reason
     * @param perEndpoint of one endpoint and reason, from all addresses
     */
    record Quotas(int perSender, int perEndpoint) {}

    /** Whether a rejection was stored. */
    sealed interface StoreResult {
        record Stored(long id) implements StoreResult {}

        /** Over quota: counted but not stored. */
        record Capped() implements StoreResult {}
    }

    /** @return one result per rejection, in order */
    List<StoreResult> record(List<Rejection> batch, Quotas caps);

    /** Counts rejections that never reached {@link #record}, or that it failed to store. */
    void addNotKept(String endpoint, Reason reason, long count);

    /**
     * How many rejections were counted but not stored, today and in the {@link #NOT_KEPT_DAYS} days before.
     *
     * @param reason empty for all
     */
    long notKept(String endpoint, Optional<Reason> reason);

    /**
     * How many stored requests have not been accepted by a reverification.
     *
     * @param reason empty for all
     * @param before only smaller ids
     */
    long countUnaccepted(String endpoint, Optional<Reason> reason, long before);

    Optional<RejectedRequest> find(long id);

    /**
     * Newest first.
     *
     * @param endpoint empty for all
     * @param before only smaller ids
     */
    List<RejectedRequest> list(String endpoint, long before, int limit);

    /**
     * Records a reverification with an audit entry. A successful result is never overwritten.
     *
     * @param result for example {@code genuine task=123} or {@code signature-mismatch}
     * @return false when there is no such request
     */
    boolean markVerifiedAgain(long id, String result, Actor actor);

    /**
     * Deletes a limited number of expired requests.
     *
     * @return the number deleted
     */
    int purge(int limit);
}
