package tallygate.gateway.cli.support;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.config.EndpointConfig;
import tallygate.gateway.task.intake.AccountStore;

/**
 * Accounts with unfinished or recent tasks that no endpoint names.
 *
 * @param renamed an endpoint of the same provider has no tasks yet, and would take this account's late duplicates for
 *     new payments
 * @param removed nothing suggests a successor: the endpoint is gone, or only another node has it
 */
record OrphanedAccounts(List<String> renamed, List<String> removed) {
    private static final Duration RECENT = Duration.ofDays(30);

    public static OrphanedAccounts find(AccountStore accounts, List<EndpointConfig> endpoints, Instant now) {
        Set<String> known = new HashSet<>(Set.of("shop"));
        for (EndpointConfig endpoint : endpoints) {
            known.add(endpoint.account());
            known.addAll(endpoint.formerly());
        }
        List<String> renamed = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        for (String account : accounts.unconfigured(known, now.minus(RECENT))) {
            Optional<String> provider = accounts.provider(account);
            if (provider.isPresent()) {
                boolean hasSuccessor = endpoints.stream()
                        .anyMatch(endpoint -> endpoint.provider().equals(provider.get())
                                && accounts.provider(endpoint.account()).isEmpty());
                (hasSuccessor ? renamed : removed).add(account);
            }
        }
        return new OrphanedAccounts(renamed, removed);
    }
}
