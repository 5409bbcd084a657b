package tallygate.gateway.bootstrap.factory;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.query.ApiFeature;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.SagaConfig;
import tallygate.config.StatementConfig;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.reconcile.books.LostWebhooks;
import tallygate.gateway.reconcile.books.LostWebhooks.OpenOrders;
import tallygate.gateway.reconcile.books.LostWebhooks.StatementRows;
import tallygate.gateway.reconcile.recovery.MerchantProofStore;

/**
 * Works out from the configuration how an account's lost webhook would be found: by the provider's event list, by
 * queries about open orders, or by statements. The console and the checklist show the result, which starts no recovery
 * itself. One endpoint's API keys serve its whole account.
 */
public final class LostWebhooksFactory {
    private final GatewayConfig config;
    private final EndpointBindings bindings;
    private final ConfiguredAccounts accounts;
    private final AskableAccounts askable;

    /** The accounts whose queries have failed to find an order that is known to be paid. */
    private final Set<String> unseen;

    /** For a command that has no database. */
    public LostWebhooksFactory(GatewayConfig config, EndpointBindings bindings) {
        this(config, bindings, List.of());
    }

    public LostWebhooksFactory(
            GatewayConfig config, EndpointBindings bindings, List<MerchantProofStore.Proof> failedProofs) {
        this.unseen =
                failedProofs.stream().map(MerchantProofStore.Proof::account).collect(Collectors.toSet());
        this.config = config;
        this.bindings = bindings;
        this.accounts = new ConfiguredAccounts(() -> config, () -> bindings);
        this.askable = accounts.askable();
    }

    public Optional<LostWebhooks> ofEndpoint(String name) {
        return config.endpoints().stream()
                .filter(endpoint -> endpoint.name().equals(name))
                .findFirst()
                .map(this::of);
    }

    /** Of every account that has an endpoint, by name. */
    public List<LostWebhooks> ofAccounts() {
        return config.endpoints().stream()
                .map(EndpointConfig::account)
                .distinct()
                .sorted()
                .map(this::ofAccount)
                .toList();
    }

    /** The result for the account's worst endpoint, by its queries about open orders. It must have an endpoint. */
    public LostWebhooks ofAccount(String account) {
        return endpointsOf(account)
                .map(this::of)
                .max(Comparator.comparing(LostWebhooks::openOrders))
                .orElseThrow();
    }

    private LostWebhooks of(EndpointConfig endpoint) {
        String account = endpoint.account();
        Optional<StatementConfig> statements =
                Optional.ofNullable(config.statements().get(account));
        return new LostWebhooks(
                account,
                ApiFeature.of(endpoint.provider()),
                hasClient(account, BoundProvider::eventList),
                openOrders(endpoint),
                statements.filter(this::isAutomatic).isPresent(),
                statements.map(this::statementRows).orElse(StatementRows.RECOVERED),
                EndpointFactory.routing(config, endpoint).forwardsOriginals());
    }

    private OpenOrders openOrders(EndpointConfig endpoint) {
        boolean isAskable = askable.endpoints().containsKey(endpoint.account());
        if (!isAskable && !LostWebhooks.findsByOrder(ApiFeature.of(endpoint.provider()))) {
            return OpenOrders.UNSUPPORTED;
        }
        if (endpoint.credentials().value("order-field").isPresent()) {
            return OpenOrders.ORDER_FIELD;
        }
        if (!isAskable) {
            return OpenOrders.NO_KEYS;
        }
        if (!askable.isOn()) {
            return OpenOrders.OFF;
        }
        if (unseen.contains(endpoint.account())) {
            return OpenOrders.UNSEEN;
        }
        return isAskedForACheckout(endpoint) ? OpenOrders.CHECKOUTS : OpenOrders.REPORTED;
    }

    /**
     * Whether a saga that awaits a payment asks this account about its order. A saga that more than three accounts feed
     * asks none of them, unless the shop names one.
     */
    private boolean isAskedForACheckout(EndpointConfig endpoint) {
        return config.sagas().definitions().values().stream()
                .filter(SagaConfig::awaitsPayment)
                .map(SagaConfig::name)
                .filter(saga -> config.endpointsOfSaga(saga).contains(endpoint))
                .anyMatch(
                        saga -> accounts.askableForSaga(saga).choose(List.of()).contains(endpoint.account()));
    }

    private boolean isAutomatic(StatementConfig statements) {
        return statements.folder().isPresent()
                || (statements.fetch().isOn() && hasClient(statements.account(), BoundProvider::statementSource));
    }

    private StatementRows statementRows(StatementConfig statements) {
        return switch (statements.recover()) {
            case NEVER -> StatementRows.NEVER_RECOVERED;
            case ASK ->
                hasClient(statements.account(), BoundProvider::stateQuery)
                        ? StatementRows.RECOVERED
                        : StatementRows.UNCONFIRMED;
            case STATEMENT -> StatementRows.RECOVERED;
        };
    }

    private boolean hasClient(String account, Function<BoundProvider, Optional<?>> client) {
        return endpointsOf(account)
                .flatMap(endpoint -> bindings.provider(endpoint.name()).stream())
                .anyMatch(provider -> client.apply(provider).isPresent());
    }

    private Stream<EndpointConfig> endpointsOf(String account) {
        return config.endpoints().stream().filter(endpoint -> endpoint.account().equals(account));
    }
}
