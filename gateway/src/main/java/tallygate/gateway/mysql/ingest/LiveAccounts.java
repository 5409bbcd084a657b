package tallygate.gateway.mysql.ingest;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.Transactor;

/** Which accounts have received live events. Cached: a live account costs one statement per process, a test account one a second. */
public final class LiveAccounts {
    private static final String MARK =
            "INSERT INTO live_account (source) VALUES (?) ON DUPLICATE KEY UPDATE source = source";
    private static final String FIND = "SELECT 1 FROM live_account WHERE source = ?";
    private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();

    private final Set<String> live = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> checkedAt = new ConcurrentHashMap<>();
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
}
