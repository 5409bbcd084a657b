package tallygate.gateway.reconcile.recovery;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.StoreException;

/** Compares each provider's event list with the stored tasks and recovers events whose callback never arrived. */
public final class GapCheckJob {
    private static final String EVENT_LIST = "event list";

    /** Covers one round of another node, whenever its rounds begin. */
    private static final Duration TWO_ROUNDS = GapCheckPace.QUIET.multipliedBy(2);

    private static final Logger log = LoggerFactory.getLogger(GapCheckJob.class);

    private final GapCheck gaps;
    private final GapStore marks;
    private final WebhookSettingsCheck webhooks;
    private final Alerts alerts;
    private final Supplier<GatewayConfig> config;
    private final Supplier<Map<String, Account.Target>> eventLists;
    private final BiConsumer<Account.Target, GapCheck.Checked.Complete> onComplete;
    private final GapCheckPace pace;
    private final Counter recovered;
    private final AtomicLong failovers = new AtomicLong();

    /** By account, the failovers that a complete comparison has covered. */
    private final Map<String, Long> coveredFailovers = new ConcurrentHashMap<>();

    /** The accounts whose last comparison failed. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    /** By account, how many of this node's checks in a row have failed. */
    private final Map<String, Integer> failures = new HashMap<>();

    /** The accounts whose comparison has just recovered events. */
    private final Set<String> losing = new HashSet<>();

    /** By account, the time of the latest check as this node left it. A reload clears it. */
    private final Map<String, Instant> ownChecks = new ConcurrentHashMap<>();

    public GapCheckJob(
            GapCheck gaps,
            GapStore marks,
            WebhookSettingsCheck webhooks,
            Supplier<GatewayConfig> config,
            Supplier<Map<String, Account.Target>> eventLists,
            BiConsumer<Account.Target, GapCheck.Checked.Complete> onComplete,
            GapCheckPace pace,
            Alerts alerts,
            MeterRegistry meters) {
        this.gaps = gaps;
        this.marks = marks;
        this.webhooks = webhooks;
        this.alerts = alerts;
        this.onComplete = onComplete;
        this.pace = pace;
        this.config = config;
        this.eventLists = eventLists;
        this.recovered = Counter.builder("tallygate.gap.found")
                .description("Events without a callback that were recovered from the provider's event list.")
                .register(meters);
    }

    /** The new database server may lack the last commits, so the next comparison reaches further back. */
    public void recordFailover() {
        failovers.incrementAndGet();
        pace.reset();
    }

    /** Whether the account's events have been compared up to the present, after a {@link #recordFailover}. */
    public boolean hasCaughtUp(String account) {
        return coveredFailovers.getOrDefault(account, 0L) > 0;
    }

    /** Keys or addresses may have changed, so the next run checks every account anew. */
    public void recordReload() {
        ownChecks.clear();
        pace.reset();
        gaps.forgetWebhooks();
    }

    public NextRun run() throws InterruptedException {
        config.get().endpoints().stream()
                .map(EndpointConfig::account)
                .distinct()
                .forEach(marks::register);
        Map<String, Account.Target> lists = eventLists.get();
        Set<String> busy = lists.isEmpty() ? Set.of() : pace.busyAccounts();
        boolean hasFailed = false;
        for (Map.Entry<String, Account.Target> list : lists.entrySet()) {
            String account = list.getKey();
            Duration interval = interval(account, busy);
            if (pace.untilDue(account, interval).isPositive()) {
                // One failure must not make the job stale before it is retried.
                hasFailed |= failures.getOrDefault(account, 0) > 1;
            } else if (tryCheck(account, list.getValue(), interval)) {
                failures.remove(account);
            } else {
                failures.merge(account, 1, Integer::sum);
                hasFailed = true;
            }
        }
        Duration delay = lists.keySet().stream()
                .map(account -> pace.untilDue(account, interval(account, busy)))
                .filter(Duration::isPositive)
                .reduce(GapCheckPace.BUSY, BinaryOperator.minBy(Duration::compareTo));
        return new NextRun(delay, true, hasFailed);
    }

    /** A provider that fails may be limiting requests. */
    private Duration interval(String account, Set<String> busy) {
        return busy.contains(account) && !failures.containsKey(account) ? GapCheckPace.BUSY : GapCheckPace.QUIET;
    }

    private boolean tryCheck(String account, Account.Target target, Duration interval) throws InterruptedException {
        try {
            return check(account, target, interval);
        } catch (StoreException e) {
            // The job's retry repeats the check.
            pace.reset();
            throw e;
        } catch (RuntimeException e) {
            log.error("account={} gap check failed; continuing with the other accounts", account, e);
            return false;
        }
    }

    /** @return false if the comparison failed */
    private boolean check(String account, Account.Target target, Duration interval) throws InterruptedException {
        // Nodes share the provider's quota, so one check serves them all. A start, reload or failover needs its own.
        if (!isAfterFailover(account, failovers.get()) && isCheckedByAnotherNode(account, interval)) {
            // That node raises the alerts that still apply.
            failing.remove(account);
            alerts.forCause(EVENT_LIST).resolve(AlertKind.PROVIDER_NOT_ASKED, target.endpoint());
            webhooks.resolve(account);
            return true;
        }
        pace.recordCheck(account);
        boolean isCompared = compare(account, target, isCheckedByAnotherNode(account, TWO_ROUNDS));
        ownChecks.put(account, marks.checkedWithin(account, TWO_ROUNDS).orElse(Instant.MIN));
        webhooks.check(account, target, failing.contains(account), losing.remove(account));
        return isCompared;
    }

    private boolean isCheckedByAnotherNode(String account, Duration within) {
        Instant own = ownChecks.get(account);
        return own != null
                && marks.checkedWithin(account, within)
                        .filter(latest -> !latest.equals(own))
                        .isPresent();
    }

    private boolean isAfterFailover(String account, long failover) {
        return failover > coveredFailovers.getOrDefault(account, 0L);
    }

    /** Lists the webhooks of the accounts whose traffic has just stopped or returned. */
    public void watchTraffic() throws InterruptedException {
        Map<String, Account.Target> lists = eventLists.get();
        for (String account : webhooks.watch(lists)) {
            if (!isCheckedByAnotherNode(account, GapCheckPace.QUIET)) {
                gaps.forgetWebhooks(account);
                webhooks.check(account, Objects.requireNonNull(lists.get(account)), failing.contains(account), false);
            }
        }
    }

    /** @param isCovered another node reaches the provider, so a failure here loses nothing */
    private boolean compare(String account, Account.Target target, boolean isCovered) throws InterruptedException {
        long failover = failovers.get();
        Alerts ofEventList = alerts.forCause(EVENT_LIST);
        switch (gaps.check(account, target, isAfterFailover(account, failover))) {
            case GapCheck.Checked.Complete complete -> {
                coveredFailovers.put(account, failover);
                failing.remove(account);
                ofEventList.resolve(AlertKind.PROVIDER_NOT_ASKED, target.endpoint());
                recovered.increment((double) complete.recovered());
                if (complete.recovered() > 0) {
                    losing.add(account);
                }
                onComplete.accept(target, complete);
                if (complete.isTooLate()) {
                    log.error(
                            "account={} since={} the provider keeps no older events; only statements can reveal"
                                    + " earlier gaps",
                            account,
                            complete.since());
                }
            }
            case GapCheck.Checked.Failed failure -> {
                log.warn("account={} gap check failed; retrying in 10 min: {}", account, failure.why());
                if (isCovered) {
                    failing.remove(account);
                    ofEventList.resolve(AlertKind.PROVIDER_NOT_ASKED, target.endpoint());
                    return true;
                }
                boolean hasFailedBefore = !failing.add(account);
                if (hasFailedBefore || failure.credentialsRefused()) {
                    ofEventList.raise(new Alert(
                                    AlertKind.PROVIDER_NOT_ASKED,
                                    target.endpoint(),
                                    Alert.Severity.CRITICAL,
                                    "The provider's event list cannot be read, so missed webhooks are not recovered."
                                            + (failure.credentialsRefused() ? " Check the API credentials." : ""),
                                    Map.of("account", account))
                            .withError(failure.why()));
                }
                return false;
            }
            case GapCheck.Checked.Skipped skipped -> log.debug("account={} {}", account, skipped.why());
        }
        return true;
    }
}
