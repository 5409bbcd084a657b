package tallygate.gateway.task.store;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tallygate.gateway.task.work.WorkStore;

/**
 * Remembers how far each lane has been scanned. Index entries of claimed rows remain until InnoDB purges them, which a
 * long-running snapshot can delay for hours; without a mark, every claim would scan past them again.
 */
public final class LowWaterMarks {
    /** How long after its due time a commit may become visible. Later ones are found by a full scan. */
    private static final Duration LATE_COMMIT = Duration.ofSeconds(2);

    /** Merchants insert within their own transactions, which may be long. */
    private static final Duration LONG_TRANSACTION = Duration.ofSeconds(60);

    /** Consecutive claims that resume at the last row before one looks back for late commits. */
    private static final int MAX_RESUMES = 9;

    public static final Instant BEGINNING = Instant.parse("1970-01-02T00:00:00Z");
    /** The lane of directly inserted tasks that are not yet assigned. */
    static final int UNASSIGNED = 0;

    private final Map<WorkStore.Scan, Marks> byScan = new EnumMap<>(WorkStore.Scan.class);
    private long generation;

    /**
     * The marks of a scan.
     *
     * @param connection the connection's generation; a reconnect invalidates the marks
     * @param fullScan without marks
     */
    public Marks of(WorkStore.Scan scan, long connection, boolean fullScan) {
        if (generation != connection) {
            generation = connection;
            byScan.clear();
        }
        Marks marks = byScan.computeIfAbsent(scan, _ -> new Marks());
        if (fullScan) {
            marks.reset();
        }
        return marks;
    }

    /** The marks of one kind of scan. */
    public static final class Marks {
        private final Map<Integer, Instant> lowest = new HashMap<>();
        /** For lanes whose last scan was full, the due time of the last row claimed. */
        private final Map<Integer, Instant> reached = new HashMap<>();

        private int resumes;

        /** No visible due task precedes this time. */
        public Instant of(int lane) {
            Instant end = reached.get(lane);
            return end != null ? end : lowest.getOrDefault(lane, BEGINNING);
        }

        /** True if all these lanes have a backlog, so the preliminary query can be skipped. */
        boolean hasMore(List<LaneIds.Lane> lanes) {
            if (resumes < MAX_RESUMES && lanes.stream().allMatch(lane -> reached.containsKey(lane.number()))) {
                resumes++;
                return true;
            }
            resumes = 0;
            lanes.forEach(lane -> reached.remove(lane.number()));
            return false;
        }

        /** @param first the earliest due time of each non-empty lane */
        public void advance(List<LaneIds.Lane> lanes, Map<Integer, Instant> first, Instant now) {
            lowest.put(UNASSIGNED, now.minus(LONG_TRANSACTION));
            for (LaneIds.Lane lane : lanes) {
                lowest.put(lane.number(), first.getOrDefault(lane.number(), now).minus(LATE_COMMIT));
            }
        }

        /** Locking scans start at what the preliminary query found. */
        void begin(List<LaneIds.Lane> lanes, Map<Integer, Instant> first) {
            lanes.forEach(lane -> reached.put(lane.number(), first.getOrDefault(lane.number(), BEGINNING)));
        }

        void markBacklog(int lane, Instant lastDue) {
            reached.put(lane, lastDue);
        }

        void markDrained(int lane) {
            reached.remove(lane);
        }

        /** Called after a rollback or an unknown commit. */
        void reset() {
            lowest.clear();
            reached.clear();
            resumes = 0;
        }
    }
}
