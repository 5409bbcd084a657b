package tallygate.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Production trusts no network unless the file says so. */
class NetworkTrustTest {
    private static final String DATABASE = "database: { url: \"jdbc:mysql://%s\", username: u }\n";
    private static final String PRODUCTION = DATABASE.formatted("127.0.0.1/pay");

    /** Whatever calls the shop over HTTP, by the path of its secret. */
    private static final Map<String, String> CALLERS = Map.of(
            "routes.r.handler.secret", "routes: { r: { handler: { kind: http, %s } } }",
            "routes.r.probe.secret", "routes: { r: { handler: { kind: log }, probe: { %s } } }",
            "sagas.participants.p.secret", "sagas: { participants: { p: { %s } } }");

    /** Whatever connects to a database, by the path of its URL. */
    private static final Map<String, String> DATABASES = Map.of(
            "database.url",
            DATABASE,
            "routes.r.handler.database.url",
            PRODUCTION
                    + "routes: { r: { handler: { kind: local, class: A, database: { url: \"jdbc:mysql://%s\" } } } }",
            "routes.r.probe.database.url",
            PRODUCTION + "routes: { r: { handler: { kind: log }, probe: { sql: \"SELECT 1 FROM t WHERE k = ?\","
                    + " database: { url: \"jdbc:mariadb://%s\" } } } }");

    private static List<String> problems(String yaml) {
        return GatewayConfig.parse(yaml, Path.of("."), Map.of()) instanceof Loading.Broken broken
                ? broken.problems().stream()
                        .map(problem -> problem.path() + " " + problem.text())
                        .toList()
                : List.of();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "url: http://10.0.0.5/",
                "url: https://shop_web/",
                "url: http://127.0.0.1.shop.test/",
                "url: https://shop/, headers: { X-Tenant: a }"
            })
    void anUnsignedCallBeyondLoopbackIsRefusedWithTheLineToAdd(String keys) {
        CALLERS.forEach((path, yaml) -> {
            assertThat(problems(PRODUCTION + yaml.formatted(keys)))
                    .singleElement()
                    .asString()
                    .startsWith(path)
                    .contains("secret: none");
            assertThat(problems("mode: development\n" + PRODUCTION + yaml.formatted(keys)))
                    .isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "url: http://127.0.0.2:9000/",
                "url: http://LOCALHOST/",
                "url: \"http://[::1]:9000/\"",
                "url: http://shop/, secret: none",
                "url: http://shop/, secret: whsec_MDEyMzQ1Njc4OWFiY2RlZg==",
                "url: http://shop/, auth: { bearer: token }",
                "url: http://shop/, headers: { authorization: token }"
            })
    void aLocalOrAuthenticatedOrChosenCallIsAccepted(String keys) {
        CALLERS.forEach((path, yaml) ->
                assertThat(problems(PRODUCTION + yaml.formatted(keys))).as(path).isEmpty());
    }

    @Test
    void noneSignsNothingAndTheOriginalFormatNeedsNoChoice() {
        var loaded = (Loading.Loaded) GatewayConfig.parse(PRODUCTION + """
            routes:
              r: { handler: { kind: http, url: http://shop/, secret: none } }
              plugin: { handler: { kind: http, url: http://shop/, format: original } }
            """, Path.of("."), Map.of());

        assertThat(((HttpHandlerConfig) loaded.config().routes().get("r").handler()).secrets())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        203.0.113.5/pay                          | false
        172.32.0.1:3306/pay                      | false
        10.0.0.1,203.0.113.5:3307/pay            | false
        [2001:db8::1]:3306/pay                   | false
        203.0.113.5/pay?useSSL=true              | false
        203.0.113.5/pay?sslMode=VERIFY_IDENTITY  | true
        203.0.113.5/pay?a=b&sslMode=REQUIRED     | true
        203.0.113.5/pay?useSSL=false             | true
        172.31.0.1:3306,192.168.0.1/pay          | true
        100.64.0.1/pay                           | true
        [fd00::1]:3306/pay                       | true
        mariadb:3306/pay                         | true
        """)
    void aDatabaseOutsidePrivateNetworksNeedsAChoiceOfTls(String server, boolean isAccepted) {
        DATABASES.forEach((path, yaml) -> {
            assertThat(problems(yaml.formatted(server)))
                    .hasSize(isAccepted ? 0 : 1)
                    .allSatisfy(problem -> assertThat(problem).startsWith(path).contains("sslMode="));
            assertThat(problems("mode: development\n" + yaml.formatted(server))).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        url: smtp://203.0.113.5:25                 | false
        url: smtp://203.0.113.5:25, tls: verified  | true
        url: smtp://203.0.113.5:25, tls: optional  | true
        url: smtp://user:password@203.0.113.5      | true
        url: smtps://203.0.113.5                   | true
        url: smtp://192.168.0.1:25                 | true
        url: smtp://mail_relay:25                  | true
        """)
    void soDoesAMailServer(String keys, boolean isAccepted) {
        assertThat(problems(PRODUCTION
                        + "alerts: { channels: [{ name: m, kind: email, from: a@b.test, to: [c@d.test], %s }] }"
                                .formatted(keys)))
                .hasSize(isAccepted ? 0 : 1)
                .allSatisfy(problem -> assertThat(problem).contains("tls: verified"));
    }
}
