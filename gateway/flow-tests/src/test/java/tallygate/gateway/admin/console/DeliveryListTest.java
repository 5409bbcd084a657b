package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.admin.AdminRig.body;
import static tallygate.gateway.admin.Browser.location;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.identity.Role;

/** Causes, bulk retries and replays follow the filters of the list of deliveries. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("mysql")
class DeliveryListTest {
    private final AdminRig rig = new AdminRig();
    private final Browser lin = rig.signIn("lin", Role.OPERATOR);

    @BeforeAll
    void fail() {
        rig.failed("eu-1", "422: order 100001 is unknown");
        rig.failed("eu-2", "422: order 100002 is unknown");
        rig.failed("us-1", "422: order 100003 is unknown");
        rig.failed("us-2", "500: closed");
        rig.change("UPDATE async_task SET endpoint = LEFT(event_id, 2), provider = LEFT(event_id, 2)");
    }

    @BeforeEach
    void refillRateLimit() {
        rig.advanceClock(Duration.ofSeconds(10));
    }

    @AfterAll
    void close() {
        rig.close();
    }

    private static List<String> found(String page, String regex) {
        return Pattern.compile(regex)
                .matcher(page)
                .results()
                .map(match -> match.group(1).replace("&amp;", "&"))
                .toList();
    }

    private List<String> planned(String job) {
        return rig.column(
                "SELECT t.event_id FROM bulk_item i JOIN async_task t ON t.id = i.task_id WHERE i.job_id = ? ORDER BY"
                        + " t.id",
                job.replace("/jobs/", ""));
    }

    @Test
    void aReplayFirstAsksForItsTimeRange() {
        assertThat(body(lin.get("/tasks?replay=true")))
                .contains("Choose the time range")
                .doesNotContain("action=\"/replay\"");
    }

    @Test
    void aCauseLinksToItsTasks() {
        List<String> causes = found(body(lin.get("/tasks?status=failed")), "href=\"([^\"]*error=[^\"]*)\"><bdi>");
        assertThat(causes).hasSize(2);
        assertThat(found(body(lin.get(causes.getFirst())), "<bdi>order-([a-z]{2}-\\d)"))
                .containsExactlyInAnyOrder("eu-1", "eu-2", "us-1");
    }

    @Test
    void retryingACauseKeepsTheFilters() {
        for (Map<String, String> filter : List.of(Map.of("endpoint", "eu"), Map.of("orderPrefix", "order-eu"))) {
            var field = filter.entrySet().iterator().next();
            String page = body(lin.get("/tasks?status=failed&" + field));
            List<String> actions = found(page, "action=\"(/failed/\\w+/plan)\"");
            assertThat(actions).hasSize(1);
            assertThat(page)
                    .contains("type=\"hidden\" name=\"%s\" value=\"%s\"".formatted(field.getKey(), field.getValue()));
            assertThat(planned(location(lin.post(actions.getFirst(), filter)))).containsExactly("eu-1", "eu-2");
        }
    }

    @Test
    void aReplayKeepsTheFiltersAndNeedsATimeRange() {
        assertThat(body(lin.get("/tasks?provider=us&range=24h&replay=true")))
                .contains("Deliveries to send: 2 (0 delivered, 2 failed)");
        assertThat(planned(location(lin.post("/replay", Map.of("provider", "us", "range", "24h")))))
                .containsExactly("us-1", "us-2");
        assertThat(lin.post("/replay", Map.of("provider", "us")).status()).isEqualTo(400);
    }
}
