package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tallygate.callback.provider.EventList;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.recovery.GapCheck.Checked;
import tallygate.gateway.reconcile.recovery.SkippedStore.Interval;
import tallygate.gateway.reconcile.recovery.SkippedStore.Movement;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Searches the provider's event list for the <em>skipped</em> time, between the gateway's first start and the account's
 * opening. Example: the gateway starts on 1 May, and the shop switches its webhook URL on 4 May. The shop probably got
 * a payment of 2 May directly, so that payment is only collected for the discrepancy of {@link SkippedMoney}.
 *
 * <p>If the operator sets the endpoint's {@code opened} to 2 May, the events from then on are recovered instead, unless
 * that discrepancy has been accepted, which says that the shop has the money.
 */
final class SkippedEventCheck {
    private final GapCheck gaps;
    private final String source;
    private final Account.Target target;
    private final EventList list;
    private final Instant now;

    SkippedEventCheck(GapCheck gaps, String source, Account.Target target, EventList list, Instant now) {
        this.gaps = gaps;
        this.source = source;
        this.target = target;
        this.list = list;
        this.now = now;
    }

    /** @return the failure, if the list could not be read */
    Optional<Checked> run() throws InterruptedException {
        var money = new SkippedMoney(store(), gaps.discrepancies(), source);
        Optional<Interval> interval = store().interval(source, target.routing());
        Optional<Checked> failure = Optional.empty();
        boolean isListDue =
                interval.filter(time -> listFrom(time).isBefore(time.until())).isPresent();
        if (interval.filter(this::isRecoveryDue).isPresent() && !money.isAccepted()) {
            failure = recover(interval.orElseThrow());
        } else if (isListDue) {
            failure = collect(interval.orElseThrow());
        }
        if (isListDue || money.isOpen()) {
            money.report(interval, gaps.discrepancies()::open);
        }
        return failure;
    }

    /**
     * Whether {@code opened} asks for skipped time that has not been recovered yet. Version 0.5.0 moved configured
     * openings too, and kept no first start. An upgrade must not deliver what it skipped, so that is only reported.
     */
    private boolean isRecoveryDue(Interval interval) {
        return target.routing().opened().isPresent()
                && interval.isStartKept()
                && interval.since().isBefore(interval.recoveredFrom())
                && !interval.until().isAfter(settled());
    }

    private Optional<Checked> recover(Interval interval) throws InterruptedException {
        Optional<Checked> failure = compare(
                interval.since(),
                interval.recoveredFrom(),
                missing -> gaps.listedEvents().recover(source, target, missing));
        if (failure.isEmpty()) {
            store().markRecovered(source, interval.since());
        }
        return failure;
    }

    private Optional<Checked> collect(Interval interval) throws InterruptedException {
        List<Movement> found = new ArrayList<>();
        Optional<Checked> failure = compare(listFrom(interval), interval.until(), missing -> {
            if (!OpeningFacts.isOpeningFact(missing.event().eventId())) {
                SkippedMoney.movement(missing.event(), interval).ifPresent(found::add);
            }
            return false;
        });
        if (failure.isEmpty()) {
            store().addListed(source, found, settled());
        }
        return failure;
    }

    private static Instant listFrom(Interval interval) {
        return Collections.max(List.of(interval.since(), interval.listedUntil().minus(GapCheck.OVERLAP)));
    }

    private Optional<Checked> compare(Instant since, Instant until, Predicate<GapCheck.Missing> onMissing)
            throws InterruptedException {
        Instant from =
                Collections.max(List.of(since, now.minus(list.retention()).plus(GapCheck.SETTLE)));
        Instant to = Collections.min(List.of(until, settled()));
        return from.isBefore(to)
                ? Optional.of(gaps.compare(source, target, list, new EventList.Span(from, to), onMissing))
                        .filter(Checked.Failed.class::isInstance)
                : Optional.empty();
    }

    private Instant settled() {
        return now.minus(GapCheck.SETTLE);
    }

    private SkippedStore store() {
        return gaps.store().skipped();
    }
}
