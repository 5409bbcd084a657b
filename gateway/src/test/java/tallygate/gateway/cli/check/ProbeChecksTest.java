package tallygate.gateway.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.database.TestDatabases;

/** What {@code check-config --connect} says of a probe on the shop's database. */
class ProbeChecksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        database: SHOP, sql: 'SELECT ? = 1'                                 | 0  | says no to an order that does not exist
        database: SHOP, sql: 'SELECT ? > 0'                                 | 78 | says yes to order 2147483647
        database: SHOP, sql: 'SELECT 1 FROM no_orders WHERE id = ?'         | 78 | no_orders
        database: { url: 'jdbc:mysql://127.0.0.1:1/shop' }, sql: 'SELECT ?' | 69 | did not respond
        database: { url: 'jdbc:oracle:thin:@db' }, sql: 'SELECT ?'          | 78 | put the driver's jar into lib/ext
        database: { username: reader }, sql: 'SELECT ?'                     | 78 | probe.database.url
        database: SHOP, sql: 'SELECT 1'                                     | 78 | has no ? for the order number
        database: SHOP                                                      | 78 | probe.sql
        sql: 'SELECT ?'                                                     | 78 | probe.database
        database: SHOP, sql: 'SELECT ?', when-missing: reopen               | 78 | might book twice
        database: SHOP, sql: 'SELECT ?', url: 'http://shop/probe'           | 78 | cannot be combined
        database: SHOP, balance-sql: 'SELECT ? = 1'                         | 0  | finds no money on an order that does not exist
        database: SHOP, balance-sql: 'SELECT ? > 0'                         | 78 | gives a balance of 1 for order 2147483647
        database: SHOP, balance-sql: 'SELECT 1 FROM no_orders WHERE id = ?' | 78 | no_orders
        database: SHOP, balance-sql: 'SELECT :payment'                      | 78 | a balance belongs to an order
        database: SHOP, balance-sql: 'SELECT ?', sql: 'SELECT ?'            | 78 | cannot be combined with balance-sql
        balance-sql: 'SELECT ?'                                             | 78 | required with balance-sql
        """)
    void namesWhatIsWrong(String probe, int exit, String expected, @TempDir Path folder) throws IOException {
        var shop = TestDatabases.embedded().settings();
        String database =
                "{ url: '%s', username: '%s', password: '%s' }".formatted(shop.url(), shop.username(), shop.password());
        Path file = Files.writeString(folder.resolve("tallygate.yaml"), """
            endpoints: [{ name: shop, provider: stripe, secrets: [whsec_0123456789abcdef], route: shop }]
            routes: { shop: { handler: { kind: log }, probe: { %s } } }
            """.formatted(probe.replace("SHOP", database)));

        TestCommands.Result result = TestCommands.run("check-config", "--connect", file.toString());

        assertThat(result.out()).contains(expected).doesNotContain("serve would not start");
        assertThat(result.exit()).isEqualTo(exit);
    }

    @Test
    @Tag("full")
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void givesUpOnADatabaseThatAcceptsTheConnectionAndStaysSilent(@TempDir Path folder) throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String probe = "database: { url: 'jdbc:mysql://127.0.0.1:%s/shop' }, sql: 'SELECT ?', timeout: 100ms"
                    .formatted(silent.getLocalPort());

            namesWhatIsWrong(probe, 69, "did not respond", folder);
        }
    }
}
