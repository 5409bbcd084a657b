package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.StateQuery.PaidOrder;
import tallygate.gateway.reconcile.recovery.MerchantProofStore.Proof;

/**
 * Proves that an account's queries can see its merchants' orders, by asking about one that a webhook has paid. A query
 * that lacks a token, or names another merchant, gets "no such order" for every order. Books nothing. Thread-safe.
 *
 * <p>The result is stored, and {@link OrderQueryAlerts} raises an alert once a paid order was unknown twice in a row.
 */
public final class MerchantProofs {
    private static final int MERCHANTS_MAX = 10;

    /** How often an account's webhooks are read for new merchants, while it has unknown orders. */
    private static final Duration SEARCH_INTERVAL = Duration.ofMinutes(10);

    private static final Duration SEARCH_INTERVAL_WITHOUT_PAYMENTS = Duration.ofSeconds(30);

    private final MerchantProofStore store;
    private final OrderLookup lookup;
    private final ProviderClients clients;
    private final Map<String, Instant> nextSearch = new ConcurrentHashMap<>();

    public MerchantProofs(MerchantProofStore store, OrderLookup lookup, ProviderClients clients) {
        this.store = store;
        this.lookup = lookup;
        this.clients = clients;
    }

    /**
     * Schedules a test query for each merchant number in the account's recent payment webhooks. Call it when the
     * provider has not known an order. That answer is normal for an unpaid order, so it proves no fault by itself, and
     * a shop whose webhooks are punctual never gets here.
     */
    void request(String account, String endpoint) {
        Instant now = clients.tools().clock().instant();
        Optional<StateQuery> query = clients.state(endpoint);
        if (query.isEmpty() || now.isBefore(nextSearch.getOrDefault(account, Instant.MIN))) {
            return;
        }
        record Newest(PaidOrder paid, Instant time) {}
        Map<String, Newest> byMerchant = new LinkedHashMap<>();
        for (MerchantProofStore.Webhook webhook : store.recentPayments(account)) {
            query.get()
                    .paidOrder(webhook.content())
                    .ifPresent(paid -> byMerchant.putIfAbsent(paid.merchant(), new Newest(paid, webhook.paidAt())));
        }
        byMerchant.values().stream()
                .sorted(Comparator.comparing(
                        newest -> newest.paid().missingKey().isEmpty()))
                .limit(MERCHANTS_MAX)
                .forEach(newest -> store.request(new Proof(account, newest.paid()), newest.time()));
        nextSearch.put(account, now.plus(byMerchant.isEmpty() ? SEARCH_INTERVAL_WITHOUT_PAYMENTS : SEARCH_INTERVAL));
    }

    /**
     * Makes one due query, exactly as for an open order.
     *
     * @return how long the provider has asked us to wait, if it has
     */
    Optional<Duration> tryOne(String account, String endpoint, QueryTools tools) throws InterruptedException {
        Optional<Proof> proof = store.take(account);
        if (proof.isEmpty()) {
            return Optional.empty();
        }
        switch (lookup.query(endpoint, proof.get().paid().order(), tools)) {
            case Found.Known _ -> store.recordFound(proof.get());
            case Found.NoSuch _ -> store.recordUnknown(proof.get());
            case Found.NotAskable _ -> {}
            case Found.Failed failed -> {
                return failed.notBefore();
            }
        }
        return Optional.empty();
    }
}
