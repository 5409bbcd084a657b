package tallygate.callback.provider;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;

/** Downloads an account's statements. Blocking and thread-safe. */
public interface StatementSource {
    /** The default kind, which reconciliation reads. */
    String TRADE = "trade";

    /**
     * The state in a {@link Fetched.NotYet} if the provider responds in the same way for a day without transactions.
     */
    String MAY_BE_EMPTY = "may-be-empty";

    /** How long after the end of a day its statement becomes available. */
    Duration readyAfter();

    /** The available statement kinds; the first is {@link #TRADE}. */
    default List<String> kinds() {
        return List.of(TRADE);
    }

    /** The kinds that complete a day's trade statement, such as its payouts, in the order in which to import them. */
    default List<String> supplements() {
        return List.of();
    }

    /** Whether statements are daily, as opposed to per settlement batch and announced by the provider. */
    default boolean isByDay() {
        return true;
    }

    /**
     * Whether the event with this id announces a batch report of this account, and not of another on the same endpoint.
     */
    default boolean isOwnReport(String eventId) {
        return true;
    }

    /**
     * Makes one attempt. An incomplete result carries the state for resuming, such as a report id or page position.
     *
     * @throws IOException if the file cannot be written
     */
    Fetched fetch(Wanted wanted, Path into, QueryTools tools) throws IOException, InterruptedException;

    /**
     * The statement to download.
     *
     * @param kind one of {@link #kinds} or {@link #supplements}
     * @param day in the provider's time zone
     * @param report the provider's report name; empty for daily statements
     * @param going resume state from the previous attempt; empty to start over
     * @param bytesMax larger files are rejected
     */
    record Wanted(String kind, LocalDate day, ZoneId zone, String report, String going, long bytesMax) {}

    /** The result of one download attempt. */
    sealed interface Fetched {
        /**
         * The file is complete.
         *
         * @param sha1 the provider's hex digest of the decompressed text; empty if it gives none
         */
        record Whole(String sha1) implements Fetched {}

        /** The provider reports no transactions for that day. */
        record NothingThatDay(Sentence detail) implements Fetched {}

        /**
         * Not available or not complete yet.
         *
         * @param going resume state for the next attempt
         * @param notBefore the minimum delay
         */
        record NotYet(Sentence why, String going, Duration notBefore) implements Fetched {}

        /**
         * The download failed.
         *
         * @param isOurs whether our credentials were rejected, which affects every attempt
         * @param notBefore the provider's Retry-After
         */
        record Failed(Sentence why, boolean isOurs, Optional<Duration> notBefore) implements Fetched {
            public static Failed later(Sentence why) {
                return new Failed(why, false, Optional.empty());
            }
        }
    }
}
