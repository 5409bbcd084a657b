package tallygate.gateway.http.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.config.ConnectionLimits;
import tallygate.config.ProxyProtocol;
import tallygate.config.value.Cidr;
import tallygate.gateway.http.NoBufferLeaks;
import tallygate.gateway.http.RawClient;
import tallygate.gateway.http.TestListener;

/** Trusted and untrusted peers, with and without the PROXY protocol. */
@ExtendWith(NoBufferLeaks.class)
class ProxyProtocolTest {
    private static final String GET = "GET /a HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final String V1 = "PROXY TCP4 203.0.113.7 10.0.0.1 40000 443\r\n";
    private static final String V2 =
            binary("0d0a0d0a000d0a515549540a" + "2111000c" + "cb007108" + "0a000001" + "9c4001bb");
    private static final String LOCAL = binary("0d0a0d0a000d0a515549540a" + "20000000");

    private static TestListener fixture(ProxyProtocol protocol, String trusted) {
        return TestListener.answering(s -> s.proxies = new Proxies(protocol, List.of(Cidr.parse(trusted))));
    }

    private static TestListener trusting(ProxyProtocol protocol) {
        return fixture(protocol, "127.0.0.1");
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @EnumSource(names = {"OPTIONAL", "REQUIRED"})
    void aTrustedProxyNamesTheClientOfAllRequestsOfItsConnection(ProxyProtocol protocol) {
        try (TestListener fixture = trusting(protocol)) {
            try (RawClient client = fixture.connect()) {
                client.send(V1 + GET + GET);
                assertThat(client.response().status()).isEqualTo(200);
                assertThat(client.response().status()).isEqualTo(200);
            }
            try (RawClient client = fixture.connect()) {
                assertThat(client.send(V2 + GET).response().status()).isEqualTo(200);
            }
            assertThat(fixture.requests)
                    .extracting("remoteAddress")
                    .containsExactly("203.0.113.7", "203.0.113.7", "203.0.113.8");
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("O-123")
    void reassemblesFragmentedHeader() {
        try (TestListener fixture = trusting(ProxyProtocol.REQUIRED);
                RawClient client = fixture.connect()) {
            for (char c : V2.toCharArray()) {
                fixture.send(client, String.valueOf(c));
            }
            assertThat(client.send(GET).response().status()).isEqualTo(200);
            assertThat(fixture.requests.getFirst().remoteAddress()).isEqualTo("203.0.113.8");
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("O-123")
    void aHealthCheckOfTheProxyItselfIsServedWithTheSocketsAddress() {
        try (TestListener fixture = trusting(ProxyProtocol.REQUIRED);
                RawClient client = fixture.connect()) {
            assertThat(client.send(LOCAL + GET).response().status()).isEqualTo(200);
            assertThat(fixture.requests.getFirst().remoteAddress()).isEqualTo("127.0.0.1");
        }
    }

    @Test
    @Execution(CONCURRENT)
    void aHealthCheckWithoutHeaderIsServedWhereTheHeaderIsOptional() {
        try (TestListener fixture = trusting(ProxyProtocol.OPTIONAL);
                RawClient client = fixture.connect()) {
            assertThat(client.send(GET).response().status()).isEqualTo(200);
            assertThat(fixture.requests.getFirst().remoteAddress()).isEqualTo("127.0.0.1");
        }
    }

    @Test
    @Execution(CONCURRENT)
    void aConnectionWithoutHeaderIsClosedWhereTheHeaderIsRequired() {
        try (TestListener fixture = trusting(ProxyProtocol.REQUIRED);
                RawClient client = fixture.connect()) {
            client.trySend(GET);
            assertThat(client.isClosedByListener()).isTrue();
            assertThat(fixture.count("connections.refused", "reason", "proxy-header"))
                    .isEqualTo(1);
            assertThat(fixture.requests).isEmpty();
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("T-09")
    void rejectsHeaderFromUntrustedPeer() {
        try (TestListener fixture = fixture(ProxyProtocol.OPTIONAL, "10.0.0.0/8");
                RawClient client = fixture.connect();
                RawClient honest = fixture.connect()) {
            assertThat(client.send(V1 + GET).response().status()).isEqualTo(400);
            assertThat(honest.send(GET).response().status()).isEqualTo(200);
            assertThat(fixture.requests).extracting("remoteAddress").containsExactly("127.0.0.1");
        }
    }

    @Test
    @Execution(CONCURRENT)
    void closesUntrustedPeerIfHeaderIsRequired() {
        try (TestListener fixture = fixture(ProxyProtocol.REQUIRED, "10.0.0.0/8");
                RawClient client = RawClient.to(fixture.listener.boundAddress())) {
            client.trySend(V1 + GET);
            assertThat(client.isClosedByListener()).isTrue();
            assertThat(fixture.requests).isEmpty();
        }
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @Tag("T-09")
    @ValueSource(
            strings = {
                "PROXY TCP4 203.0.113.7 10.0.0.1 40000\r\n",
                "PROXY TCP4 203.0.113.7 10.0.0.1 40000 443 x\r\n",
                "PROXY TCP4 203.0.113.7 10.0.0.1 70000 443\r\n",
                "PROXY TCP4 203.0.113.7 10.0.0.1 -1 443\r\n",
                "PROXY TCP4 203.0.113 10.0.0.1 40000 443\r\n",
                "PROXY TCP4 2001:db8::1 2001:db8::2 40000 443\r\n",
                "PROXY TCP6 203.0.113.7 10.0.0.1 40000 443\r\n",
                "PROXY TCP4 localhost 10.0.0.1 40000 443\r\n",
                "PROXY TCP4  10.0.0.1 40000 443\r\n",
                "PROXY UDP4 203.0.113.7 10.0.0.1 40000 443\r\n",
                "PROXY TCP4 203.0.113.7 10.0.0.1 40000 443\n",
                "PROXY \r\n"
            })
    void refusesAMalformedHeader(String header) {
        try (TestListener fixture = trusting(ProxyProtocol.OPTIONAL);
                RawClient client = fixture.connect()) {
            client.trySend(header + GET);
            assertThat(client.isClosedByListener()).isTrue();
            assertThat(fixture.requests).isEmpty();
            await().until(() -> fixture.count("connections.refused", "reason", "proxy-header") == 1);
        }
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @ValueSource(
            strings = {
                "ff000000",
                "11110000",
                "31110000",
                "22110000",
                "2111000b0a000001",
                "2112000c0a0000010a00000200010002",
                "211100100a0000010a0000020001000203000200"
            })
    void refusesAMalformedBinaryHeader(String afterSignature) {
        refusesAMalformedHeader(binary("0d0a0d0a000d0a515549540a" + afterSignature));
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @CsvSource({"01, https", "00, http", "06, http"})
    void readsAnIpv6ClientAndWhetherItUsedTls(String clientBits, String scheme) {
        String address = "20010db8" + "00".repeat(11) + "07";
        String header = "0d0a0d0a000d0a515549540a" + "2121002c" + address + address + "9c4001bb" + "200005" + clientBits
                + "00000000";
        try (TestListener fixture = trusting(ProxyProtocol.REQUIRED);
                RawClient client = fixture.connect()) {
            assertThat(client.send(binary(header) + GET).response().status()).isEqualTo(200);
            assertThat(fixture.requests.getFirst().scheme()).isEqualTo(scheme);
            assertThat(fixture.requests.getFirst().remoteAddress())
                    .startsWith("2001:db8:")
                    .endsWith(":7");
        }
    }

    @Test
    @Execution(CONCURRENT)
    void timesOutIncompleteHeader() {
        try (TestListener fixture = trusting(ProxyProtocol.REQUIRED);
                RawClient client = fixture.connect()) {
            fixture.advance(Duration.ofSeconds(4));
            client.send("PROXY TCP4");
            fixture.advance(Duration.ofSeconds(1));
            assertThat(client.isClosedByListener()).isTrue();
        }
    }

    @Test
    @Execution(CONCURRENT)
    void connectionsAreCountedUnderTheAddressTheProxyNamed() {
        try (TestListener fixture = TestListener.answering(s -> {
            s.proxies = new Proxies(ProxyProtocol.REQUIRED, List.of(Cidr.parse("127.0.0.1")));
            s.connections = new ConnectionLimits(9, 1, 9, 9, Duration.ofHours(1));
        })) {
            try (RawClient first = fixture.connect();
                    RawClient other = fixture.connect();
                    RawClient second = fixture.connect()) {
                assertThat(first.send(V1 + GET).response().status()).isEqualTo(200);
                assertThat(other.send(V2 + GET).response().status()).isEqualTo(200);
                assertThat(second.send(V1 + GET).response().status()).isEqualTo(503);
                assertThat(second.isClosedByListener()).isTrue();
            }
            await().until(() -> fixture.listener.openConnections() == 0);
            try (RawClient again = fixture.connect()) {
                assertThat(again.send(V1 + GET).response().status()).isEqualTo(200);
            }
        }
    }

    @Test
    @Execution(CONCURRENT)
    void appliesForwardingHeadersAfterProxyHeader() {
        try (TestListener fixture = TestListener.answering(s -> s.proxies = new Proxies(
                        ProxyProtocol.REQUIRED, List.of(Cidr.parse("127.0.0.1"), Cidr.parse("203.0.113.7"))));
                RawClient client = fixture.connect()) {
            client.send(V1 + "GET / HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 198.51.100.9\r\n\r\n");
            assertThat(client.response().status()).isEqualTo(200);
            assertThat(fixture.requests.getFirst().remoteAddress()).isEqualTo("198.51.100.9");
        }
    }

    private static String binary(String hex) {
        return new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1);
    }
}
