package tallygate.gateway.payment;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.payment.FollowUp.Purpose;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** Decides which task delivers each of a payment's entries to one route, and what becomes of the route's other tasks. */
final class RoutePlanner {
    /** Stripe Checkout reports a payment in three events, and only the Session names the order. */
    private static final String PROVIDER_WITH_LATE_ORDER = "stripe";

    private final BookingPlanner payment;
    private final Payment.Member route;
    private final BookingContext.Route settings;
    private final List<TaskDraft> drafts;
    private final Map<EffectKey, Optional<TaskId>> carriers;

    /** Ignored events and forwarded originals tell no receiver about entries, so nothing is ever sent for one. */
    private final boolean isPassive;

    /** @param carriers the route's, by entry key; updated in place */
    RoutePlanner(
            BookingPlanner payment,
            Payment.Member route,
            BookingContext.Route settings,
            List<TaskDraft> drafts,
            Map<EffectKey, Optional<TaskId>> carriers) {
        this.payment = payment;
        this.route = route;
        this.settings = settings;
        this.drafts = drafts;
        this.carriers = carriers;
        this.isPassive = route.scope().equals(Payment.IGNORED) || settings.sendsOriginal();
    }

    void plan() {
        drafts.forEach(this::cancelIfVoided);
        for (Entry entry : payment.entries()) {
            if (entry.isReversal() && !carriers.containsKey(entry.key())) {
                reverse(entry);
            }
        }
        for (Entry entry : payment.entries()) {
            if (carriers.containsKey(entry.key())) {
                refresh(entry);
            } else if (payment.isStanding(entry)) {
                carry(entry);
            }
        }
        for (Position position : payment.balance().positions()) {
            if (position.amount().isEmpty()
                    && payment.entriesOf(position.effect()).isEmpty()) {
                holdKey(position);
            }
        }
        drafts.forEach(this::finish);
    }

    private void cancelIfVoided(TaskDraft draft) {
        boolean isOpen = draft.is(TaskStatus.PENDING) || draft.is(TaskStatus.FAILED);
        if (draft.isVoided() && isOpen && (draft.task.isHeld() || !draft.isCarrier() || !draft.mayBeApplied())) {
            draft.action = Action.CANCEL;
        }
    }

    /** Gives a standing entry to an unsent task that reports it, or else to a new task. */
    private void carry(Entry entry) {
        TaskDraft free = freeTask(entry.effect());
        if (free != null) {
            takeKey(free, entry.account(), entry.key());
            free.book(entry);
            setOrder(free, entry.order());
        } else if (!isPassive && wants(entry.effect())) {
            carriers.put(entry.key(), followUp(Purpose.DELIVER, entry, null));
        }
    }

    private boolean wants(EffectKey effect) {
        return payment.isReportedTo(route.scope(), effect)
                || payment.entriesOf(effect).stream().anyMatch(entry -> carriers.containsKey(entry.key()));
    }

    /** Passes on what the ledger has learnt since a carrier was chosen. */
    private void refresh(Entry entry) {
        TaskDraft carrier = carrierOf(entry.key());
        if (carrier == null) {
            return;
        }
        if (payment.isStanding(entry)) {
            carrier = replaceIfExcluded(carrier, entry.account(), entry.key(), entry.effect());
        }
        if (carrier.wasSentWithoutEffect() && !carrier.isOwnAttempt()) {
            if (!isPassive && payment.hasNews() && payment.isStanding(entry)) {
                carrier.releaseKey();
                carriers.put(entry.key(), followUp(Purpose.DELIVER, entry, carrier));
            }
            return;
        }
        carrier.book(entry);
        setOrder(carrier, entry.order());
    }

    /** An effect without an amount still has a carrier, which asks the provider and is delivered once. */
    private void holdKey(Position position) {
        String account = position.source().account();
        TaskDraft carrier = carrierOf(position.effect());
        if (carrier != null) {
            carrier = replaceIfExcluded(carrier, account, position.effect(), position.effect());
        } else if (!carriers.containsKey(position.effect())) {
            carrier = freeTask(position.effect());
            if (carrier != null) {
                takeKey(carrier, account, position.effect());
            }
        }
        if (carrier != null && (!position.lacksAmount() || carrier.isOwnAttempt())) {
            carrier.set(Flag.WITHHELD);
        }
    }

    /** A held or cancelled carrier must not swallow a genuine event for the same effect. */
    private TaskDraft replaceIfExcluded(TaskDraft carrier, String account, EffectKey key, EffectKey effect) {
        boolean isExcluded = !carrier.has(Flag.FOLLOW_UP) && !payment.admits(carrier) && !carrier.mayBeApplied();
        TaskDraft free = isExcluded ? freeTask(effect) : null;
        if (free == null) {
            return carrier;
        }
        carrier.releaseKey();
        takeKey(free, account, key);
        return free;
    }

    private void reverse(Entry reversal) {
        EffectKey key = EffectKey.parse(reversal.reverses());
        if (carriers.getOrDefault(key, Optional.empty()).isEmpty()) {
            return;
        }
        Entry entry = payment.entry(key);
        TaskDraft carrier = carrierOf(key);
        carriers.put(reversal.key(), Optional.empty());
        if (carrier != null && (!carrier.mayBeApplied() || carrier.wasSentWithoutEffect())) {
            withdraw(carrier, entry);
        } else if (!isPassive && reversal.amount().minor() != 0) {
            // The receiver may or may not have stored the first key, so it must get both.
            if (carrier != null && carrier.is(TaskStatus.FAILED)) {
                carrier.action = Action.REOPEN;
            } else if (carrier != null && carrier.isCancelled() && carrier.isVoided()) {
                carriers.put(key, followUp(Purpose.REPEAT, entry, carrier));
                carrier.releaseKey();
            }
            carriers.put(reversal.key(), followUp(Purpose.DELIVER, reversal, null));
        }
    }

    /** The receiver has certainly not applied the entry, so neither it nor its reversal is delivered. */
    private void withdraw(TaskDraft carrier, Entry entry) {
        carriers.put(entry.key(), Optional.empty());
        if (carrier.has(Flag.FOLLOW_UP)) {
            carrier.action = Action.CANCEL;
        } else if (!carrier.isCancelled()) {
            carrier.releaseKey();
            if (!entry.isCorrection() && !route.scope().equals(Payment.IGNORED)) {
                followUp(Purpose.UNDELIVERED, entry, null);
            }
        }
    }

    /** Empty for what only history has caused: an upgrade delivers nothing by itself. */
    private Optional<TaskId> followUp(Purpose purpose, Entry entry, @Nullable TaskDraft source) {
        return payment.hasNews() ? Optional.of(payment.addFollowUp(purpose, entry, route, source)) : Optional.empty();
    }

    private @Nullable TaskDraft freeTask(EffectKey effect) {
        for (TaskDraft draft : drafts) {
            boolean canRun = draft.isRunnable() || (draft.isUndecided && draft.is(TaskStatus.FAILED));
            if (canRun
                    && draft.isUndecided
                    && !draft.isCarrier()
                    && !draft.mayBeApplied()
                    && draft.fact.reports(effect)
                    && payment.admits(draft)) {
                return draft;
            }
        }
        return null;
    }

    private void takeKey(TaskDraft draft, String account, EffectKey key) {
        draft.takeKey(account + route.scope() + ":" + key);
        carriers.put(key, Optional.of(draft.task.id()));
        if (draft.task.progress().attempts() > 0) {
            draft.action = Action.REOPEN;
        }
    }

    private @Nullable TaskDraft carrierOf(EffectKey key) {
        Optional<TaskId> task = carriers.getOrDefault(key, Optional.empty());
        for (TaskDraft draft : drafts) {
            if (task.isPresent() && draft.task.id().equals(task.get())) {
                return draft;
            }
        }
        return null;
    }

    /** A carrier that was sent without its order is sent again, under the same key. */
    private void setOrder(TaskDraft draft, String order) {
        if (order.isEmpty() || order.equals(draft.order)) {
            return;
        }
        if (draft.is(TaskStatus.PROCESSING) && !draft.isOwnAttempt()) {
            draft.action = Action.RECHECK;
            return;
        }
        draft.order = order;
        boolean wasSent = draft.task.progress().attempts() > 0;
        if (draft.isRunnable()) {
            if (!(isPassive && wasSent)) {
                draft.action = wasSent ? Action.REOPEN : Action.DELIVER;
            }
        } else if ((draft.is(TaskStatus.SUCCESS) || draft.is(TaskStatus.FAILED))
                && draft.action != Action.CANCEL
                && draft.isCarrier()
                && draft.has(Flag.BOOKED)
                && !isPassive
                && payment.mayReopen(draft)) {
            if (settings.isSaga() && draft.is(TaskStatus.SUCCESS)) {
                payment.reportLateOrder(draft);
            } else {
                draft.action = Action.REOPEN;
            }
        }
    }

    private void finish(TaskDraft draft) {
        boolean isSibling = !draft.isCarrier() && draft.isUndecided && link(draft);
        // An event that delivers no entry keeps the reference that it names, unless that is a refund's or dispute's
        // own.
        boolean isNotice =
                draft.fact.report().isEmpty() && draft.fact.reference().tier() == OrderReference.Tier.MODIFICATION;
        if (draft.isCarrier() ? !draft.has(Flag.BOOKED) : draft.order.isEmpty() || isNotice) {
            setOrder(draft, payment.balance().orders().getOrDefault(draft.fact.eventId(), ""));
        }
        boolean isSuppressed = isSibling && !draft.isDeliveredSibling() && !draft.mayBeApplied();
        if (draft.action == Action.CANCEL || !draft.isUndecided || !draft.is(TaskStatus.PENDING)) {
            return;
        }
        if (draft.task.isHeld()) {
            // An operator need not look at a recovered event whose webhook has come after all.
            draft.action = isSuppressed && draft.has(Flag.RECONSTRUCTED) ? Action.SUPPRESS : Action.KEEP;
        } else if (draft.has(Flag.IGNORED)) {
            draft.action = Action.IGNORE;
        } else if (isSuppressed) {
            draft.action = Action.SUPPRESS;
            payment.suppressed(draft);
        } else if (draft.action != Action.REOPEN) {
            draft.delay = waitForOrder(draft).minus(draft.task.progress().age());
            draft.action = draft.delay.isPositive() ? Action.WAIT : Action.DELIVER;
        }
    }

    /** Links a task to the carrier of the effect that it reports, if there is one. */
    private boolean link(TaskDraft draft) {
        if (draft.fact.report().isEmpty()
                || draft.isVoided()
                || (draft.task.isHeld() && !draft.has(Flag.RECONSTRUCTED))) {
            return false;
        }
        EffectKey effect = draft.fact.report().get().effect();
        Optional<Entry> entry = payment.standingEntry(effect);
        EffectKey key = entry.map(Entry::key).orElse(effect);
        Optional<TaskId> carrier = carriers.getOrDefault(key, Optional.empty());
        if (carrier.isEmpty() || (entry.isEmpty() && !payment.entriesOf(effect).isEmpty())) {
            return false;
        }
        draft.follow(carrier.get(), entry.map(Entry::account).orElse(draft.fact.account()) + ":" + key);
        return true;
    }

    private Duration waitForOrder(TaskDraft draft) {
        if (!draft.order.isEmpty() || isPassive || draft.fact.report().isEmpty()) {
            return Duration.ZERO;
        }
        boolean expectsSibling = draft.task.event().provider().equals(PROVIDER_WITH_LATE_ORDER)
                && draft.fact.report().get().effect().collects();
        if (draft.isCarrier() && !draft.has(Flag.BOOKED) && !draft.has(Flag.WITHHELD)) {
            // The provider's API may supply the order together with the amount.
            return Duration.ZERO;
        }
        return expectsSibling ? settings.siblingWait() : settings.orderWait();
    }
}
