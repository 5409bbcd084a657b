package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.database.Numbers;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.history.EndpointCounts;
import tallygate.gateway.history.Histogram;
import tallygate.gateway.history.RouteCounts;
import tallygate.gateway.history.Traffic;
import tallygate.gateway.identity.Role;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/** The pages on 90 days of history of many routes and endpoints. */
@Tag("slow")
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HistoryPagesTest {
    private static final int OTHERS = 20;

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final AdminRig rig = new AdminRig("", database);
    private final Browser viewer = rig.signIn("ada", Role.VIEWER);

    @BeforeAll
    void fill() {
        rig.task("evt-1");
        String hours = "DATE_FORMAT(UTC_TIMESTAMP(), '%Y-%m-%d %H:00:00') - INTERVAL seq HOUR, 5 FROM "
                + Numbers.of(0, 90 * 24) + " s";
        for (int i = 0; i <= OTHERS; i++) {
            rig.change(
                    "INSERT INTO route_hour (route, hour_start, delay_50ms) SELECT ?, " + hours,
                    i == 0 ? "orders" : "route-" + i);
            rig.change(
                    "INSERT INTO endpoint_hour (endpoint, hour_start, accepted) SELECT ?, " + hours,
                    i == 0 ? "shop-stripe" : "shop-" + i);
        }
    }

    @AfterAll
    void close() {
        rig.close();
    }

    /** With the index entries that MariaDB skips inside the engine. */
    private long rowsRead() throws SQLException {
        long sum = 0;
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var rows =
                        statement.executeQuery("SHOW GLOBAL STATUS WHERE Variable_name REGEXP '^Handler_(read|icp)'")) {
            while (rows.next()) {
                sum += rows.getLong("Value") * (rows.getString("Variable_name").equals("Handler_icp_match") ? -1 : 1);
            }
        }
        return sum;
    }

    /** The overview reads 24 hours of 21 routes and 21 endpoints. */
    @ParameterizedTest
    @CsvSource({
        "/lanes/orders, 24",
        "/lanes/orders?range=30d, 720",
        "/endpoints/shop-stripe?range=7d, 168",
        "/endpoints/shop-stripe?range=30d, 720",
        "/api/v1/lanes/orders/history?range=30d, 720",
        "/, 1008"
    })
    void aPageReadsOneRowForEachOfItsHours(String page, int rows) throws SQLException {
        long start = rowsRead();
        long before = rowsRead();
        long ofCounting = before - start;
        assertThat((page.startsWith("/api") ? rig.get(page) : viewer.get(page)).status())
                .isEqualTo(200);

        assertThat(rowsRead() - before - ofCounting).isBetween(rows - 50L, rows + 200L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/lanes/orders", "/endpoints/shop-stripe"})
    void theLastBarLeadsToTheDeliveriesOfItsHour(String page) {
        TaskId task = rig.task("evt" + page);
        rig.change("UPDATE async_task SET endpoint = 'shop-stripe' WHERE id = ?", task.value());
        Instant hour = TaskIds.instantOf(task).truncatedTo(ChronoUnit.HOURS);
        rig.stores()
                .history()
                .add(
                        task.value(),
                        1,
                        Duration.ZERO,
                        new Traffic(
                                Map.of("shop-stripe", new EndpointCounts(1, 0, 0)),
                                Map.of("orders", new RouteCounts(1, Histogram.EMPTY, Histogram.EMPTY))));

        rig.change(
                "INSERT INTO task_attempt (task_id, lease_epoch, outcome, ended_at) VALUES (?, 1, 'retry', ?)",
                task.value(),
                Params.text(hour));

        List<String> links = Pattern.compile("<a href=\"([^\"]+)\" tabindex=\"-1\"><rect")
                .matcher(AdminRig.body(viewer.get(page)))
                .results()
                .map(link -> link.group(1).replace("&amp;", "&"))
                .toList();
        String link = links.stream()
                .filter(href -> href.contains("from=" + hour) || href.contains("attempted=" + hour))
                .findFirst()
                .orElseThrow();

        assertThat(AdminRig.body(viewer.get(link))).contains("/tasks/" + task);
        assertThat(AdminRig.body(viewer.get(links.getFirst()))).doesNotContain("/tasks/" + task);
    }

    @Test
    void theOverviewLeavesLostWebhooksToReconciliation() {
        assertThat(AdminRig.body(viewer.get("/books"))).contains("A lost webhook of");
        assertThat(AdminRig.body(viewer.get("/")))
                .doesNotContain("lost webhook")
                .contains("No open discrepancies.");
    }
}
