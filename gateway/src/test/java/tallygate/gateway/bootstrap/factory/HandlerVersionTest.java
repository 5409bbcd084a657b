package tallygate.gateway.bootstrap.factory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;

/** The expected versions are those that the build of 0.12.0 computes. A different one would end a stored pause. */
class HandlerVersionTest {
    /** A file's path is part of the version, so this cannot be a temporary one. */
    private static final String PEM = "target/handler-version.pem";

    private static final String CONFIG = """
        routes: { r: { handler: { KEYS } } }
        sagas:
          participants: { stock: { url: "http://stock" } }
          definitions: { checkout: { steps: [{ name: reserve, participant: stock, action: /reserve, pivot: true }] } }
        """;

    @BeforeAll
    static void writePemFile() throws IOException {
        Files.writeString(Path.of(PEM), "-----BEGIN CERTIFICATE-----\n-----BEGIN PRIVATE KEY-----\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        fe2bdc4537a6 | kind: log
        01b561e057ec | kind: saga, saga: checkout
        9f8c63d39306 | kind: http, url: "http://shop/pay"
        9f8c63d39306 | kind: http, url: "http://shop/pay", success-when: { html-page: accept }
        58ae592503d5 | kind: http, url: "http://shop/pay", secret: [SECRET, SECRET], timeout: 9s, connect-timeout: 1s
        07c73883b990 | kind: http, url: "http://shop/pay", already-done: [409], permanent: [410-412], retry: [400, 404]
        83cfc832c703 | kind: http, url: "http://shop/pay", success-when: { status: [200, 204], body: OK }
        5d3e5d3407d4 | kind: http, url: "http://shop/pay", success-when: { html-page: retry }, body: "{id: bizId}"
        3b4e9763783f | kind: http, url: "http://shop/pay", headers: { b: "1", Z: "2" }, auth: { bearer: t }
        297f049af0d9 | kind: http, url: "https://shop/pay", proxy: "http://proxy:3128", tls: { ca: PEM }
        66369f367a25 | kind: http, url: "https://shop/pay", tls: { certificate: PEM, key: PEM }
        b8f9adf67837 | kind: http, url: "http://shop/pay", format: original
        82d875b0c985 | kind: http, url: "http://shop/pay", format: original, timeout: 30s, resign: off
        04497f2ab6b0 | kind: http, url: "http://shop/pay", format: original, signing-key: PEM, signing-key-id: K
        4563b08c400c | kind: amqp, url: "amqp://broker", queue: q
        bc6553201329 | kind: amqp, url: "amqp://broker", queue: q, management-url: "http://broker", queue-type: quorum
        3259f6db23fa | kind: amqp, url: "amqp://broker", queue: q, exchange: e, declare: nobody, done-when: published
        bf799fc27088 | kind: kafka, servers: "broker:9092", topic: t
        190656d4a453 | kind: kafka, servers: "broker:9092", topic: t, client-properties: c.properties, result-wait: 1s
        d48693f6c708 | kind: redis, url: "redis://broker", queue: q, result-within: 2m
        2baf1f425ae8 | kind: local, class: shop.Payments
        c64a8bf7a8e3 | kind: local, class: shop.Payments, name: n, settings: { b: "1", a: "2" }, database: {}
        29fe56f136df | kind: local, class: shop.Payments, database: { url: "jdbc:mysql://db/s", username: u, password: p }
        """)
    void anUnchangedHandlerKeepsItsStoredVersion(String version, String keys) {
        String yaml = CONFIG.replace("KEYS", keys)
                .replace("SECRET", "whsec_MDEyMzQ1Njc4OWFiY2RlZg==")
                .replace("PEM", PEM);
        GatewayConfig config = ((Loading.Loaded) GatewayConfig.parse(yaml, Path.of(""), Map.of())).config();

        assertThat(HandlerVersion.of(
                        Objects.requireNonNull(config.routes().get("r")).handler()))
                .isEqualTo(version);
    }
}
