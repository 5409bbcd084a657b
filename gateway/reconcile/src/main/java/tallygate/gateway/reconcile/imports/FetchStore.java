package tallygate.gateway.reconcile.imports;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;

/** The queue of statement downloads. Due times use the database's clock. */
public interface FetchStore {
    /** @param report the provider's name of a batch report, or the kind of a supplement; empty for daily statements */
    record Item(String source, LocalDate day, String report) {}

    /**
     * A leased download. The attempt number fences off writes after the lease is lost.
     *
     * @param resumeToken where the previous attempt stopped
     * @param attempts including this one
     */
    record Leased(Item item, String resumeToken, int attempts) {}

    enum Outcome {
        TAKEN,
        NONE,
        GIVEN_UP
    }

    /** @param state wanted, taken, none or given-up */
    record View(Item item, String state, int attempts, Instant next, Sentence detail) {}

    /** Queues a download unless it is already known. Returns whether it was added. */
    boolean enqueue(Item item);

    /** Makes a download due now, whatever its earlier outcome. */
    void enqueueNow(Item item);

    /** Leases one due download of these accounts. */
    Optional<Leased> leaseDue(List<String> sources, Duration lease);

    /** @return false if another node has taken over the lease */
    boolean reschedule(Leased leased, Duration delay, String resumeToken, Sentence detail);

    /** @return false if another node has taken over the lease */
    boolean end(Leased leased, Outcome end, Sentence detail);

    /** The account's downloads that are still tried, oldest first. */
    List<View> wanted(String source);

    /** The time of the upgrade with which downloads became the default; empty if the installation is newer. */
    Optional<Instant> defaultSince();

    /** Whether a download of the account has succeeded since then. */
    boolean hasFetched(String source);

    List<View> ofDay(LocalDate day);
}
