package tallygate.gateway.ingest.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.routing.Sandboxes;

/**
 * Knows which provider accounts have received live events. Intake asks it in order to hold a test event on a live
 * account, and to decide whether an event that may be from a sandbox is a test. Cached: a live account costs one
 * statement per process, a test account one a second.
 */
public final class LiveAccounts {
    private static final String MARK =
            "INSERT INTO live_account (source) VALUES (?) ON DUPLICATE KEY UPDATE source = source";
    private static final String FIND = "SELECT 1 FROM live_account WHERE source = ?";
    /** Finds a stored movement that is no test. It reads only a sample, so that a webhook does not wait long. */
    private static final String LIVE_TASK = """
        SELECT 1 FROM (SELECT payment_flags FROM async_task WHERE effect_key > CONCAT(?, ':') AND effect_key < CONCAT(?, ';') LIMIT 1000) sampled
         WHERE payment_flags & {flag.test} = 0 LIMIT 1
        """;

    private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long RESAMPLE_NANOS = Duration.ofMinutes(1).toNanos();

    private final Set<String> live = ConcurrentHashMap.newKeySet();
    private final Set<String> switched = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> checkedAt = new ConcurrentHashMap<>();
    private final Map<String, Long> sampledAt = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    public LiveAccounts(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void mark(Transactor database, String account) {
        if (!live.contains(account)) {
            database.update("mark live account", MARK, IdColumns.column(account));
            live.add(account);
        }
    }

    /** Records that the provider now sends its webhooks here. Call it for a live webhook, not a recovered event. */
    void markSwitched(MySqlOpenings openings, String account) {
        if (!switched.contains(account)) {
            openings.recordSwitch(account);
            switched.add(account);
        }
    }

    boolean isLive(Transactor database, String account) {
        long now = nanos.getAsLong();
        Long last = checkedAt.get(account);
        if (!live.contains(account) && (last == null || now - last >= RECHECK_NANOS)) {
            if (database.exists("find live account", FIND, IdColumns.column(account))) {
                live.add(account);
            }
            checkedAt.put(account, now);
        }
        return live.contains(account);
    }

    /** True if an event that looks live, on an endpoint set to test, counts as a test: the account was never live. */
    boolean assumeTest(Transactor database, String account, List<String> formerNames) {
        long now = nanos.getAsLong();
        Long last = sampledAt.get(account);
        if (!isLive(database, account) && (last == null || now - last >= RESAMPLE_NANOS)) {
            markIfAny(database, account, formerNames, name -> database.exists("find live task", LIVE_TASK, name, name));
            sampledAt.put(account, now);
        }
        return !live.contains(account);
    }

    private void markIfAny(Transactor database, String account, List<String> formerNames, Predicate<byte[]> isLive) {
        if (Stream.concat(Stream.of(account), formerNames.stream())
                .map(IdColumns::column)
                .anyMatch(isLive)) {
            mark(database, account);
        }
    }

    /** @param hasLiveEntry whether the ledger has live money under an account's stored name */
    public Sandboxes sandboxes(Transactor database, Predicate<byte[]> hasLiveEntry) {
        return new Sandboxes() {
            @Override
            public boolean hasLiveEntries(String account, List<String> formerNames) {
                if (!isLive(database, account)) {
                    markIfAny(database, account, formerNames, hasLiveEntry);
                }
                return live.contains(account);
            }

            @Override
            public boolean hasAssumedTest(String account) {
                return sampledAt.containsKey(account) && !live.contains(account);
            }
        };
    }
}
