package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.identity.Role;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.badday.Console;

/**
 * Something happens to a payment of 50.00 between the request for an action and its approval. Each cell has an order of
 * its own, and ends with a shop that agrees with the ledger, or with a discrepancy that says why it may not.
 */
@Tag("slow")
@Tag("mysql")
class ApprovalMatrixTest {
    /** A cell says what the approval does: it is done, outdated, or outdated and reported. A dash is not played. */
    private static final String MATRIX = """
        action            | request       | nothing | webhook  | query    | bill     | refund   | move
        Adjust            | paid          | done    | outdated | outdated | outdated | outdated | -
        Adjust            | paid-booked   | done    | reported | reported | reported | reported | -
        Adjust            | paid-unnamed  | done    | reported | reported | reported | reported | -
        Adjust            | refund        | done    | done     | done     | outdated | outdated | outdated
        Adjust            | refund-booked | done    | done     | done     | reported | reported | reported
        AssignOrder       | assign-order  | done    | done     | done     | outdated | outdated | outdated
        VoidEvent         | void          | done    | done     | done     | outdated | outdated | outdated
        UndoVoid          | undo-void     | done    | done     | -        | -        | outdated | outdated
        ResendTask        | force         | done    | done     | done     | done     | done     | done
        ErasePayload      | erase         | done    | done     | done     | outdated | outdated | outdated
        """;

    /** These act on no entry of a payment, or check the very state that they name when they run. */
    private static final String NOT_PLAYED = """
        AnswerDoubt       | another answer about the form outdates it, and it resends only the versions that it finds; see DoubtAnswerFlowTest
        DeliverMissing    | the webhook resolves its discrepancy, which outdates it; see DiscrepanciesApiTest
        EditPayload       | it names the state of a failed task, and changes no entry; see ApprovalsTest
        RebuildPayment    | it names a digest of its result, which any new entry changes
        ReencryptPayloads | it changes neither the content of a payload nor a status
        ReleaseTasks      | it names the version of each task, and adds what the provider said to any entries
        RevokeKey         | it holds whatever has come until it is done
        RewrapKeys        | it changes only the payload keys
        SettleSaga        | any move of its saga outdates it
        StartJob          | each retry checks its task when its turn comes
        TakeBack          | it names the version of its task, and checks the later corrections when it runs; see AnswerFlowTest
        """;

    private static final String OUTDATED = "Not executed: the object changed after the request";

    @TempDir
    private Path folder;

    private ReportingShop shop;
    private SteppedGateway gateway;
    private OrderProvider wechat;
    private Console approver;
    private final Map<String, Long> byHand = new HashMap<>();

    private record Cell(String order, String request, String between, String outcome) {
        boolean isOfLostPayment() {
            return request.startsWith("paid");
        }
    }

    private static List<List<String>> rows(String table) {
        return table.lines().map(line -> List.of(line.split(" +\\| ", -1))).toList();
    }

    @Test
    void everyOperatorActionHasARow() {
        assertThat(Stream.concat(rows(MATRIX).stream().skip(1), rows(NOT_PLAYED).stream())
                        .map(List::getFirst)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(Stream.of(OperatorAction.class.getPermittedSubclasses())
                        .map(Class::getSimpleName)
                        .toList());
    }

    @Test
    void noLateApprovalLeavesAShopWrongInSilence() throws Exception {
        List<List<String>> rows = rows(MATRIX);
        List<Cell> cells = new ArrayList<>();
        for (List<String> row : rows.subList(1, rows.size())) {
            for (int column = 2; column < row.size(); column++) {
                if (!row.get(column).equals("-")) {
                    cells.add(new Cell(
                            "ORDER-" + (100 + cells.size()),
                            row.get(1),
                            rows.getFirst().get(column),
                            row.get(column)));
                }
            }
        }
        wechat = OrderProvider.of("wechatpay-v3", "wechat");
        try (var opened = new ReportingShop(
                folder, List.of(wechat), "route: orders", "statements: { wechat: { format: wechat } }")) {
            shop = opened;
            gateway = opened.gateway;
            approver = new Console(gateway, "second", Role.ADMIN);
            approver.signIn();
            Map<Cell, Long> requests = request(cells);
            interfere(cells);
            for (long request : requests.values()) {
                approve(request);
            }
            gateway.advance(ofSeconds(10));
            judge(requests);
        }
    }

    @Test
    void aDeclinedBookingByHandIsReportedSinceTheShopMayHaveIt() throws Exception {
        wechat = OrderProvider.of("wechatpay-v3", "wechat");
        try (var opened = new ReportingShop(folder, List.of(wechat), "route: orders", "")) {
            gateway = opened.gateway;
            approver = new Console(gateway, "second", Role.ADMIN);
            approver.signIn();
            long came = adjust(new Cell("CAME", "paid-booked", "", ""), "paid", "");
            long mistaken = adjust(new Cell("MISTAKEN", "paid-booked", "", ""), "paid", "");
            wechat.pay("CAME", 5000);
            wechat.notifyPayment("CAME");
            gateway.advance(ofSeconds(5));

            assertThat(approver.get("/approvals/" + came).body()).contains(OUTDATED);
            approver.press("/approvals/" + mistaken, "Decline", "note=no");

            assertThat(opened.discrepancies()).containsExactly("booked-by-hand CAME", "booked-by-hand MISTAKEN");
            assertThat(approver.get("/discrepancies/" + gateway.number("SELECT MIN(id) FROM discrepancy"))
                            .body())
                    .contains("may have this money twice");
        }
    }

    @Test
    void aPaymentAtAnotherProviderOutdatesAnAdjustmentAndTheApproverIsTold() throws Exception {
        wechat = OrderProvider.of("wechatpay-v3", "wechat");
        OrderProvider alipay = OrderProvider.of("alipay", "ali");
        try (var opened = new ReportingShop(folder, List.of(wechat, alipay), "route: orders", "")) {
            gateway = opened.gateway;
            approver = new Console(gateway, "second", Role.ADMIN);
            long request = adjust(new Cell("ORDER-1", "paid", "", ""), "paid", "");
            alipay.pay("ORDER-1", 5000);
            alipay.notifyPayment("ORDER-1");
            gateway.advance(ofSeconds(5));

            approver.signIn();
            assertThat(approver.get("/approvals/" + request).body())
                    .contains(OUTDATED)
                    .doesNotContain("Approve and execute");
            assertThat(opened.booked()).isEqualTo(Map.of("ORDER-1", 5000L));
        }
    }

    @Test
    void aBookingByHandThatNobodyDecidesIsReportedWhenItExpires() throws Exception {
        wechat = OrderProvider.of("wechatpay-v3", "wechat");
        try (var opened = new ReportingShop(folder, List.of(wechat), "route: orders", "")) {
            gateway = opened.gateway;
            adjust(new Cell("BOOKED", "paid-booked", "", ""), "paid", "");
            adjust(new Cell("PLAIN", "paid", "", ""), "paid", "");
            gateway.skip(Duration.ofHours(23));
            assertThat(opened.discrepancies()).isEmpty();

            gateway.skip(Duration.ofHours(2));
            assertThat(opened.discrepancies()).containsExactly("booked-by-hand BOOKED");

            gateway.execute("UPDATE discrepancy SET status = 2, resolved_at = UTC_TIMESTAMP(3), resolved_by = 'ann'");
            gateway.skip(Duration.ofHours(1));
            assertThat(opened.discrepancies()).isEmpty();
        }
    }

    private Map<Cell, Long> request(List<Cell> cells) throws Exception {
        for (Cell cell : cells) {
            wechat.pay(cell.order(), 5000);
            if (!cell.isOfLostPayment()) {
                wechat.notifyPayment(cell.order());
            }
        }
        gateway.advance(ofSeconds(5));
        for (Cell cell : cells) {
            if (cell.request().equals("undo-void")) {
                approve(onTask(cell, "void", ""));
            }
        }
        gateway.advance(ofSeconds(5));
        Map<Cell, Long> requests = new LinkedHashMap<>();
        for (Cell cell : cells) {
            String id = wechat.trades.get(cell.order()).id();
            requests.put(
                    cell,
                    switch (cell.request()) {
                        case "paid", "paid-booked" -> adjust(cell, "paid", id);
                        case "paid-unnamed" -> adjust(cell, "paid", "");
                        case "refund", "refund-booked" -> adjust(cell, "refunded", "50" + id);
                        case "assign-order" ->
                            onTask(cell, "assign-order", "\"orderId\":\"OTHER-%s\",".formatted(cell.order()));
                        default -> onTask(cell, cell.request(), "");
                    });
        }
        return requests;
    }

    private long adjust(Cell cell, String kind, String reference) throws Exception {
        boolean isBooked = cell.request().contains("-");
        if (isBooked) {
            byHand.put(cell.order(), kind.equals("paid") ? 5000L : -5000L);
        }
        return post("/ledger/adjust", """
            "endpoint":"wechat","orderId":"%s","kind":"%s","amountMinor":5000,"currency":"CNY","reference":"%s","booked":%s,
            """.formatted(cell.order(), kind, reference, isBooked)
                .replace("\"reference\":\"\",", ""));
    }

    private long onTask(Cell cell, String verb, String fields) throws Exception {
        return post(
                "/tasks/%s/%s"
                        .formatted(
                                gateway.number(
                                        "SELECT MIN(id) FROM async_task WHERE biz_id = '%s'".formatted(cell.order())),
                                verb),
                fields);
    }

    private long post(String path, String fields) throws Exception {
        // The API's allowance of calls refills only as time passes.
        gateway.clock().pass(Duration.ofMillis(500));
        var response = gateway.post("/api/v1" + path, "{" + fields + "\"reason\":\"checked\"}");
        assertThat(response.status()).as(response.body()).isEqualTo(202);
        return gateway.number("SELECT MAX(id) FROM approval");
    }

    private void approve(long request) {
        gateway.clock().pass(Duration.ofMillis(500));
        if (!approver.get("/approvals/" + request).body().contains(OUTDATED)) {
            approver.press("/approvals/" + request, "Approve and execute", "");
        }
    }

    /** The bill has a lost payment, or else a refund whose webhook is lost. */
    private void interfere(List<Cell> cells) throws Exception {
        Map<String, OrderProvider.Trade> unlisted = new HashMap<>();
        for (Cell cell : cells) {
            String order = cell.order();
            switch (cell.between()) {
                case "webhook" -> wechat.notifyPayment(order);
                case "query" -> gateway.command("payments", "query", order);
                case "refund" -> {
                    wechat.notifyPayment(order);
                    wechat.refundInFull(order);
                    wechat.notifyRefund(order);
                }
                case "move" -> approve(onTask(cell, "assign-order", "\"orderId\":\"MOVED-%s\",".formatted(order)));
                case "bill" -> {
                    if (!cell.isOfLostPayment()) {
                        wechat.refundInFull(order);
                    }
                }
                default -> {}
            }
            if (!cell.between().equals("bill")) {
                unlisted.put(order, wechat.trades.remove(order));
            }
        }
        String bill = wechat.bill();
        wechat.trades.putAll(unlisted);
        String day = LocalDate.ofInstant(gateway.now(), ZoneOffset.ofHours(8)).toString();
        gateway.advance(Duration.ofHours(16));
        gateway.upload("/api/v1/statements/wechat?name=bill.csv&day=" + day, bill.getBytes(StandardCharsets.UTF_8));
        gateway.post("/api/v1/statements/wechat/" + day + "/run", "{}");
        gateway.advance(ofSeconds(30));
        approver.signIn();
    }

    private void judge(Map<Cell, Long> requests) throws Exception {
        Map<String, Long> ledger = gateway.ledger();
        Map<String, Long> delivered = shop.booked();
        List<String> reports = shop.discrepancies();
        List<String> wrong = new ArrayList<>();
        for (var request : requests.entrySet()) {
            Cell cell = request.getKey();
            boolean isDone = gateway.number("SELECT status FROM approval WHERE id = " + request.getValue())
                    == Approval.State.DONE.ordinal();
            boolean isReported = reports.contains("booked-by-hand " + cell.order());
            String outcome = isReported ? "reported" : isDone ? "done" : "outdated";
            boolean agrees = Stream.of("", "OTHER-", "MOVED-")
                    .map(prefix -> prefix + cell.order())
                    .allMatch(order -> delivered.getOrDefault(order, 0L) + byHand.getOrDefault(order, 0L)
                                    == ledger.getOrDefault(order, 0L)
                            && ledger.getOrDefault(order, 0L) <= 5000
                            && (ledger.getOrDefault(order, 0L) >= 0 || reports.contains("unbooked-event " + order)));
            if (!outcome.equals(cell.outcome()) || !(agrees || isReported)) {
                wrong.add(cell + " is " + outcome + (agrees ? "" : ", and the shop or the ledger is wrong"));
            }
        }
        assertThat(wrong).isEmpty();
    }
}
