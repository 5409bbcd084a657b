package tallygate.gateway.operations;

import java.time.Instant;
import tallygate.callback.Sentence;

/**
 * One entry of an order's timeline.
 *
 * @param actor who acted
 * @param kind selects the icon and label: received, verified, copy, duplicate-effect, done, an attempt's outcome,
 *     conflict, probe-open, probe-applied, probe-not-applied, question-open, question-answered, order-query,
 *     statement-row, saga-sent, saga-done, saga-refused, saga-undone, dead, unknown, or an audit action
 * @param subject of which task, saga or row, for its link
 * @param head what the entry is about, such as an attempt's number
 * @param detail what was stored about it; empty for nothing
 */
public record TimelineEntry(Instant at, Actor actor, String kind, String subject, String head, Sentence detail) {
    public TimelineEntry(Instant at, Actor actor, String kind, String subject, String head) {
        this(at, actor, kind, subject, head, Sentence.EMPTY);
    }

    public Sentence text() {
        return detail.isEmpty() ? Sentence.verbatim(head) : Sentence.of("outcome.of-host", head, detail);
    }

    /** Stored in place of a reason that a person may leave out. */
    public static final String NO_REASON = "no reason given";

    public enum Actor {
        PROVIDER,
        GATE,
        WORKER,
        SAGA,
        PERSON
    }
}
