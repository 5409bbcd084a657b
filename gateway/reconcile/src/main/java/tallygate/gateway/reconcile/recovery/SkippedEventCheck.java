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
 * Compares the event list for the time that an account's opening has passed. It recovers only what a stated opening
 * asks for.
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
     * Version 0.5.0 moved stated openings too. An upgrade must not deliver what it passed, so that is only reported.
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
