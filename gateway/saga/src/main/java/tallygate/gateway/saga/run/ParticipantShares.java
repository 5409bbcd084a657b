package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.plan.PlannedCall;

/**
 * Keeps one hanging participant (a service that saga steps call) from blocking all sagas on this node. Each executing
 * saga takes one of the node's <i>slots</i>, and this class limits how many are calling one participant. Thread-safe.
 *
 * <p>A participant earns a slot with each response, so one that works may fill them all. It loses half of what it has
 * earned with each unknown outcome, and the rest after a second without a response. Beyond that, it gets no more slots
 * than it leaves to the others. Example: of 256 slots, one that hangs gets 128, and a second one 64.
 *
 * <p>A saga that finds no room gives up its slot and its lease, and is woken when there is room, oldest first.
 */
final class ParticipantShares {
    private static final Duration SILENT_AFTER = Duration.ofSeconds(1);

    /** A waiting saga is due after its delay anyway, since this node may be gone by then. */
    private static final Duration DELAY_MIN = Duration.ofSeconds(30);

    private static final Duration DELAY_MAX = Duration.ofMinutes(5);

    /** Spreads the claims of a long queue. */
    private static final Duration DELAY_PER_SAGA = Duration.ofMillis(30);

    /** Further sagas wait for their delay. */
    private static final int WAITING_MAX = 100_000;

    private final int slots;
    private final LongSupplier nanos;
    private final Runnable onRoom;
    private final Map<String, Share> shares = new HashMap<>();

    private final class Share {
        private final TreeSet<Long> waitingRows = new TreeSet<>();
        private int held;
        private int earned;
        private long lastResponseNanos;

        int earned() {
            if (nanos.getAsLong() - lastResponseNanos > SILENT_AFTER.toNanos()) {
                earned = 0;
            }
            return earned;
        }

        int unearned() {
            return Math.max(0, held - earned());
        }

        /** How many more sagas may call the participant. One always may, so that its recovery is noticed. */
        int room() {
            int left = slots;
            for (Share other : shares.values()) {
                left -= other == this ? 0 : other.unearned();
            }
            return earned() + Math.max(1, (left + 1) / 2) - held;
        }
    }

    /** @param onRoom called when {@link #takeReady} may find a saga */
    ParticipantShares(int slots, LongSupplier nanos, Runnable onRoom) {
        this.slots = slots;
        this.nanos = nanos;
        this.onRoom = onRoom;
    }

    /** Removes the waiting sagas that have room now, and returns their rows. */
    synchronized List<Long> takeReady(int limit) {
        List<Long> rows = new ArrayList<>();
        for (Share share : shares.values()) {
            for (int room = share.room(); room > 0 && rows.size() < limit && !share.waitingRows.isEmpty(); room--) {
                rows.add(share.waitingRows.removeFirst());
            }
        }
        return rows;
    }

    private Share share(PlannedCall call) {
        return shares.computeIfAbsent(call.step().operations().participant(), _ -> new Share());
    }

    /** The slot of one execution. It counts for each participant that the saga is calling, or about to call. */
    final class Slot {
        private final Set<Share> counted = new HashSet<>();
        private final List<Share> inFlight = new ArrayList<>();
        private @Nullable Share awaited;

        /**
         * Makes room for the calls of a plan that is about to be committed.
         *
         * @param mayWait false if the calls are to be made in any case
         * @return how long to release the saga instead; empty if the calls may be made
         */
        Optional<Duration> reserve(List<PlannedCall> calls, boolean mayWait) {
            synchronized (ParticipantShares.this) {
                awaited = null;
                List<Share> wanted = calls.stream()
                        .filter(call -> !call.step().awaitsPayment())
                        .map(ParticipantShares.this::share)
                        .toList();
                for (Share share : wanted) {
                    if (mayWait && !counted.contains(share) && share.room() <= 0) {
                        awaited = share;
                        return Optional.of(Duration.ofMillis(Math.clamp(
                                share.waitingRows.size() * DELAY_PER_SAGA.toMillis(),
                                DELAY_MIN.toMillis(),
                                DELAY_MAX.toMillis())));
                    }
                }
                for (Share share : wanted) {
                    share.held += counted.add(share) ? 1 : 0;
                }
                return Optional.empty();
            }
        }

        void onSend(PlannedCall call) {
            synchronized (ParticipantShares.this) {
                inFlight.add(share(call));
            }
        }

        void onReply(PlannedCall call, Reply reply) {
            synchronized (ParticipantShares.this) {
                Share share = share(call);
                switch (reply) {
                    case Reply.Done _, Reply.Failed _, Reply.Accepted _, Reply.NotSeen _ -> {
                        share.earned = Math.min(share.earned() + 1, slots);
                        share.lastResponseNanos = nanos.getAsLong();
                    }
                    case Reply.Unknown _ -> share.earned /= 2;
                    case Reply.Later _ -> {}
                }
                inFlight.remove(share);
                if (!inFlight.contains(share) && counted.remove(share)) {
                    leave(share);
                }
            }
        }

        /** Call when the execution has ended. A saga joins its queue only now, since a leased one cannot be woken. */
        void release(long row) {
            synchronized (ParticipantShares.this) {
                counted.forEach(this::leave);
                counted.clear();
                if (awaited != null && awaited.waitingRows.size() < WAITING_MAX) {
                    awaited.waitingRows.add(row);
                }
            }
        }

        private void leave(Share share) {
            share.held--;
            if (!share.waitingRows.isEmpty()) {
                onRoom.run();
            }
        }
    }
}
