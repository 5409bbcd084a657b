package tallygate.gateway.bootstrap.factory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;

class StatementMerchantsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        merchant-id: [A, B]               | merchant-id: C    | ''               | A B C
        merchant-id: A                    | app-id: X         | ''               | A
        merchant-id: none                 | app-id: X         | ''               | ''
        merchant-id: A, environment: test | app-id: X         | ''               | ''
        merchant-id: A                    | merchant-id: B    | , merchants: [D] | D
        merchant-id: A                    | merchant-id: B    | , merchants: []  | ''
        """)
    void anAccountAcceptsTheFilesOfItsEndpointsMerchants(
            String first, String second, String statement, String accepted) {
        GatewayConfig config = ((Loading.Loaded)
                        GatewayConfig.parse("""
                            endpoints:
                              - { name: first, provider: paypal-ipn, account: shop, route: log, %s }
                              - { name: second, provider: paypal-ipn, account: shop, route: log, %s }
                              - { name: other, provider: paypal-ipn, route: log, merchant-id: Z }
                            routes: { log: { handler: { kind: log } } }
                            statements: { shop: { format: paypal%s } }
                            """.formatted(first, second, statement), Path.of("."), Map.of()))
                .config();
        var accounts = new ConfiguredAccounts(
                () -> config, () -> EndpointBindings.of(config.endpoints(), Providers.builtIn()));

        assertThat(accounts.account("shop").orElseThrow().merchants().stream()
                        .sorted()
                        .collect(Collectors.joining(" ")))
                .isEqualTo(accepted);
    }
}
