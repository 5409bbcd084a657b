package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.EventList.ListedEvent;
import tallygate.callback.provider.Webhooks;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.task.intake.MissedWebhook;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Finds lost webhooks: compares a provider's event list with the stored events, and recovers the missing ones. Each
 * account has a <em>checkpoint</em>, up to which its list has been compared. A check at 12:00 with a checkpoint of
 * 11:45 reads from 09:45, since events can be listed late, to 11:55, since newer webhooks may still arrive.
 *
 * <p>The checkpoint advances only after a whole time range is compared, and repeating a range is harmless. The check
 * never reaches back before the account's opening; {@link SkippedEventCheck} covers that time.
 */
public final class GapCheck {
    /** Events can appear in the list late. */
    static final Duration OVERLAP = Duration.ofHours(2);
    /** Time for the webhook to arrive normally. */
    static final Duration SETTLE = Duration.ofMinutes(5);
    /** How much a promoted database replica may have lost. */
    private static final Duration FAILOVER = Duration.ofHours(1);

    private static final Duration LEASE = Duration.ofMinutes(10);

    /** A list of webhooks that is this young was read in the same round. */
    private static final Duration SAME_ROUND = Duration.ofMinutes(1);

    /** How long a list without a problem is used while no event is missing. Providers limit reads. */
    private static final Duration HEALTHY_LIST_KEPT = Duration.ofHours(1);

    private static final int PAGES_MAX = 10_000;

    /** A range with more missing events than this is halved, because they are sorted in memory. */
    private static final int MISSING_MAX = 2_000;

    /** The result of a check. */
    public sealed interface Checked {
        /**
         * The whole range was compared.
         *
         * @param isTooLate the checkpoint was older than the provider's retention; only statements can reveal earlier
         *     gaps
         * @param lost the recovered events whose webhooks should have reached this node
         */
        record Complete(Instant since, long listed, long recovered, boolean isTooLate, List<MissedWebhook> lost)
                implements Checked {
            Complete(Instant since, long listed, long recovered, boolean isTooLate) {
                this(since, listed, recovered, isTooLate, List.of());
            }

            /** Joins the result for the range that follows. */
            Checked plus(Checked next) {
                return next instanceof Complete later
                        ? new Complete(since, listed + later.listed, recovered + later.recovered, isTooLate)
                        : next;
            }
        }

        /** The comparison failed. The next one starts from the same checkpoint. */
        record Failed(Sentence why, Optional<Duration> notBefore, boolean credentialsRefused) implements Checked {}

        /** The account has no event list, or another node is checking it. */
        record Skipped(String why) implements Checked {}
    }

    /** The provider's list of the account's webhook subscriptions, and when it was read. */
    private record Listing(Webhooks webhooks, Instant at) {}

    private final Map<String, Listing> listings = new ConcurrentHashMap<>();

    /**
     * By account, from when a missing event means a lost webhook. One from before this node's start or a failover may
     * have been received, and then lost with the database.
     */
    private final Map<String, Instant> watchedSince = new ConcurrentHashMap<>();

    private final Instant startedAt;
    private final GapStore store;
    private final Recovery recovery;
    private final DiscrepancyStore discrepancies;
    private final ProviderClients providerClients;
    private final InstantSource clock;

    public GapCheck(
            GapStore store,
            Recovery recovery,
            DiscrepancyStore discrepancies,
            ProviderClients providerClients,
            InstantSource clock) {
        this.store = store;
        this.recovery = recovery;
        this.discrepancies = discrepancies;
        this.providerClients = providerClients;
        this.clock = clock;
        this.startedAt = clock.instant();
    }

    GapStore store() {
        return store;
    }

    DiscrepancyStore discrepancies() {
        return discrepancies;
    }

    /**
     * @param isAfterFailover the database server has changed and may lack recent commits, so at least the last hour is
     * compared
     */
    public Checked check(String source, Account.Target target, boolean isAfterFailover) throws InterruptedException {
        Optional<EventList> list = eventList(target);
        if (list.isEmpty()) {
            return new Checked.Skipped(
                    "the provider of " + target.endpoint() + " has no event list, or credentials are missing");
        }
        if (isAfterFailover) {
            // The new server may have a lease whose release it never received. Two checks at once are harmless.
            store.release(source);
        }
        Optional<GapStore.Mark> mark = store.lease(source, LEASE);
        if (mark.isEmpty()) {
            return new Checked.Skipped("another node is checking account " + source);
        }
        listedEvents().resolveArrived(source, target);
        Instant now = clock.instant();
        if (isAfterFailover) {
            watchedSince.put(source, now);
        }
        watchedSince.putIfAbsent(source, mark.get().confirmedUntil().equals(Instant.EPOCH) ? Instant.EPOCH : startedAt);
        if (target.routing().opened().isEmpty()) {
            store.skipped().keepStart(source);
        }
        Checked checked = awaitsSwitch(source, target, list.get())
                ? testCredentials(source, target, list.get(), now)
                : advance(source, target, list.get(), mark.get(), now, isAfterFailover);
        if (checked instanceof Checked.Failed) {
            // Another node may be able to reach the provider.
            store.release(source);
            return checked;
        }
        return new SkippedEventCheck(this, source, target, list.get(), now)
                .run()
                .orElse(checked);
    }

    /** Recovers the missing events since the checkpoint, and moves the checkpoint if the whole range could be read. */
    private Checked advance(
            String source,
            Account.Target target,
            EventList list,
            GapStore.Mark mark,
            Instant now,
            boolean isAfterFailover)
            throws InterruptedException {
        Instant settled = now.minus(SETTLE);
        Instant since = rangeStart(mark, store.openedAt(source, target.routing()), now, isAfterFailover);
        // Recent events are normally left to their webhooks. After a failover they are the ones that were lost.
        Instant until = isAfterFailover ? now.plusSeconds(1) : settled;
        if (!since.isBefore(until)) {
            return testCredentials(source, target, list, now);
        }
        Instant oldest = now.minus(list.retention()).plus(SETTLE);
        boolean isTooLate = since.isBefore(oldest);
        EventList.Span span = new EventList.Span(isTooLate ? oldest : since, until);
        Instant watched = watchedSince.getOrDefault(source, now);
        List<MissedWebhook> lost = new ArrayList<>();
        Checked checked = compare(source, target, list, span, missing -> {
            boolean isRecovered = listedEvents().recover(source, target, missing);
            missing.webhookDue()
                    .filter(due -> isRecovered && !due.isBefore(watched))
                    .ifPresent(due -> lost.add(MissedWebhook.of(missing.event(), due)));
            return isRecovered;
        });
        if (checked instanceof Checked.Complete complete) {
            store.confirm(source, settled);
            return new Checked.Complete(complete.since(), complete.listed(), complete.recovered(), isTooLate, lost);
        }
        return checked;
    }

    /**
     * Whether the provider still sends its webhooks straight to the shop, so that nothing may be recovered. That ends
     * once a live webhook has arrived here, or the provider lists the gateway's URL.
     */
    private boolean awaitsSwitch(String source, Account.Target target, EventList list) throws InterruptedException {
        if (!store.opening(source, target.routing()).awaitsSwitch()) {
            return false;
        }
        if (subscription(source, target, list).own().isEmpty()) {
            return true;
        }
        store.recordSwitch(source);
        return false;
    }

    /**
     * Stands in for the comparison until five minutes after the opening. It recovers nothing, and only tests that the
     * list can be read, unless {@link SkippedEventCheck} is about to read it anyway.
     */
    private Checked testCredentials(String source, Account.Target target, EventList list, Instant now)
            throws InterruptedException {
        store.confirm(source, Instant.EPOCH);
        if (store.skipped()
                .interval(source, target.routing())
                .filter(skipped -> skipped.since().isBefore(now.minus(SETTLE)))
                .isPresent()) {
            return new Checked.Complete(now, 0, 0, false);
        }
        return list.page(new EventList.Span(now, now.plusSeconds(1)), "", providerClients.tools())
                        instanceof EventList.Failed failed
                ? new Checked.Failed(failed.why(), failed.notBefore(), failed.isOurs())
                : new Checked.Complete(now, 0, 0, false);
    }

    /**
     * Starts before the checkpoint, but never before the account was configured or opened: earlier payments need an
     * explicit backfill.
     */
    private static Instant rangeStart(GapStore.Mark mark, Instant opening, Instant now, boolean isAfterFailover) {
        Instant since = mark.confirmedUntil().minus(OVERLAP);
        if (isAfterFailover && since.isAfter(now.minus(FAILOVER))) {
            since = now.minus(FAILOVER);
        }
        return Collections.max(List.of(since, mark.configuredAt(), opening));
    }

    Optional<EventList> eventList(Account.Target target) {
        return providerClients.events(target.endpoint());
    }

    /** What the account's webhooks are subscribed to. Empty if it has no event list. */
    public Optional<Subscription> subscription(String source, Account.Target target) throws InterruptedException {
        Optional<EventList> list = eventList(target);
        return list.isEmpty() ? Optional.empty() : Optional.of(subscription(source, target, list.get()));
    }

    /** Makes the next check ask each provider for its webhooks. */
    public void forgetWebhooks() {
        listings.clear();
    }

    public void forgetWebhooks(String source) {
        listings.remove(source);
    }

    private Subscription subscription(String source, Account.Target target, EventList list)
            throws InterruptedException {
        Optional<Subscription> healthy = listedWithin(source, HEALTHY_LIST_KEPT)
                .map(webhooks -> subscription(source, target, list, webhooks))
                .filter(known -> known.isListed() && known.problem().isEmpty());
        return healthy.isPresent() ? healthy.get() : currentSubscription(source, target, list);
    }

    private Subscription currentSubscription(String source, Account.Target target, EventList list)
            throws InterruptedException {
        Webhooks webhooks = listedWithin(source, SAME_ROUND).orElse(null);
        if (webhooks == null) {
            Instant now = clock.instant();
            webhooks = list.webhooks(providerClients.tools());
            listings.put(source, new Listing(webhooks, now));
        }
        return subscription(source, target, list, webhooks);
    }

    private Optional<Webhooks> listedWithin(String source, Duration age) {
        return Optional.ofNullable(listings.get(source))
                .filter(listing -> clock.instant().isBefore(listing.at().plus(age)))
                .map(Listing::webhooks);
    }

    private Subscription subscription(String source, Account.Target target, EventList list, Webhooks webhooks) {
        return Subscription.of(
                webhooks,
                providerClients.expectedWebhooks(source, target.endpoint()),
                list.assumedTypes(),
                () -> store.receivedTypes(source));
    }

    /**
     * An event that the provider lists and the gateway has not stored.
     *
     * @param body what its webhook would have carried
     * @param isSubscribed false if the provider would not have sent it, so that only the ledger needs it
     * @param canBeForwarded whether it can be given the form and signature of its webhook
     * @param webhookDue when it happened, if the provider should have sent it here
     */
    record Missing(
            PaymentEvent event,
            byte[] body,
            boolean isSubscribed,
            boolean canBeForwarded,
            Optional<Instant> webhookDue) {}

    /** @param onMissing gets each missing event, oldest first, and returns whether it became a new task */
    Checked compare(
            String source, Account.Target target, EventList list, EventList.Span span, Predicate<Missing> onMissing)
            throws InterruptedException {
        List<String> bookingTypes =
                providerClients.expectedWebhooks(source, target.endpoint()).bookingTypes();
        Set<String> types = new HashSet<>(subscription(source, target, list).types());
        types.addAll(bookingTypes);
        Instant opened = store.openedAt(source, target.routing());
        Instant opening = span.since().isBefore(opened) ? span.since() : opened;
        return compare(source, target, list.ofTypes(types), span, (listed, subscription) -> {
            var request = Recovery.request(listed.body(), target, "");
            boolean canBeForwarded = target.routing().forwardsOriginals()
                    && subscription.sendsVersionOf(listed)
                    && providerClients.canSign(target.endpoint(), listed.body(), clock.instant());
            Optional<Instant> webhookDue =
                    Optional.of(listed.createdAt()).filter(_ -> subscription.sendsHere(listed.type()));
            long recovered = 0;
            for (PaymentEvent event : OpeningFacts.mark(
                    providerClients.read(target.endpoint(), request),
                    opening,
                    event -> event.eventId().equals(listed.eventId()))) {
                boolean isSubscribed =
                        subscription.has(event.eventType()) || target.routing().selectsByName(event);
                boolean isWanted =
                        isSubscribed || event.effect().isPresent() || bookingTypes.contains(event.eventType());
                if (isWanted
                        && onMissing.test(
                                new Missing(event, listed.body(), isSubscribed, canBeForwarded, webhookDue))) {
                    recovered++;
                }
            }
            return recovered;
        });
    }

    /** @param recover returns how many tasks a missing event became */
    private Checked compare(
            String source,
            Account.Target target,
            EventList list,
            EventList.Span span,
            ToLongBiFunction<ListedEvent, Subscription> recover)
            throws InterruptedException {
        List<ListedEvent> missing = new ArrayList<>();
        long listed = 0;
        String cursor = "";
        for (int page = 0; page < PAGES_MAX; page++) {
            switch (list.page(span, cursor, providerClients.tools())) {
                case EventList.Failed failed -> {
                    return new Checked.Failed(failed.why(), failed.notBefore(), failed.isOurs());
                }
                case EventList.Page found -> {
                    listed += found.events().size();
                    missing.addAll(missing(source, target, found.events()));
                    if (found.next().isEmpty()) {
                        long recovered = 0;
                        if (!missing.isEmpty()) {
                            // A change of the webhook may be why they are missing, and decides who gets them.
                            Subscription current = currentSubscription(source, target, list);
                            recovered = oldestFirst(missing, current).stream()
                                    .mapToLong(event -> recover.applyAsLong(event, current))
                                    .sum();
                        }
                        return new Checked.Complete(span.since(), listed, recovered, false);
                    }
                    cursor = found.next().get();
                }
            }
            long seconds = Duration.between(span.since(), span.until()).toSeconds();
            if (missing.size() > MISSING_MAX && seconds >= 2) {
                missing.clear();
                Instant middle = span.since().plusSeconds(seconds / 2).truncatedTo(ChronoUnit.SECONDS);
                Checked older = compare(source, target, list, new EventList.Span(span.since(), middle), recover);
                return older instanceof Checked.Complete first
                        ? first.plus(compare(source, target, list, new EventList.Span(middle, span.until()), recover))
                        : older;
            }
        }
        return new Checked.Failed(Sentence.of("outcome.query.long-list", PAGES_MAX), Optional.empty(), false);
    }

    /**
     * Providers date events to the second and usually list the newest first. Within a second, the subscribed ones go
     * first, so that they carry the entries.
     */
    private static List<ListedEvent> oldestFirst(List<ListedEvent> events, Subscription subscription) {
        boolean isAscending = !events.isEmpty()
                && events.getFirst().createdAt().isBefore(events.getLast().createdAt());
        return (isAscending ? events : events.reversed())
                .stream()
                        .sorted(Comparator.comparing(ListedEvent::createdAt)
                                .thenComparing(event -> !subscription.has(event.type())))
                        .toList();
    }

    private List<ListedEvent> missing(String source, Account.Target target, List<ListedEvent> events) {
        Set<String> ids = events.stream().map(ListedEvent::eventId).collect(Collectors.toSet());
        Set<String> known = new HashSet<>(store.known(source, ids));
        target.routing().formerAccounts().forEach(former -> known.addAll(store.known(former, ids)));
        return events.stream()
                .filter(listed -> !known.contains(listed.eventId()))
                .toList();
    }

    ListedEventRecovery listedEvents() {
        return new ListedEventRecovery(store, recovery, discrepancies);
    }
}
