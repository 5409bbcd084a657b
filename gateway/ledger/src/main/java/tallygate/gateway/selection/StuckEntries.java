package tallygate.gateway.selection;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.Cause;
import tallygate.callback.Customer;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.BoundProvider;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.forwarding.OptionalNotices;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.FullRefunds;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.text.FormerErrors;

/**
 * Tells whether a task's money is <em>stuck</em>, unable to reach a receiver, and sends it on once the configuration
 * allows that. {@link StuckEntriesJob} reports the four causes: no route selects the entry ({@code not-routed}), it has
 * no order number ({@code no-order}), a copy is held ({@code copy-held}), or a recovered refund was booked but could
 * not be forwarded to a plugin ({@code webhook-missing}).
 *
 * <p>A <em>copy</em> is an event that was recovered from the provider's API or statement in place of its webhook. An
 * operator <em>accepts</em> stuck entries by resolving their discrepancy.
 */
public final class StuckEntries {
    private static final String NOT_ROUTED = DiscrepancyKind.NOT_ROUTED.code();
    private static final String NO_ORDER = DiscrepancyKind.NO_ORDER.code();
    private static final String COPY_HELD = DiscrepancyKind.COPY_HELD.code();
    private static final String WEBHOOK_MISSING = DiscrepancyKind.WEBHOOK_MISSING.code();

    /**
     * What decides about an endpoint's entries. Each value of a setting is a cause of its own, so accepting one does
     * not hide a later mistake.
     *
     * @param events the {@code events} of its routes, as text
     * @param orderField its {@code order-field}, as text
     */
    public record Endpoint(
            String account, EventRouting routing, BoundProvider provider, String events, String orderField) {}

    /** @param finding names the cause */
    record Stuck(
            TaskRow task,
            Payment payment,
            EffectKey effect,
            Money amount,
            Endpoint endpoint,
            DiscrepancyFinding finding) {

        /**
         * Whether an operator who accepted this report of the same cause has accepted the entry too.
         *
         * <ul>
         *   <li>{@code copy-held} and {@code webhook-missing}: only if the report had it, because each lost webhook is
         *       a fault of its own.
         *   <li>The others accept a setting, also for later entries. But accepting refunds that have no order, as
         *       those of older payments do, says nothing about a payment that has none.
         * </ul>
         */
        boolean isAcceptedWith(DiscrepancyFinding report) {
            if (report.kind().equals(COPY_HELD) || report.kind().equals(WEBHOOK_MISSING)) {
                // A report names the newest of its tasks.
                return task.id().value() <= report.task().orElse(0);
            }
            return amount.minor() < 0 || report.oursMinor().orElse(0) >= 0;
        }
    }

    private final StoredPayments payments;
    private final StuckEntryStore store;
    private final IntakeStore intake;
    private final Supplier<TaskId> newIds;
    private final Function<String, Optional<Endpoint>> endpoints;

    /** @param endpoints the present settings, by name */
    public StuckEntries(
            StoredPayments payments,
            StuckEntryStore store,
            IntakeStore intake,
            Supplier<TaskId> newIds,
            Function<String, Optional<Endpoint>> endpoints) {
        this.payments = payments;
        this.store = store;
        this.intake = intake;
        this.newIds = newIds;
        this.endpoints = endpoints;
    }

    Optional<TaskRow> task(TaskId id) {
        return payments.task(id);
    }

    /** The cause for which the task's money is stuck; empty if it is not. */
    Optional<Stuck> stuck(TaskRow task) {
        Optional<Endpoint> endpoint = endpoints.apply(task.endpoint());
        if (endpoint.isEmpty() || task.payment().ledger().effect().isEmpty()) {
            return Optional.empty();
        }
        EffectKey effect = EffectKey.parse(task.payment().ledger().effect());
        if (task.payment().booking().awaitsBooking()) {
            return heldCopy(task, effect, endpoint.get());
        }
        Payment payment = payments.find(task.source(), task.payment());
        Optional<Entry> carried = EntryRules.standing(payment.entries()).values().stream()
                .filter(entry -> entry.amount().minor() != 0 && entry.effect().equals(effect))
                .findFirst();
        if (carried.isEmpty()) {
            return Optional.empty();
        }
        Entry entry = carried.get();
        String kind = entry.key().kindCode();
        DiscrepancyFinding finding;
        if (isRefundThatShopLacks(task, payment, effect, endpoint.get())) {
            finding = finding(
                    WEBHOOK_MISSING, task, "refunds", Sentence.of("stuck.refund-not-forwarded", task.endpoint()));
        } else if (task.payment().route().isIgnored()) {
            if (payment.isRouted(effect) || isWithheldFromPlugin(task, endpoint.get())) {
                return Optional.empty();
            }
            finding = finding(
                    NOT_ROUTED,
                    task,
                    kind + " " + endpoint.get().events(),
                    Sentence.of(
                            "stuck.not-routed",
                            task.endpoint(),
                            kind,
                            task.eventType(),
                            endpoint.get().events()));
        } else if (entry.order().isEmpty()
                && !task.payment().route().forwardsOriginal()
                && task.status() != TaskStatus.COMPENSATED) {
            finding = finding(
                    NO_ORDER, task, endpoint.get().orderField(), Sentence.of("stuck.no-order", task.endpoint()));
        } else {
            return Optional.empty();
        }
        return Optional.of(new Stuck(task, payment, effect, entry.amount(), endpoint.get(), finding));
    }

    /**
     * True for a recovered refund whose webhook a plugin needs and has not had. Refunds from the provider's event list
     * are left out, because the check of that list reports what it cannot forward itself.
     */
    private boolean isRefundThatShopLacks(TaskRow task, Payment payment, EffectKey effect, Endpoint endpoint) {
        return effect.is(EffectKind.REFUNDED)
                && task.payment().event().isRecovered()
                && !task.payment().route().isOnAdditionalRoute()
                && !OptionalNotices.include(task.provider(), effect.kindCode())
                && (task.payment().route().isIgnored()
                        || !task.payment().route().forwardsOriginal())
                && endpoint.routing().mayForward(effect.kindCode(), task.eventType())
                && payment.facts().stream()
                        .noneMatch(fact -> fact.source() == Fact.Source.WEBHOOK && fact.reports(effect))
                && payments.content(task.id())
                        .filter(StuckEntries::isCopy)
                        .map(content -> content.request().remoteAddress())
                        .filter(origin -> !origin.equals(RecoveredRequests.FROM_EVENT_LIST)
                                && !origin.endsWith(RecoveredRequests.PENDING_REFUND))
                        .isPresent();
    }

    /** Whether it is a refund without a webhook from a provider that sends one only to shops that ask for it. */
    static boolean mayNeedNoWebhook(Stuck stuck) {
        return stuck.finding().kind().equals(WEBHOOK_MISSING)
                && OptionalNotices.includeRefundsUnlessRequested(stuck.task().provider());
    }

    /** Present if the task is a copy that is held for being one. Its money goes on by itself when its webhook comes. */
    private Optional<Stuck> heldCopy(TaskRow task, EffectKey effect, Endpoint endpoint) {
        // One that is booked already is held for a revoked key, not for being a copy.
        if (!task.isHeld()
                || (task.awaitsVerdict() && !task.payment().booking().awaitsBooking())
                || task.payment().ledger().byHand().isAsked()
                || task.has(Cause.MAY_BE_BOOKED)
                || effect.sign() == 0
                || payments.content(task.id()).filter(StuckEntries::isCopy).isEmpty()) {
            return Optional.empty();
        }
        var amount = new Money(effect.sign() * task.amountMinor().orElse(0), task.currency());
        Sentence cause = Sentence.of("stuck.copy-held", task.endpoint(), task.lastError());
        return Optional.of(new Stuck(
                task,
                Payment.EMPTY,
                effect,
                amount,
                endpoint,
                finding(COPY_HELD, task, FormerErrors.referenceOf(task.lastError()), cause)));
    }

    /**
     * A plugin hears of the money by other events if its route excludes this type, and a recovered copy has a report of
     * its own.
     */
    private boolean isWithheldFromPlugin(TaskRow task, Endpoint endpoint) {
        return task.payment().route().forwardsOriginal()
                && (endpoint.routing().main().events().excludes(task.eventType())
                        || payments.content(task.id())
                                .filter(StuckEntries::isCopy)
                                .isPresent());
    }

    private static boolean isCopy(TaskContent content) {
        return content.request().remoteAddress().startsWith(RecoveredRequests.MARK);
    }

    private static DiscrepancyFinding finding(String kind, TaskRow task, String setting, Sentence cause) {
        return DiscrepancyFinding.of(kind, task.source(), (task.endpoint() + " " + setting).strip(), "delivery", cause)
                .about(task.id().value(), "");
    }

    /**
     * Books a copy that an earlier version held, although it is a refund, is refunded in full or its webhook need not
     * come. Returns whether it did.
     */
    boolean endNeedlessHold(Stuck stuck) {
        TaskRow task = stuck.task();
        return holdingRoute(stuck)
                        .filter(EventRouting.Subscription::originalFormat)
                        .isPresent()
                && (stuck.effect().is(EffectKind.REFUNDED)
                        || OptionalNotices.include(
                                task.provider(), stuck.effect().kindCode())
                        || isRefundedInFull(task))
                && store.releaseUnsent(task.id());
    }

    private boolean isRefundedInFull(TaskRow copy) {
        Payment payment = payments.find(copy.payment().account(copy.source()), copy.payment());
        List<Fact> facts = FullRefunds.withRefundsOfOrder(payment.facts(), store.othersOfOrder(payment));
        return payment.factOf(copy.id().value())
                .filter(fact -> FullRefunds.cover(fact, facts))
                .isPresent();
    }

    /** @return whether the entry is on its way now */
    boolean release(Stuck stuck) {
        if (stuck.finding().kind().equals(COPY_HELD)) {
            return takesCopy(stuck) ? store.release(stuck.task().id()) : endNeedlessHold(stuck);
        }
        if (stuck.finding().kind().equals(WEBHOOK_MISSING)) {
            return false;
        }
        boolean isReleased = false;
        for (Payment.Member member : stuck.payment().members()) {
            Optional<TaskRow> task = payments.task(member.task())
                    .filter(row -> !row.payment().event().isFollowUp()
                            && !stuck.payment().isVoided(member.eventId()));
            Optional<TaskContent> content = task.flatMap(row -> payments.content(row.id()));
            if (task.isEmpty() || content.isEmpty()) {
                continue;
            }
            if (stuck.finding().kind().equals(NOT_ROUTED)) {
                isReleased |= route(stuck, task.get(), content.get());
            } else if (assignOrder(stuck, task.get(), content.get())) {
                return true;
            }
        }
        return isReleased;
    }

    /** Whether the setting for which a copy was held has changed. */
    private static boolean takesCopy(Stuck stuck) {
        return holdingRoute(stuck)
                .filter(route -> !route.originalFormat()
                        && (route.events().selectsKind(stuck.effect().kindCode())
                                || route.events().selectsType(stuck.task().eventType())))
                .isPresent();
    }

    /** The present settings of a copy's route, if the copy is held because of them. */
    private static Optional<EventRouting.Subscription> holdingRoute(Stuck stuck) {
        TaskRow task = stuck.task();
        if (!task.isIncompleteCopy()) {
            return Optional.empty();
        }
        EventRouting routing = stuck.endpoint().routing();
        return Stream.concat(Stream.of(routing.main()), routing.additional().stream())
                .filter(route -> route.route().equals(task.route()))
                .findFirst();
    }

    /** Reads the event again, with the present {@code order-field}. */
    private boolean assignOrder(Stuck stuck, TaskRow task, TaskContent content) {
        Optional<String> order = stuck.endpoint().provider().readProven(content.request()).stream()
                .filter(event -> event.eventId().equals(RecoveredRequests.providerId(task.eventId()))
                        && event.facts().orderRank() == PaymentFacts.ORDER_FIELD_RANK
                        && !event.facts().inheritsOrder())
                .map(PaymentEvent::bizId)
                .filter(named -> !named.isEmpty())
                .findFirst();
        return order.isPresent() && store.assign(stuck.task().id(), order.get());
    }

    /**
     * Stores an ignored event that reports the entry again, for each route that selects it now. Booking does the rest.
     * A suspect waits for its release, since the new tasks would not be suspects.
     */
    private boolean route(Stuck stuck, TaskRow task, TaskContent content) {
        Optional<PaymentEvent> event = stuck.payment().facts().stream()
                .filter(fact -> task.payment().route().isIgnored()
                        && !task.awaitsVerdict()
                        && fact.eventId().equals(task.eventId())
                        && fact.reports(stuck.effect()))
                .findFirst()
                .flatMap(fact -> store.digest(task.id()).map(digest -> event(task, fact, digest, content)));
        // As a webhook, a second report of a direct debit would be a new collection.
        boolean isRecovered = task.payment().event().isRecovered()
                || (task.payment().event().basis() == PaymentFacts.Basis.LATEST_STATE
                        && !stuck.effect().isOfDispute());
        var origin = EventRouting.Origin.recovered(isRecovered, task.payment().batchId());
        List<EventRouting.Routed> selected = event.stream()
                .flatMap(stored ->
                        stuck.endpoint().routing().route(stuck.endpoint().account(), stored, origin).stream())
                .filter(routed -> !routed.payment().route().isIgnored()
                        && !(routed.payment().route().forwardsOriginal() && isCopy(content)))
                .toList();
        for (EventRouting.Routed routed : selected) {
            var again = new NewTask(
                    newIds.get(),
                    routed.source(),
                    task.endpoint(),
                    task.provider(),
                    routed.route(),
                    routed.event(),
                    routed.effectKey(),
                    content.request(),
                    new NewTask.Start.Due(),
                    routed.payment());
            var key = new DedupKey(routed.source(), RecoveredRequests.idAfterCopy(task.eventId()));
            intake.insert(
                    List.of(routed.payment().route().isOnAdditionalRoute() ? again : again.withKey(key)),
                    0,
                    Duration.ZERO);
        }
        return !selected.isEmpty();
    }

    private static PaymentEvent event(TaskRow task, Fact fact, byte[] digest, TaskContent content) {
        PaymentInfo info = task.payment();
        var report = fact.report().orElseThrow();
        return new PaymentEvent(
                task.eventId(),
                task.eventType(),
                task.bizType(),
                fact.reference().order(),
                task.providerTxnId(),
                "",
                report.amount().map(amount -> OptionalLong.of(amount.minor())).orElse(OptionalLong.empty()),
                task.currency(),
                "",
                Optional.of(fact.time()),
                Optional.of(new PaymentEvent.Effect(
                        report.effect().kindCode(), report.effect().reference())),
                digest,
                content.content(),
                "",
                new PaymentFacts(
                        info.paymentId(),
                        info.ids(),
                        false,
                        info.event().basis(),
                        info.reverses(),
                        info.uncapturedMinor(),
                        info.event().mode(),
                        "",
                        "",
                        info.ledger().orderRank(),
                        Announcement.NOTHING,
                        Customer.NONE,
                        Optional.empty()));
    }
}
