package tallygate.gateway.bootstrap.factory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;

class ClientOptionsLoaderTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{} | 0", "{ url: 'jdbc:nosuch://db/shop' } | 1"})
    void aProbeMayUseTheEmbeddedDatabaseOfItsHandler(String database, int problems) {
        String yaml = """
            routes:
              r:
                handler: { kind: local, class: shop.Payments, database: %s }
                probe: { balance-sql: "SELECT minor FROM orders WHERE order_no = ?" }
            """.formatted(database);
        var loaded = (Loading.Loaded) GatewayConfig.parse(yaml, Path.of("/"), Map.of());

        assertThat(ClientOptionsLoader.problems(loaded.config())).hasSize(problems);
    }
}
