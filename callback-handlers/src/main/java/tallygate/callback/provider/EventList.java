package tallygate.callback.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;

/**
 * Lists a provider's events for a time range. The <em>gap check</em> compares the list with the stored events, to find
 * and recover webhooks that never arrived. Blocking and thread-safe.
 */
public interface EventList {
    /** How long the provider keeps events, which limits gap checks. */
    Duration retention();

    /**
     * Fetches one page, whose events may be in any order. The range is complete when a page has no {@link Page#next}.
     *
     * @param cursor empty for the first page, otherwise the previous page's {@link Page#next}
     * @throws InterruptedException when the thread was interrupted
     */
    Listed page(Span span, String cursor, QueryTools tools) throws InterruptedException;

    /** Reads the account's webhooks, with the event types that each is subscribed to. */
    default Webhooks webhooks(QueryTools tools) throws InterruptedException {
        return new Webhooks.Unknown(Sentence.of("outcome.query.no-webhooks"));
    }

    /**
     * The types that count as subscribed whatever the account's webhooks say. A trailing {@code *} matches any ending.
     */
    default Set<String> assumedTypes() {
        return Set.of();
    }

    /** This list for the given types. A provider that cannot filter returns the others too. */
    default EventList ofTypes(Set<String> types) {
        return this;
    }

    /** Reads the body of a listed event that does not have the form of a callback. Empty if it has. */
    default Optional<List<PaymentEvent>> read(byte[] body) {
        return Optional.empty();
    }

    /**
     * A range of event creation times.
     *
     * @param until exclusive
     */
    record Span(Instant since, Instant until) {
        public Span {
            if (!since.isBefore(until)) {
                throw new IllegalArgumentException("the range must end after it starts, was " + since + " to " + until);
            }
        }
    }

    /** The result of fetching a page. */
    sealed interface Listed permits Page, Failed {}

    /**
     * One page of events.
     *
     * @param next the cursor of the next page; empty on the last page
     */
    record Page(List<ListedEvent> events, Optional<String> next) implements Listed {
        public Page {
            events = List.copyOf(events);
        }
    }

    /**
     * The request failed.
     *
     * @param isOurs whether our credentials were rejected or the list is disabled, which affects every call
     * @param notBefore the provider's Retry-After
     */
    record Failed(Sentence why, boolean isOurs, Optional<Duration> notBefore) implements Listed {}

    /**
     * One listed event.
     *
     * @param eventId the same id as in its callback
     * @param type the provider's event type
     * @param body the JSON that its callback would carry; must not be modified
     * @param version the API version of the body, if a webhook can have another; otherwise empty
     */
    record ListedEvent(String eventId, String type, Instant createdAt, byte[] body, String version) {
        public ListedEvent(String eventId, String type, Instant createdAt, byte[] body) {
            this(eventId, type, createdAt, body, "");
        }

        /** Omits the body, which may contain personal data. */
        @Override
        public String toString() {
            return "ListedEvent[" + eventId + " " + type + " " + createdAt + "]";
        }
    }
}
