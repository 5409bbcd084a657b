package tallygate.gateway.ingest.keys;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.ingest.UnsignedNotifications;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.TaskQuery;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Verifies recorded callbacks against candidate keys, and finds those that one key signed. Read-only; may block. */
public final class KeyTrial {
    private static final int PAGE = 100;
    /** Keeps the largest requests from filling the heap. */
    private static final int FETCHED = 16;

    private static final int LISTED_MAX = 100;

    /**
     * The result of verifying recorded traffic against candidate keys.
     *
     * @param stored accepted callbacks checked; one with redacted card verification values counts only if it still
     *     verifies
     * @param refused rejected requests checked
     * @param byKey requests verified by each candidate key
     * @param lost up to 100 tasks whose callback would be rejected, with the reason
     * @param gained up to 100 rejected requests that would be accepted
     */
    public record Report(
            int stored, int refused, Map<String, Integer> byKey, Map<Long, String> lost, List<Long> gained) {
        public Report {
            byKey = Map.copyOf(byKey);
            lost = Map.copyOf(lost);
            gained = List.copyOf(gained);
        }

        /** True if no accepted callback would be rejected. */
        public boolean isSafe() {
            return lost.isEmpty();
        }
    }

    /**
     * A task and the key that signed its callback.
     *
     * @param isProven false if the key is unknown because card verification values were redacted
     */
    public record Signed(TaskRow task, String keyId, boolean isProven) {}

    private final AdminStore tasks;
    private final RejectedStore rejected;

    public KeyTrial(AdminStore tasks, RejectedStore rejected) {
        this.tasks = tasks;
        this.rejected = rejected;
    }

    /**
     * Verifies an endpoint's latest recorded traffic.
     *
     * @param next the provider bound to the candidate keys
     * @param limit maximum number of accepted requests, and of rejected ones
     */
    public Report of(String endpoint, BoundProvider next, int limit) {
        Map<String, Integer> byKey = new TreeMap<>();
        Map<Long, String> lost = new TreeMap<>();
        List<TaskRow> rows = newest(endpoint, limit);
        int stored = 0;
        for (Iterator<Stored> each = requests(rows).iterator(); each.hasNext(); ) {
            Stored one = each.next();
            TaskRow row = one.task();
            if (isWebhook(one.request())) {
                stored++;
                switch (verify(next, one.request(), row.createdAt())) {
                    case VerificationResult.Genuine genuine -> byKey.merge(genuine.keyId(), 1, Integer::sum);
                    case VerificationResult.Refused refused -> {
                        if (CvvRedactor.isMarked(one.request())) {
                            stored--;
                        } else if (lost.size() < LISTED_MAX) {
                            lost.put(row.id().value(), refused.reason().code() + ": " + refused.detail());
                        }
                    }
                    case VerificationResult.NeedsConfirmation _, VerificationResult.Handshake _ -> {}
                }
            }
        }
        List<RejectedRequest> kept = refused(endpoint, limit);
        List<Long> gained = new ArrayList<>();
        for (RejectedRequest request : kept) {
            Optional<Instant> arrival = Optional.of(request.rejection().arrivedAt());
            boolean isTaken = next.judge(request.rejection().request(), arrival) instanceof VerificationResult.Genuine;
            if (isTaken && gained.size() < LISTED_MAX) {
                gained.add(request.id());
            }
        }
        return new Report(stored, kept.size(), byKey, lost, gained);
    }

    /** @param next present if older tasks remain */
    public record SignedPage(List<Signed> signed, Optional<TaskId> next) {}

    /**
     * Finds the callbacks that a key signed among the endpoint's next tasks, newest first, for review after a leak.
     *
     * @param running the endpoint's provider, which still has the key
     * @param keyId as in the key metric
     */
    public SignedPage signedBy(String endpoint, BoundProvider running, String keyId, Optional<TaskId> after) {
        TaskQuery query = TaskQuery.newest(PAGE).ofEndpoint(endpoint);
        AdminStore.ScanResult page = tasks.scan(after.map(query::after).orElse(query));
        List<TaskRow> rows = page.tasks();
        return new SignedPage(
                signedBy(running, keyId, rows),
                rows.size() == PAGE ? Optional.of(rows.getLast().id()) : page.end());
    }

    /** Those of the tasks whose callback the key signed. */
    List<Signed> signedBy(BoundProvider running, String keyId, List<TaskRow> rows) {
        List<Signed> found = new ArrayList<>();
        requests(rows).forEach(stored -> {
            Optional<String> key = running.signingKey(stored.request());
            if (key.map(keyId::equals).orElseGet(() -> CvvRedactor.isMarked(stored.request()))) {
                found.add(new Signed(stored.task(), keyId, key.isPresent()));
            }
        });
        return found;
    }

    /**
     * Verifies as of the arrival time. For a callback recovered later, the timestamp was already checked and is
     * ignored.
     */
    private static VerificationResult verify(BoundProvider provider, RawRequest request, Instant storedAt) {
        VerificationResult judgement = provider.judge(request, Optional.of(storedAt));
        boolean isTime = judgement instanceof VerificationResult.Refused refused
                && (refused.reason() == Reason.TIMESTAMP_EXPIRED || refused.reason() == Reason.TIMESTAMP_IN_FUTURE);
        return isTime ? provider.judge(request, Optional.empty()) : judgement;
    }

    private record Stored(TaskRow task, RawRequest request) {}

    /** Fetches a page at a time. Leaves out what retention has removed, and what did not come from a signed callback. */
    private Stream<Stored> requests(List<TaskRow> rows) {
        return rows.stream()
                .filter(row -> !row.provider().isEmpty() && !row.eventId().startsWith(UnsignedNotifications.PREFIX))
                .gather(Gatherers.windowFixed(FETCHED))
                .flatMap(page -> {
                    Map<TaskId, TaskContent> contents =
                            tasks.contents(page.stream().map(TaskRow::id).toList());
                    return page.stream()
                            .flatMap(row -> Stream.ofNullable(contents.get(row.id()))
                                    .map(content -> new Stored(row, content.request())));
                });
    }

    /** False for an adjustment, a correction and a recovered event, which no provider has signed. */
    private static boolean isWebhook(RawRequest request) {
        return !request.method().isEmpty() && !request.remoteAddress().startsWith(RecoveredRequests.MARK);
    }

    private List<TaskRow> newest(String endpoint, int limit) {
        List<TaskRow> rows = new ArrayList<>();
        while (rows.size() < limit) {
            int size = Math.min(PAGE, limit - rows.size());
            TaskQuery query = TaskQuery.newest(size).ofEndpoint(endpoint);
            List<TaskRow> page = tasks.list(
                    rows.isEmpty() ? query : query.after(rows.getLast().id()));
            rows.addAll(page);
            if (page.size() < size) {
                return rows;
            }
        }
        return rows;
    }

    private List<RejectedRequest> refused(String endpoint, int limit) {
        List<RejectedRequest> all = new ArrayList<>();
        long before = Long.MAX_VALUE;
        while (all.size() < limit) {
            int size = Math.min(PAGE, limit - all.size());
            List<RejectedRequest> page = rejected.list(endpoint, before, size);
            all.addAll(page);
            if (page.size() < size) {
                return all;
            }
            before = page.getLast().id();
        }
        return all;
    }
}
