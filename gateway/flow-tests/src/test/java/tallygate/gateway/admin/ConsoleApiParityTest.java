package tallygate.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.admin.web.AdminRoute;

/** Every console page and action has an API counterpart, at the same path under /api/v1 or at one listed here. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleApiParityTest {
    /** Pages about the browser's own session, composed of other pages, or taken from the manual. */
    private static final Set<String> OF_THE_BROWSER = Set.of(
            "GET /",
            "GET /overview/live",
            "GET /manual",
            "GET /manual/{}",
            "GET /manual/{}/{}",
            "GET /manual/{}/{}/{}",
            "GET /alerts/runbooks/{}",
            "GET /alerts/runbooks/discrepancies/{}",
            "GET /login",
            "POST /login",
            "POST /logout",
            "GET /password",
            "POST /password",
            "GET /confirm",
            "GET /confirm/form",
            "POST /confirm",
            "GET /account",
            "POST /account",
            "POST /account/sessions/{}/end",
            "GET /livez",
            "GET /readyz",
            "GET /metrics");

    /** Pages whose API counterpart has another path. */
    private static final Map<String, List<String>> OTHER_WORDS = Map.ofEntries(
            Map.entry("POST /payments", List.of("POST /api/v1/payments/search")),
            Map.entry("GET /payments/totals", List.of("GET /api/v1/ledger/totals")),
            Map.entry("GET /payments/entries", List.of("GET /api/v1/ledger/entries")),
            Map.entry("GET /payments.csv", List.of("GET /api/v1/ledger/export")),
            Map.entry("GET /tasks/{}/order", List.of("GET /api/v1/order", "GET /api/v1/tasks/{}")),
            Map.entry("POST /order/query", List.of("POST /api/v1/orders/query")),
            Map.entry("GET /tasks.csv", List.of("GET /api/v1/search")),
            Map.entry("GET /tasks", List.of("GET /api/v1/search", "GET /api/v1/tasks")),
            Map.entry("GET /tasks/{}", List.of("GET /api/v1/tasks/{}", "GET /api/v1/tasks/{}/timeline")),
            Map.entry(
                    "POST /tasks/{}/change",
                    List.of(
                            "POST /api/v1/tasks/{}/retry",
                            "POST /api/v1/tasks/{}/settle",
                            "POST /api/v1/tasks/{}/release",
                            "POST /api/v1/tasks/{}/shop-has-it",
                            "POST /api/v1/tasks/{}/force")),
            Map.entry("POST /privacy/revoke", List.of("POST /api/v1/endpoints/{}/keys/{}/revoke")),
            Map.entry("GET /tasks/{}/edit", List.of("GET /api/v1/tasks/{}/payload")),
            Map.entry("POST /tasks/{}/edit", List.of("POST /api/v1/tasks/{}/content")),
            Map.entry("GET /approvals/{}/content", List.of("GET /api/v1/approvals/{}")),
            Map.entry("GET /ledger/adjust", List.of("POST /api/v1/ledger/adjust")),
            Map.entry("POST /ledger/adjust/preview", List.of("POST /api/v1/ledger/adjust")),
            Map.entry("GET /nodes", List.of("GET /api/v1/lanes")),
            Map.entry("GET /api", List.of("GET /api/v1/openapi.json")),
            Map.entry("POST /failed/{}/plan", List.of("POST /api/v1/jobs")),
            Map.entry("GET /discrepancies.csv", List.of("GET /api/v1/discrepancies")),
            Map.entry("GET /books/{}/rows", List.of("GET /api/v1/books/{}/export")),
            Map.entry("GET /books/{}/entries", List.of("GET /api/v1/books/{}/export")),
            Map.entry("GET /books/{}/payouts/{}", List.of("GET /api/v1/books/{}")),
            Map.entry("GET /books", List.of("GET /api/v1/discrepancies")),
            Map.entry("POST /discrepancies/{}/take", List.of("POST /api/v1/discrepancies/{}/assign")),
            Map.entry("GET /statements", List.of("GET /api/v1/certificates")),
            Map.entry("GET /statements/jobs/{}", List.of("GET /api/v1/statement-jobs/{}")),
            Map.entry("POST /statements/jobs/{}/import", List.of("POST /api/v1/statements/{}/{}")),
            Map.entry("POST /statements/run", List.of("POST /api/v1/statements/{}/{}/run")),
            Map.entry("POST /statements/remove", List.of("POST /api/v1/statement-files/{}/{}/remove")),
            Map.entry("GET /statements/upload", List.of("GET /api/v1/statements")),
            Map.entry("POST /statements/upload", List.of("POST /api/v1/statements/{}/{}")),
            Map.entry("GET /statements/certificates/{}/{}", List.of("GET /api/v1/certificates")),
            Map.entry("POST /dead-letters/{}/retry", List.of("POST /api/v1/saga-requests/{}/retry")),
            Map.entry("POST /dead-letters/{}/skip", List.of("POST /api/v1/saga-requests/{}/skip")),
            Map.entry("POST /dead-letters/retry", List.of("POST /api/v1/sagas/{}/retry")),
            Map.entry("GET /dead-letters", List.of("GET /api/v1/saga-dead-letters")));

    private final AdminRig rig = new AdminRig();

    @AfterAll
    void close() {
        rig.close();
    }

    private static String plain(AdminRoute route) {
        return route.method() + " " + route.pattern().replaceAll("\\{[^}]*}", "{}");
    }

    private static List<String> siblings(String page) {
        int space = page.indexOf(' ');
        return OTHER_WORDS.getOrDefault(
                page, List.of(page.substring(0, space + 1) + "/api/v1" + page.substring(space + 1)));
    }

    @Test
    void everyConsoleRouteHasAnApiCounterpart() {
        Set<String> api = new TreeSet<>();
        rig.routes().stream().filter(AdminRoute::isApi).forEach(route -> api.add(plain(route)));
        List<String> missing = new ArrayList<>();
        rig.routes().stream()
                .filter(route -> !route.isApi() && !route.pattern().startsWith("/assets/"))
                .map(ConsoleApiParityTest::plain)
                .filter(page -> !OF_THE_BROWSER.contains(page))
                .forEach(page -> siblings(page).stream()
                        .filter(call -> !api.contains(call))
                        .forEach(call -> missing.add(page + " needs " + call)));
        assertThat(missing).isEmpty();
    }

    /** A stale exception could hide a missing API route. */
    @Test
    void listsNoStaleExceptions() {
        Set<String> pages = new TreeSet<>();
        rig.routes().forEach(route -> pages.add(plain(route)));
        assertThat(pages).containsAll(OF_THE_BROWSER).containsAll(OTHER_WORDS.keySet());
    }
}
