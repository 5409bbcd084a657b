package tallygate.gateway.task.work;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** Stores outcome probes, which ask a receiver whether a task really took effect. */
public interface ProbeStore {
    /** Why the task is probed. */
    enum Cause {
        /** It ended in success. */
        DONE(0),
        /** It failed, but its last attempt may have taken effect. */
        FAILED(1),
        /** A discrepancy says that the shop may lack its payment. Only the shop's database is asked about these. */
        REPORTED(2);

        private final int code;

        Cause(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }

    /** The probe's result. */
    enum Answer {
        OPEN(0),
        APPLIED(1),
        NOT_APPLIED(2),
        /** No definite reply within the route's maximum number of queries. */
        CANNOT_TELL(3);

        private final int code;

        Answer(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        public static Answer of(int code) {
            for (Answer answer : values()) {
                if (answer.code == code) {
                    return answer;
                }
            }
            throw new IllegalArgumentException("a probe's answer must be 0..3, was " + code);
        }
    }

    /**
     * One task to ask about.
     *
     * @param asked number of earlier queries
     * @param reopened how often a probe has reopened the task
     */
    record Probe(TaskRow task, Cause cause, int asked, int reopened) {}

    /** The probe state shown to an operator. */
    record Known(Cause cause, Answer answer, int asked, String detail) {}

    /**
     * Claims a route's due probes.
     *
     * @param again when they become due again if this node records no result
     */
    List<Probe> claim(String route, int limit, Duration again);

    /** Reschedules a probe that got no definite reply. */
    void postpone(TaskId task, Duration delay);

    /**
     * Records the result. The probe of a confirmed success is deleted. If the task has ended again since the claim, its
     * new probe stays open.
     *
     * @param isReopened the task was opened again because of it
     */
    void settle(TaskId task, Answer answer, Sentence detail, boolean isReopened);

    /** Empty if the task has no probe. */
    Optional<Known> find(TaskId task);

    /** True while the probe of a failed task is open, which blocks manual resolution. */
    boolean isProbing(TaskId task);
}
