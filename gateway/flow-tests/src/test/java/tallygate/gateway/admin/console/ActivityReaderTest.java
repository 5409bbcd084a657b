package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.console.view.Activity;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("mysql")
class ActivityReaderTest {
    private static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");

    private final AdminRig rig = new AdminRig();

    @AfterAll
    void close() {
        rig.close();
    }

    private void entry(String key, String time, long minor, boolean isTest) {
        rig.change("""
            INSERT INTO ledger_entry (occurred_at, effect_key, account, provider, kind, delta_minor, currency, order_id, payment_id,
                                      task_id, is_test, is_unverified, entered_at)
            VALUES (?, ?, 'shop', 'stripe', ?, ?, 'EUR', 'A', 'pi', 0, ?, FALSE, UTC_TIMESTAMP(3))
            """, time, key, minor < 0 ? "refunded" : "paid", minor, isTest ? 1 : 0);
    }

    @Test
    void sumsLiveMoneyByTheReadersDays() {
        String evening = "2026-11-25 17:00:00"; // the 26th in Shanghai
        entry("paid", evening, 4500, false);
        entry("refund", evening, -500, false);
        entry("test", evening, 700, true);

        List<Activity.Day> days = new ActivityReader(rig.stores().ledger())
                .read(NOW, ZoneId.of("Asia/Shanghai"))
                .days();

        assertThat(days)
                .hasSize(14)
                .filteredOn(day -> !day.totals().isEmpty())
                .singleElement()
                .satisfies(day -> {
                    assertThat(day.date()).hasToString("2026-11-26");
                    assertThat(day.net()).isEqualTo(Map.of("EUR", 4000L));
                });
    }
}
