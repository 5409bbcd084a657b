package tallygate.gateway.database.check;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A summary of a restored backup: each account's last event and the work that will resume.
 *
 * @param now by the database's clock
 * @param ends the newest event of each account, by account
 * @param chain where the audit log ends
 * @param unfinished tasks and sagas that go on from the state of the backup
 * @param highest the highest number given out, of tables whose numbers people quote
 */
public record Restored(Instant now, List<End> ends, Chain chain, Unfinished unfinished, Map<String, Long> highest) {
    /**
     * The newest event of an account.
     *
     * @param source the account
     * @param listedUntil up to when the provider's event list was compared with the stored events; empty if never
     */
    public record End(String source, String eventId, Instant storedAt, long tasks, Optional<Instant> listedUntil) {}

    /** The last chained audit row; sequence 0 if there is none. */
    public record Chain(long seq, Optional<Instant> at) {}

    /**
     * Tasks that are pending or were being worked on, and sagas that had not ended.
     *
     * @param waitingCheckouts those of the sagas that were waiting for their payment
     */
    public record Unfinished(long pending, long leased, long sagas, long waitingCheckouts) {}

    public Restored {
        ends = List.copyOf(ends);
        highest = Map.copyOf(highest);
    }

    /** The latest timestamp in the backup. */
    public Optional<Instant> newest() {
        return ends.stream().map(End::storedAt).max(Instant::compareTo);
    }
}
