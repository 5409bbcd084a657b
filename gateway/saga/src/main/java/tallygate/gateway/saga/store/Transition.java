package tallygate.gateway.saga.store;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.saga.SagaLease;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaStatus;

/**
 * An atomic saga update, guarded by the saga's epoch and status and by each request's expected state.
 *
 * @param step the position of the furthest step that has begun
 * @param writes the requests to participants that are new or have changed
 * @param details additional records for operators
 */
public record Transition(
        SagaLease lease,
        SagaStatus from,
        SagaStatus to,
        int step,
        List<Write> writes,
        Details details,
        LeaseAction leaseAction) {
    public Transition {
        from.to(to);
        writes = List.copyOf(writes);
    }

    /** @param before empty: the request is new */
    public record Write(Optional<SagaLogEntry> before, SagaLogEntry after, String stepName) {
        /** One write with the effect of this one and a later one of the same request. */
        public Write then(Write next) {
            return new Write(before, next.after, next.stepName);
        }
    }

    /**
     * @param notes results of calls, except first attempts that succeeded
     * @param why why the saga is rolled back or held; empty if unchanged
     * @param isAbandoned the rollback begins because retries or time ran out, so an operator must review it
     */
    public record Details(List<DeadLetter> deadLetters, List<Note> notes, Sentence why, boolean isAbandoned) {

        public Details {
            deadLetters = List.copyOf(deadLetters);
            notes = List.copyOf(notes);
        }
    }

    /**
     * An entry in a request's timeline.
     *
     * @param kind {@code call} or {@code ask}
     * @param outcome the reply's kind, in lower case
     */
    public record Note(String requestId, String kind, int number, String outcome, Sentence detail, Duration took) {}

    /**
     * A request that was given up, for an operator to retry or skip.
     *
     * @param tries how often it was sent
     */
    public record DeadLetter(String requestId, int seq, String stepName, int tries, Sentence error) {}

    public sealed interface LeaseAction {
        /** Extends the lease by this duration from now, or by up to {@link #SLACK} less. */
        record Keep(Duration lease) implements LeaseAction {
            /** A lease that was extended so recently may be left as it is, which spares two indexes an update. */
            public static final Duration SLACK = Duration.ofSeconds(1);
        }

        /** Any node may claim the saga after the delay, or at once if a result has arrived meanwhile. */
        record Release(Duration delay) implements LeaseAction {}

        /** Suspends the saga until an operator decides. */
        record Hold(Sentence why) implements LeaseAction {}

        /** The saga has ended, so the next one with its business id may start. */
        record End() implements LeaseAction {}
    }
}
