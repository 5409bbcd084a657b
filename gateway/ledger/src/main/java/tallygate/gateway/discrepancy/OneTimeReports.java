package tallygate.gateway.discrepancy;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.task.StoreException;

/** Opens the first finding under each key. One that the database refuses is kept in memory for the next flush. */
public final class OneTimeReports {
    private static final Logger log = LoggerFactory.getLogger(OneTimeReports.class);

    private final Consumer<DiscrepancyFinding> store;
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final Queue<DiscrepancyFinding> pending = new ConcurrentLinkedQueue<>();

    public OneTimeReports(Consumer<DiscrepancyFinding> store) {
        this.store = store;
    }

    public boolean has(String key) {
        return keys.contains(key);
    }

    public void add(String key, DiscrepancyFinding finding) {
        if (keys.add(key)) {
            pending.add(finding);
        }
    }

    public boolean needsFlush() {
        return !pending.isEmpty();
    }

    /** Blocks on the database if a finding is pending. */
    public void flush() {
        for (DiscrepancyFinding finding = pending.poll(); finding != null; finding = pending.poll()) {
            try {
                store.accept(finding);
            } catch (StoreException e) {
                pending.add(finding);
                log.warn("kind={} could not open a discrepancy yet: {}", e.kind(), finding.detail());
                return;
            }
        }
    }
}
