package tallygate.callback.provider.query;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.Problem;

/** The registry of provider API clients. To add one, add its definition to the list. */
public final class ApiQueries {
    private static final Map<String, QueryDefinition> BY_PROVIDER = Stream.of(
                    MollieQuery.DEFINITION,
                    MollieQuery.DEFINITION_SIGNED,
                    TossQuery.DEFINITION,
                    RevolutQuery.DEFINITION,
                    MercadoPagoQuery.DEFINITION,
                    AuthorizeNetQuery.DEFINITION,
                    PayuIndiaQuery.DEFINITION,
                    LinePayQuery.DEFINITION,
                    GmoQuery.DEFINITION,
                    PayPalIpnQuery.DEFINITION,
                    StripeQuery.DEFINITION,
                    PayPalQuery.DEFINITION,
                    SquareQuery.DEFINITION,
                    WechatApiKeys.DEFINITION,
                    WechatApiKeys.DEFINITION_SM,
                    AlipayApiKeys.DEFINITION,
                    GoCardlessQuery.DEFINITION,
                    GooglePlayQuery.DEFINITION,
                    AppStoreHistory.DEFINITION,
                    AdyenReports.DEFINITION)
            .collect(Collectors.toUnmodifiableMap(QueryDefinition::provider, d -> d));

    private ApiQueries() {}

    /** The optional endpoint settings for a provider's API. */
    public static List<CredentialKey> keys(String provider) {
        QueryDefinition definition = BY_PROVIDER.get(provider);
        return definition == null ? List.of() : definition.keys();
    }

    /** Creates the API clients that the credentials allow, and adds errors to the problems. */
    public static Queries bind(
            String provider, Credentials credentials, EndpointOptions options, List<Problem> problems) {
        QueryDefinition definition = BY_PROVIDER.get(provider);
        if (definition == null) {
            return Queries.NONE;
        }
        ApiKeys keys = new ApiKeys(credentials, options);
        Queries queries = definition.binder().bind(keys);
        problems.addAll(keys.problems());
        return queries;
    }

    /** Whether an endpoint with these settings fetches the full form of thin events. */
    public static boolean fetchesFullEvents(String provider, Predicate<String> hasSetting) {
        return provider.equals(StripeQuery.DEFINITION.provider()) && hasSetting.test("api-key");
    }

    /**
     * Whether some notifications of this signing provider are completed or confirmed by a query before they are
     * delivered.
     */
    public static boolean completesSignedEvents(String provider) {
        return Stream.of(
                        RevolutQuery.DEFINITION,
                        MercadoPagoQuery.DEFINITION,
                        AuthorizeNetQuery.DEFINITION,
                        PayuIndiaQuery.DEFINITION)
                .anyMatch(definition -> definition.provider().equals(provider));
    }
}
