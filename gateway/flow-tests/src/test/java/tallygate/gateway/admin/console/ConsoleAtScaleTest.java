package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.admin.ScaleTables;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Role;

/**
 * Every page, search and list on a big table: {@code -Dtallygate.console.rows=5000000}, on the server of {@code
 * -Dtallygate.test.jdbc-url} or the embedded one; {@code -Dtallygate.test.database=NAME} looks again at one that was filled
 * before. Logs the median response time of each.
 */
@EnabledIfSystemProperty(named = "tallygate.console.rows", matches = "\\d+")
@Tag("full")
class ConsoleAtScaleTest {
    private static final Logger log = LoggerFactory.getLogger(ConsoleAtScaleTest.class);
    private static final int LOOKS = 5;

    private static TestDatabases.TestDatabase database() {
        return TestDatabases.kept().or(TestDatabases::named).orElseGet(TestDatabases::embedded);
    }

    @Test
    void servesEveryPage() {
        long rows = Long.getLong("tallygate.console.rows", 0);
        try (AdminRig rig = new AdminRig("", database())) {
            ScaleTables tables = new ScaleTables(rig, rows);
            tables.fill();
            Browser boss = rig.signIn("boss-" + System.nanoTime(), Role.ADMIN);
            Map<String, Long> medians = look(rig, boss, tables);
            medians.forEach((page, millis) -> log.warn("rows={} millis={} page={}", rows, millis, page));
        }
    }

    private static Map<String, Long> look(AdminRig rig, Browser boss, ScaleTables tables) {
        Map<String, Long> medians = new LinkedHashMap<>();
        List<String> pages = tables.pages();
        // Warm up first.
        pages.forEach(page -> millis(rig, boss, page));
        for (String page : pages) {
            long[] millis = new long[LOOKS];
            for (int i = 0; i < LOOKS; i++) {
                millis[i] = millis(rig, boss, page);
            }
            Arrays.sort(millis);
            medians.put(page, millis[LOOKS / 2]);
        }
        return medians;
    }

    private static long millis(AdminRig rig, Browser boss, String page) {
        rig.advanceClock(Duration.ofSeconds(2));
        long from = System.nanoTime();
        HttpReply reply = page.startsWith("/api/") ? rig.get(page) : boss.get(page);
        long millis = (System.nanoTime() - from) / 1_000_000;
        assertThat(reply.status()).as(page).isLessThan(400);
        return millis;
    }
}
