package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.EventList.ListedEvent;
import tallygate.gateway.reconcile.Account;
import tallygate.signature.RawRequest;

/**
 * Compares a provider's event list with the stored events and recovers the missing ones. The checkpoint advances only
 * after a whole time range is compared, and repeating a range is harmless.
 */
public final class GapCheck {
    private static final Logger log = LoggerFactory.getLogger(GapCheck.class);

    /** Events can appear in the list late. */
    private static final Duration OVERLAP = Duration.ofHours(2);
    /** Time for the webhook to arrive normally. */
    static final Duration SETTLE = Duration.ofMinutes(5);
    /** How much a promoted database replica may have lost. */
    private static final Duration FAILOVER = Duration.ofHours(1);

    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final int PAGES_MAX = 10_000;

    private final GapStore store;
    private final Recovery recovery;
    private final ProviderClients providerClients;
    private final InstantSource clock;

    public GapCheck(GapStore store, Recovery recovery, ProviderClients providerClients, InstantSource clock) {
        this.store = store;
        this.recovery = recovery;
        this.providerClients = providerClients;
        this.clock = clock;
    }

    /** The result of a check. */
    public sealed interface Checked {
        /**
         * The whole range was compared.
         *
         * @param isTooLate the checkpoint was older than the provider's retention; only statements can reveal earlier gaps
         */
        record Complete(Instant since, long listed, long recovered, boolean isTooLate) implements Checked {}

        /** The comparison failed. The next one starts from the same checkpoint. */
        record Failed(String why, Optional<Duration> notBefore, boolean credentialsRefused) implements Checked {}

        /** The account has no event list, or another node is checking it. */
        record Skipped(String why) implements Checked {}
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
        Instant now = clock.instant();
        Instant settled = now.minus(SETTLE);
        Instant since = rangeStart(mark.get(), now, isAfterFailover);
        // Recent events are normally left to their webhooks. After a failover they are the ones that were lost. A new
        // account has no others, and comparing them tests its credentials, unless a route needs the webhook itself.
        boolean isNewAccount = !since.isBefore(settled);
        boolean includesRecent =
                isAfterFailover || (isNewAccount && !target.routing().forwardsOriginals());
        Instant until = includesRecent ? now.plusSeconds(1) : settled;
        if (!since.isBefore(until)) {
            store.confirm(source, mark.get().confirmedUntil());
            return new Checked.Skipped("account " + source + " was configured less than five minutes ago");
        }
        Instant oldest = now.minus(list.get().retention()).plus(SETTLE);
        boolean isTooLate = since.isBefore(oldest);
        EventList.Span span = new EventList.Span(isTooLate ? oldest : since, until);
        Checked checked =
                compare(source, target, list.get(), span, (event, body) -> recover(source, target, event, body));
        if (checked instanceof Checked.Complete complete) {
            store.confirm(source, settled);
            return new Checked.Complete(complete.since(), complete.listed(), complete.recovered(), isTooLate);
        }
        return checked;
    }

    /** Starts before the checkpoint, but never before the account was configured: earlier payments need an explicit backfill. */
    private static Instant rangeStart(GapStore.Mark mark, Instant now, boolean isAfterFailover) {
        Instant since = mark.confirmedUntil().minus(OVERLAP);
        if (isAfterFailover && since.isAfter(now.minus(FAILOVER))) {
            since = now.minus(FAILOVER);
        }
        return since.isBefore(mark.configuredAt()) ? mark.configuredAt() : since;
    }

    Optional<EventList> eventList(Account.Target target) {
        return providerClients.events(target.endpoint());
    }

    /** @param onMissing gets each missing event with its webhook's body, and returns whether it became a new task */
    Checked compare(
            String source,
            Account.Target target,
            EventList list,
            EventList.Span span,
            BiPredicate<PaymentEvent, byte[]> onMissing)
            throws InterruptedException {
        Set<String> receivedTypes = store.receivedTypes(source);
        long listed = 0;
        long recovered = 0;
        String cursor = "";
        for (int page = 0; page < PAGES_MAX; page++) {
            switch (list.page(span, cursor, providerClients.tools())) {
                case EventList.Failed failed -> {
                    return new Checked.Failed(failed.why(), failed.notBefore(), failed.isOurs());
                }
                case EventList.Page found -> {
                    listed += found.events().size();
                    for (RawRequest request : missing(source, target, found.events())) {
                        for (PaymentEvent event : providerClients.read(target.endpoint(), request)) {
                            if (isWanted(event, target, receivedTypes) && onMissing.test(event, request.body())) {
                                recovered++;
                            }
                        }
                    }
                    if (found.next().isEmpty()) {
                        return new Checked.Complete(span.since(), listed, recovered, false);
                    }
                    cursor = found.next().get();
                }
            }
        }
        return new Checked.Failed("the list has more than " + PAGES_MAX + " pages", Optional.empty(), false);
    }

    /** The list also holds types that the webhook is not subscribed to. Money effects are recovered whatever their type. */
    private static boolean isWanted(PaymentEvent event, Account.Target target, Set<String> receivedTypes) {
        return event.effect().isPresent()
                || receivedTypes.contains(event.eventType())
                || target.routing().selectsByName(event);
    }

    private List<RawRequest> missing(String source, Account.Target target, List<ListedEvent> events) {
        Set<String> ids = events.stream().map(ListedEvent::eventId).collect(Collectors.toSet());
        Set<String> known = new HashSet<>(store.known(source, ids));
        target.routing().formerAccounts().forEach(former -> known.addAll(store.known(former, ids)));
        return events.stream()
                .filter(listed -> !known.contains(listed.eventId()))
                .map(listed -> new RawRequest(
                        "POST", "https", "", "/callbacks/" + target.endpoint(), List.of(), listed.body(), ""))
                .toList();
    }

    boolean recover(String source, Account.Target target, PaymentEvent event, byte[] body) {
        boolean canBeSigned = target.routing().forwardsOriginals()
                && providerClients.canSign(target.endpoint(), body, clock.instant());
        if (recovery.recoverListed(source, target, event, body, canBeSigned)
                instanceof Recovery.Result.Fresh(var task)) {
            log.warn(
                    "task={} account={} eventId={} type={} no webhook arrived; recovered from the provider's event"
                            + " list",
                    task,
                    source,
                    event.eventId(),
                    event.eventType());
            return true;
        }
        return false;
    }
}
