package tallygate.gateway.operations;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;

/**
 * A task search. Results are sorted by last change if a status is given, otherwise by arrival. With both a status and a
 * time range, the cheaper order is used.
 *
 * @param text an order, event, task or provider transaction id, exactly, or else a customer; the other filters do not apply then
 * @param sources accounts whose event ids are looked through for the text
 * @param after cursor of the page before
 * @param limit 1..500
 * @param isDeliveriesOnly leaves out what is never sent: siblings and ignored events, unless the filter names a state
 */
public record TaskSearch(
        Optional<String> text,
        Set<String> sources,
        Filter filter,
        Span span,
        Optional<String> after,
        int limit,
        boolean isDeliveriesOnly) {
    /**
     * @param error text that the last error contains; … matches anything, as in the message of a cause
     * @param eventType an exact type, or a pattern in which {@code *} matches anything
     * @param orderPrefix results are then sorted by order number
     * @param state one of the states that share the stored status; without it, COMPENSATED leaves out ignored tasks
     */
    public record Filter(
            Optional<TaskStatus> status,
            Optional<String> route,
            Optional<String> endpoint,
            Optional<String> provider,
            Optional<String> error,
            Optional<String> eventType,
            Optional<String> orderPrefix,
            Optional<TaskState> state) {
        public static final Filter ANY =
                new Filter(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        public Filter(
                Optional<TaskStatus> status,
                Optional<String> route,
                Optional<String> endpoint,
                Optional<String> provider,
                Optional<String> error) {
            this(status, route, endpoint, provider, error, Optional.empty(), Optional.empty(), Optional.empty());
        }

        public Filter withStatus(TaskStatus wanted) {
            return new Filter(
                    Optional.of(wanted), route, endpoint, provider, error, eventType, orderPrefix, Optional.empty());
        }

        /** Whether the scanned index lacks one of the conditions. */
        public boolean isSelective() {
            return endpoint.isPresent()
                    || provider.isPresent()
                    || error.isPresent()
                    || eventType.isPresent()
                    || state.isPresent()
                    || status.equals(Optional.of(TaskStatus.COMPENSATED));
        }
    }

    /** @param isOfAttempts it is a range of successes and failed attempts, with both ends, and not of arrivals */
    public record Span(Optional<Instant> from, Optional<Instant> to, boolean isOfAttempts) {
        public static final Span EVER = new Span(Optional.empty(), Optional.empty());

        public Span(Optional<Instant> from, Optional<Instant> to) {
            this(from, to, false);
        }

        public boolean contains(Instant time) {
            return from.filter(time::isBefore).isEmpty()
                    && to.map(time::isBefore).orElse(true);
        }
    }

    public TaskSearch(
            Optional<String> text, Set<String> sources, Filter filter, Span span, Optional<String> after, int limit) {
        this(text, sources, filter, span, after, limit, false);
    }

    public TaskSearch {
        sources = Set.copyOf(sources);
        if (limit < 1 || limit > 500) {
            throw new IllegalArgumentException("the page size must be 1..500, was " + limit);
        }
    }

    TaskSearch page(Optional<String> cursor, int size) {
        return new TaskSearch(text, sources, filter, span, cursor, size, isDeliveriesOnly);
    }
}
