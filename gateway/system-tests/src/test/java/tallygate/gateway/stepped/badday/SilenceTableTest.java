package tallygate.gateway.stepped.badday;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.stepped.badday.Channel.names;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.stepped.SteppedGateway.Response;
import tallygate.gateway.stepped.badday.Silence.Shop;

/**
 * Faults in front of two nodes and beside them, which no failed delivery reveals. Each sends one message that names the
 * cause, and stays open until it is repaired, also across restarts. Without a fault, nothing is sent.
 */
@Tag("full")
class SilenceTableTest {
    @TempDir
    Path folder;

    /** {@code -Dsilence.faults='REDIRECT|WRONG_.*'} plays only those. */
    static List<SilentFault> faults() {
        return Stream.of(SilentFault.values())
                .filter(fault -> fault.name().matches(System.getProperty("silence.faults", ".*")))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("faults")
    void inABusyShop(SilentFault fault) throws Exception {
        Silence.play(folder, fault, Shop.BUSY);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void atNightInAQuietShop(SilentFault fault) throws Exception {
        Silence.play(folder, fault, Shop.QUIET);
    }

    @Test
    void theHeartbeatStopsWhileAnAlertReachesNobody() throws Exception {
        try (var site = new Installation(folder, TestDatabases.embedded(), SilentFault.ANOTHER_SITE)) {
            site.open();
            site.onCall.setDead(true);
            assertThat(heartbeatsIn(site, 2))
                    .as("while there is nothing to say")
                    .isPositive();

            site.setProxyFaulty(true);
            heartbeatsIn(site, 6);
            assertThat(heartbeatsIn(site, 2))
                    .as("while the alert reaches nobody")
                    .isZero();
            site.restartNode(site.config);
            site.restartNode(site.config);
            assertThat(heartbeatsIn(site, 3)).as("after a restart").isZero();

            site.onCall.setDead(false);
            heartbeatsIn(site, 6);
            assertThat(names(site.onCall.raised())).singleElement().asString().startsWith("endpoint-unreachable");
            assertThat(heartbeatsIn(site, 2)).as("once the alert has arrived").isPositive();
        }
    }

    private static int heartbeatsIn(Installation site, int minutes) throws Exception {
        int before = site.heartbeats();
        for (int i = 0; i < minutes; i++) {
            site.step(ofMinutes(1));
        }
        return site.heartbeats() - before;
    }

    /**
     * Each day has two steps, to noon and to four at night, when only the busy shop sells. In each, every job may raise
     * an alert. After a restart or reload, minutes pass one by one, since an alert needs failures in a row.
     */
    @ParameterizedTest
    @EnumSource
    void aHealthySimulatedMonthWithBothKeysSendsNoMessage(Shop shop) throws Exception {
        try (var site = new Installation(folder, TestDatabases.embedded(), SilentFault.ANOTHER_SITE)) {
            site.open();
            for (int day = 1; day <= 31; day++) {
                sell(site, 5);
                pass(site, ofHours(16));
                if (shop == Shop.BUSY) {
                    sell(site, 4);
                }
                reconcileYesterday(site);
                if (day % 7 == 2) {
                    deploy(site);
                } else if (day == 10) {
                    rollOut(site);
                } else if (day == 20) {
                    site.gateway.reload(site.config.replace("remind: 4h", "remind: 6h"));
                    assertThat(heartbeatsIn(site, 5)).as("after the reload").isBetween(4, 10);
                }
                pass(site, ofHours(8));
                assertThat(site.onCall.messages())
                        .as("messages until day %d", day)
                        .isEmpty();
            }
            var softly = new SoftAssertions();
            site.checkAllIsWell(softly, "after a month");
            softly.assertAll();
        }
    }

    /** Without its statements, an Alipay account that has no API keys is reported after three days. */
    private static void reconcileYesterday(Installation site) {
        LocalDate day = LocalDate.ofInstant(site.trueTime(), ZoneOffset.UTC).minusDays(1);
        String path = "/api/v1/statements/alipay/" + day;
        Response imported = site.gateway.upload(path, site.providers.alipayStatement(day));
        assertThat(imported.status()).as(imported.body()).isBetween(200, 201);
        Response run = site.gateway.post(path + "/run", "{}");
        assertThat(run.status()).as(run.body()).isEqualTo(200);
    }

    /** The proxy and then the shop are away for half a minute each, while customers pay. */
    private static void deploy(Installation site) throws Exception {
        site.step(ofSeconds(50));
        site.setProxyFaulty(true);
        site.step(ofSeconds(15));
        site.step(ofSeconds(15));
        site.setProxyFaulty(false);
        site.setShopDown(true);
        sell(site, 2);
        site.step(ofSeconds(15));
        site.step(ofSeconds(15));
        site.setShopDown(false);
        for (int i = 0; i < 12; i++) {
            site.step(ofSeconds(20));
        }
    }

    /** The nodes' configurations differ for five minutes. */
    private static void rollOut(Installation site) throws Exception {
        for (int node = 0; node < 2; node++) {
            site.restartNode(site.config.replace("remind: 4h", "remind: 5h"));
            int before = site.heartbeats();
            // Shorter than a node's lease: only nodes that keep it compare their configurations.
            for (int i = 0; i < 15; i++) {
                site.step(ofSeconds(20));
            }
            assertThat(site.heartbeats() - before)
                    .as("during the rolling restart")
                    .isBetween(4, 10);
        }
    }

    private static void sell(Installation site, int payments) throws Exception {
        for (int i = 0; i < payments; i++) {
            site.providers.sellOne(site.trueTime());
        }
        site.sendWebhooks();
    }

    private static void pass(Installation site, Duration time) throws Exception {
        int before = site.heartbeats();
        site.step(time);
        assertThat(site.heartbeats()).as("heartbeats until %s", site.trueTime()).isGreaterThan(before);
    }
}
