package tallygate.gateway.payment.verify;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.discrepancy.DiscrepancyRule;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.store.LedgerCheckStore;
import tallygate.gateway.payment.store.LedgerCheckStore.Scan;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;

/**
 * Watches the ledger in the background: checks changed payments promptly and all others in turn, and notices a stalled
 * booking.
 */
public final class LedgerMonitor {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final String SUBJECT = "ledger";
    private static final Duration DELAY_MAX = Duration.ofSeconds(30);
    /**
     * The check rests this many times as long as it has worked. Under full load it falls behind, and catches up later.
     */
    private static final int REST_FACTOR = 30;

    private static final Duration REST_MAX = Duration.ofMinutes(1);

    private final LedgerCheckStore store;
    private final DiscrepancyStore discrepancies;
    private final RuntimeContext runtime;

    public LedgerMonitor(LedgerCheckStore store, DiscrepancyStore discrepancies, RuntimeContext runtime) {
        this.store = store;
        this.discrepancies = discrepancies;
        this.runtime = runtime;
    }

    /** Checks the next page of the payments with new tasks. */
    public NextRun checkChanged() {
        return NextRun.after(step(Scan.CHANGED).orElse(INTERVAL));
    }

    /** Checks the next page of all payments, rows and tasks. */
    public void sweep() {
        Scan.COMPLETE.forEach(this::step);
    }

    /** The rule of {@code ledger-differs}. */
    public static DiscrepancyRule rule(LedgerCheckStore store) {
        return open -> DiscrepancyRule.Verdict.goneIf(
                store.check(open.finding().reference(), open.finding().bizId())
                        .filter(LedgerCheckStore.Difference::isDamage)
                        .isEmpty(),
                "outcome.note.adds-up");
    }

    /** Returns the pause before the next page; empty if it was not this node's turn. */
    private Optional<Duration> step(Scan scan) {
        return store.claim(scan).map(cursor -> {
            long began = runtime.nanos().getAsLong();
            LedgerCheckStore.Page page = store.check(scan, cursor, Period.ALWAYS);
            page.differences().stream()
                    .filter(LedgerCheckStore.Difference::isDamage)
                    .forEach(difference -> discrepancies.open(
                            LedgerFindings.differs(difference.payment(), difference.order(), difference.details())));
            Duration rest =
                    Duration.ofNanos(Math.min((runtime.nanos().getAsLong() - began) * REST_FACTOR, REST_MAX.toNanos()));
            Duration pause = page.isLast() && rest.compareTo(INTERVAL) < 0 ? INTERVAL : rest;
            store.advance(scan, page.isLast() && scan != Scan.CHANGED ? "" : page.cursor(), pause);
            return pause;
        });
    }

    /** @param error why booking last failed on this node */
    public void watchBooking(Optional<Sentence> error) {
        Duration delay = store.bookingDelay();
        if (delay.compareTo(DELAY_MAX) < 0) {
            runtime.alerts().resolve(AlertKind.BOOKING_STALLED, SUBJECT);
            return;
        }
        Map<String, String> facts = new HashMap<>(Map.of("waiting_seconds", Long.toString(delay.toSeconds())));
        long events = store.awaitingBooking();
        if (events > 0) {
            facts.put("events", Long.toString(events));
        }
        Alert alert = new Alert(
                        AlertKind.BOOKING_STALLED,
                        SUBJECT,
                        Alert.Severity.CRITICAL,
                        "Payments are acknowledged and stored, but not booked or delivered. The log of the jobs"
                                + " ledger-booking and payment-linking names the cause.",
                        facts)
                .began(Optional.of(runtime.clock().instant().minus(delay)));
        runtime.alerts().raise(error.map(alert::withError).orElse(alert));
    }
}
