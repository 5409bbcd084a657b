package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.provider.Binding;
import tallygate.gateway.cli.serve.CandidateKeys;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.stepped.SigningApi.KeyMode;

/** The providers that sign their API's responses, in each mode of keys, before and after they replace their key. */
@Tag("slow")
@Tag("mysql")
class ProviderKeysFlowTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "alipay, PUBLIC_KEY",
        "alipay, CERTIFICATE",
        "wechatpay-v3, PUBLIC_KEY",
        "wechatpay-v3, CERTIFICATE",
        "wechatpay-v3, DOWNLOAD",
        "wechatpay-v3, FIRST_CERTIFICATE_AND_DOWNLOAD",
        "wechatpay-v3-sm, PUBLIC_KEY",
        "wechatpay-v3-sm, CERTIFICATE",
        "wechatpay-v3-sm, DOWNLOAD"
    })
    void billsQueriesAndCommandsWorkAcrossARotation(String provider, KeyMode mode) throws Exception {
        var api = new SigningApi(provider, mode);
        try (var server = new StubReceiver()) {
            server.respond("/", api::answer);
            Supplier<String> config = () -> config(provider, server, api);
            try (var gateway = new SteppedGateway(folder, config.get())) {
                assertRecovers(gateway, 5);

                api.rotate();
                gateway.reload(config.get());
                var fetched = gateway.command(
                        "reconcile", "fetch", "--account=shop", "--day=2026-03-01", "--out=" + folder.resolve("bill"));
                assertThat(fetched.exit()).as(fetched.err()).isZero();
                assertRecovers(gateway.skip(Duration.ofMinutes(61)), 4);

                server.respond("/v3/certificates", 503);
                assertRecovers(gateway.restart().reload(config.get()), 3);
                fetched = gateway.command(
                        "reconcile", "fetch", "--account=shop", "--day=2026-03-02", "--out=" + folder.resolve("bill"));
                assertThat(fetched.exit()).as(fetched.err()).isZero();
                assertThat(new CandidateKeys(gateway.configFile()).apply("shop"))
                        .isInstanceOfSatisfying(
                                Binding.Bound.class,
                                candidate -> assertThat(candidate.provider().keys())
                                        .hasSameSizeAs(gateway.node()
                                                .gateway()
                                                .bindings()
                                                .provider("shop")
                                                .orElseThrow()
                                                .keys()));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"wechatpay-v3", "wechatpay-v3-sm"})
    void aResponseThatNamesANewCertificateStartsItsDownload(String provider) throws Exception {
        var api = new SigningApi(provider, KeyMode.DOWNLOAD);
        try (var server = new StubReceiver()) {
            server.respond("/", api::answer);
            try (var gateway = new SteppedGateway(folder, config(provider, server, api))) {
                assertRecovers(gateway, 5);
                api.rotate();

                LocalDate day =
                        LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).minusDays(4);
                gateway.stores().fetches().enqueueNow(new FetchStore.Item("shop", day, ""));
                gateway.advance(Duration.ofMinutes(9));

                assertThat(gateway.receiver().orders("/orders")).containsEntry("A" + day, 1000L);
            }
        }
    }

    private static String config(String provider, StubReceiver server, SigningApi api) {
        return """
            endpoints: [{ name: shop, provider: %s, environment: live, opened: 2020-01-01, api-url: "%s", route: orders, %s }]
            routes: { orders: { handler: { kind: http, url: RECEIVER/orders } } }
            statements: { shop: { format: %s, fetch: "on", fetch-days: 1 } }
            """.formatted(provider, server.url(), api.settings(), api.format());
    }

    /** The sale is delivered only if both the bill's address and the query's result are verified. */
    private static void assertRecovers(SteppedGateway gateway, int daysAgo) {
        LocalDate day = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).minusDays(daysAgo);
        gateway.stores().fetches().enqueueNow(new FetchStore.Item("shop", day, ""));
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.receiver().orders("/orders"))
                .as("%s", gateway.stores().fetches().ofDay(day))
                .containsEntry("A" + day, 1000L);
    }
}
