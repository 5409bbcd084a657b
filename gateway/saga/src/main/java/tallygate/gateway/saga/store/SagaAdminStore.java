package tallygate.gateway.saga.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.JsonValue;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Step;

/**
 * Saga queries and operator actions. Every action writes an audit entry in the same transaction. A saga's <i>pivot</i>
 * is the step after which it cannot roll back.
 */
public interface SagaAdminStore {
    /**
     * A saga summary.
     *
     * @param isHeld suspended until an operator decides
     * @param isFinal false while its effects may still change, so reports must not rely on them
     * @param waitsUntil the deadline, while it waits for its payment
     * @param task the one that started it, which its reruns keep; empty if the API did
     */
    record Row(
            long row,
            SagaId id,
            String type,
            int version,
            String bizId,
            SagaStatus status,
            int step,
            boolean isHeld,
            boolean isFinal,
            Sentence error,
            Instant createdAt,
            Instant updatedAt,
            Optional<Instant> waitsUntil,
            OptionalLong task) {
        /** False if the saga has changed since an operator saw it, so their check may have missed an attempt. */
        public boolean isUnchangedSince(String shownUpdatedAt) {
            return updatedAt.toString().equals(shownUpdatedAt);
        }
    }

    /**
     * One entry of a saga's timeline.
     *
     * @param what a request status, call, ask, result, turn, held, or an operator's action
     * @param request empty if the entry concerns the whole saga
     * @param who the operator; empty for a node
     * @param response the participant's result, if any
     */
    record Line(
            Instant at,
            String what,
            String request,
            String step,
            int number,
            String outcome,
            Sentence detail,
            String who,
            String response) {
        public Line withoutResponse() {
            return new Line(at, what, request, step, number, outcome, detail, who, "");
        }
    }

    /** A dead letter: a request that could not be completed. */
    record Letter(
            long id,
            SagaId saga,
            String requestId,
            String step,
            int tries,
            Sentence error,
            boolean isOpen,
            String owner,
            String resolution,
            Instant createdAt,
            String bizId,
            String definition) {}

    /** The result of an operator's action. */
    enum ActionResult {
        MADE,
        /** The saga's state does not allow the action. */
        STALE,
        MISSING
    }

    /** The dead letters and held sagas that need an operator. */
    record Open(List<Letter> letters, List<Row> held) {}

    /**
     * What an unfinished saga still has before it.
     *
     * @param steps those that have not begun, by the definition that it started with; none once it rolls back
     * @param payment present while it waits for one
     */
    record Outlook(List<Step> steps, Optional<AwaitedPayment> payment, boolean mayCompensate) {
        public static final Outlook NOTHING = new Outlook(List.of(), Optional.empty(), false);
    }

    /**
     * @param received what counts towards the price: delivered, and neither refunded nor claimed by another saga
     * @param otherCurrencies what has come in other currencies, and so does not count
     */
    record AwaitedPayment(Money price, Money received, List<Money> otherCurrencies) {}

    Optional<Row> find(SagaId id);

    /** Takes no lock and claims no money. */
    Outlook outlook(Row saga, PaymentFeed feed);

    /**
     * Newest first.
     *
     * @param status empty: all
     * @param bizId empty: all
     * @param before only rows below this number; 0: from the newest
     */
    List<Row> list(Optional<SagaStatus> status, Optional<String> bizId, long before, int limit);

    List<Line> timeline(SagaId id);

    List<Letter> deadLetters(boolean onlyOpen, int limit);

    List<Letter> openDeadLetters(SagaId id);

    /**
     * Retries all open dead letters of a saga, or resumes a held saga that has none. Calling {@link #retry} for each
     * would fail, because the first call resumes the saga and the next is then STALE.
     */
    ActionResult retryDeadLetters(SagaId id, Actor actor, String reason);

    /** Retries the request from the start of its schedule. */
    ActionResult retry(String requestId, Actor actor, String reason);

    /** Marks the request as done or compensated, after an operator has handled it manually. */
    ActionResult skip(String requestId, Actor actor, String reason);

    /** Rolls back a new or running saga. STALE if its pivot is done, or may have run and has no compensation. */
    ActionResult compensate(SagaId id, Actor actor, String reason);

    /**
     * Rolls back a held saga, once a person has checked that its pivot did not take effect. STALE if the pivot is done.
     */
    ActionResult compensateAfterCheck(SagaId id, Actor actor, String reason);

    /**
     * Starts {@link SagaId#rerun()} with the payload of a compensated saga and the newest definition. It has to be a
     * new saga, because participants refuse request ids that they have compensated.
     *
     * @return STALE unless the saga is compensated and has not been run again
     */
    ActionResult rerun(SagaId id, Actor actor, String reason);

    /**
     * A store whose reruns take the configured version, since the configuration may have gone back from a higher one.
     *
     * @param versions by a saga's name; where it is empty, the highest stored version runs
     */
    SagaAdminStore withConfiguredVersions(Function<String, Optional<Integer>> versions);

    /** Closes the review of a compensated saga without running it again. */
    ActionResult acceptRollback(SagaId id, Actor actor, String reason);

    /** Sagas that ran out of retries or time and were neither run again nor accepted, oldest first. */
    List<Row> unreviewedRollbacks(int limit);

    boolean awaitsReview(SagaId id);

    /** Whether the saga has this business id and payload. The order of JSON members does not matter. */
    boolean wasStartedWith(SagaId id, String bizId, JsonValue payload);

    Open open(int limit);
}
