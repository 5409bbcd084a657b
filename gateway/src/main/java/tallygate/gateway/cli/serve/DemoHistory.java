package tallygate.gateway.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import tallygate.callback.participant.sample.Mode;
import tallygate.callback.participant.sample.SampleOrder;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.SampleEvent;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.ApiAccess.Unreachable;
import tallygate.gateway.cli.support.StripeSigner;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Fills a running demo through its webhook endpoint and its API, as a provider and an operator would. */
record DemoHistory(ApiAccess api, InstantSource clock, CountDownLatch stopRequested) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 600;
    private static final String FAILED = "/api/v1/tasks?route=demo&status=failed";
    private static final String LOST_ORDER = "/api/v1/order?orderId=" + DemoWechat.LOST_ORDER;

    /** Sends the webhooks up to now and reconciles the days that have ended. A later start adds what is new. */
    void playPayments(LocalDate opened, String retriedOrder, URI endpoint, StripeSigner signer, Path downloads)
            throws IOException, Unreachable, InterruptedException {
        LocalDate first = firstOpenDay(Demo.ACCOUNT, opened);
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (String event : DemoStripe.webhooks(first, clock.instant(), retriedOrder)) {
                send(client, endpoint, signer, event);
            }
        }
        for (Period period : months(first, today)) {
            reconcile(Demo.ACCOUNT, period, DemoStripe.reports(period), downloads);
        }
    }

    private LocalDate firstOpenDay(String account, LocalDate opened) throws IOException, Unreachable {
        return body(api.get("/api/v1/books"))
                .path("items")
                .valueStream()
                .filter(books -> books.path("account").asText().equals(account))
                .map(books -> books.path("lastCompleteDay"))
                .filter(JsonNode::isTextual)
                .map(day -> LocalDate.parse(day.asText()).plusDays(1))
                .findFirst()
                .orElse(opened);
    }

    /** Sends the webhooks up to now. The first start also reports the order whose webhook is lost as open. */
    void playWechat(DemoWechat account, URI endpoint, CallbackMaker signer)
            throws IOException, Unreachable, InterruptedException {
        if (!isLostOrderPaid()) {
            reportLostOrder(Map.of("status", "open"));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (SampleEvent event :
                    account.webhooks(firstOpenDay(DemoWechat.ACCOUNT, account.opened()), clock.instant())) {
                RawRequest signed = signer.genuine(event, endpoint.toString(), clock.instant());
                List<Header> signature = signed.headers().stream()
                        .filter(header -> header.name().startsWith("Wechatpay-"))
                        .toList();
                send(client, endpoint, signature, signed.body());
            }
        }
    }

    /** Waits until a query has recovered the lost payment, reports it as the shop would, and reconciles the bill. */
    void reconcileWechat(DemoWechat account, Path downloads) throws IOException, Unreachable, InterruptedException {
        await(LOST_ORDER, "entries", entries -> !entries.isEmpty());
        reportLostOrder(Map.of("status", "paid", "paidAt", account.lostAt().toString()));
        LocalDate first = firstOpenDay(DemoWechat.ACCOUNT, account.opened());
        for (Period period : months(first, DemoWechat.day(clock.instant()))) {
            reconcile(DemoWechat.ACCOUNT, period, account.bill(period), downloads);
        }
    }

    private boolean isLostOrderPaid() throws IOException, Unreachable {
        return !body(api.get(LOST_ORDER)).path("entries").isEmpty();
    }

    private void reportLostOrder(Map<String, String> state) throws IOException, Unreachable {
        Map<String, Object> order = new HashMap<>(state);
        order.put("orderId", DemoWechat.LOST_ORDER);
        order.put("account", DemoWechat.ACCOUNT);
        order.put("amountMinor", DemoWechat.LOST_FEN);
        order.put("currency", "CNY");
        body(api.post("/api/v1/orders", order));
    }

    /** The days from the first until yesterday, split at the ends of months. */
    private static List<Period> months(LocalDate first, LocalDate today) {
        List<Period> months = new ArrayList<>();
        while (first.isBefore(today)) {
            LocalDate last =
                    Collections.min(List.of(first.with(TemporalAdjusters.lastDayOfMonth()), today.minusDays(1)));
            months.add(new Period(first, last));
            first = last.plusDays(1);
        }
        return months;
    }

    /** False if an earlier version of the demo delivered the order. */
    boolean wasRetried(String order) throws IOException, Unreachable, InterruptedException {
        await("/api/v1/tasks?status=pending&status=processing&bizId=" + order, tasks -> tasks.isEmpty());
        return body(api.get("/api/v1/tasks?bizId=" + order))
                .path("items")
                .valueStream()
                .anyMatch(task -> task.path("attempts").asInt() >= DemoDownstream.RETRIED_ATTEMPTS);
    }

    /** Retries what an earlier start left failed, because it would keep its day, and later its month, incomplete. */
    void retryFailures() throws IOException, Unreachable {
        for (JsonNode task : body(api.get(FAILED)).path("items")) {
            body(api.post(
                    "/api/v1/tasks/" + task.path("id").asText() + "/retry",
                    Map.of("reason", "The demo started again")));
        }
    }

    /**
     * Resolves the discrepancies about orders that the receiver booked twice in earlier starts, which would keep their
     * days incomplete too. The order that this start shows stays open.
     */
    void acceptDifferences(String shownOrder) throws IOException, Unreachable {
        for (JsonNode open : body(api.get("/api/v1/discrepancies?status=open&kind=shop-differs"))
                .path("items")) {
            if (!open.path("bizId").asText().equals(shownOrder)) {
                body(api.post(
                        "/api/v1/discrepancies/" + open.path("id").asText() + "/resolve",
                        Map.of("version", open.path("version").asInt(), "reason", "The demo started again")));
            }
        }
    }

    /** Sends a test payment that the receiver refuses, and returns its order once the delivery has failed. */
    String playFailure(URI endpoint, StripeSigner signer) throws IOException, Unreachable, InterruptedException {
        Instant now = clock.instant();
        String order = DemoStripe.TEST_ORDER_PREFIX + now.getEpochSecond();
        try (HttpClient client = HttpClient.newHttpClient()) {
            send(client, endpoint, signer, DemoStripe.testPayment(order, now));
        }
        await(FAILED + "&bizId=" + order, tasks -> !tasks.isEmpty());
        return order;
    }

    /** Returns an order whose saga waits for its payment: that of an earlier start, or else a new one. */
    String playCheckout() throws IOException, Unreachable, InterruptedException {
        JsonNode sagas = body(api.get("/api/v1/sagas")).path("items");
        for (JsonNode saga : sagas) {
            if (awaitsPayment(saga)) {
                return saga.path("bizId").asText();
            }
        }
        String order = "CART-" + (sagas.at("/0/number").asLong() + 1);
        var price = Map.of("amountMinor", Demo.CHECKOUT_CENTS, "currency", "EUR");
        body(api.post("/api/v1/sagas", Map.of("saga", "checkout", "key", order, "bizId", order, "payload", price)));
        await("/api/v1/sagas?bizId=" + order, started -> awaitsPayment(started.path(0)));
        return order;
    }

    private boolean awaitsPayment(JsonNode saga) {
        JsonNode deadline = saga.path("waitsUntil");
        return deadline.isTextual() && Instant.parse(deadline.asText()).isAfter(clock.instant());
    }

    private void reconcile(String account, Period period, Map<String, String> files, Path downloads)
            throws IOException, Unreachable, InterruptedException {
        String statements = "/api/v1/statements/" + account + "/";
        awaitDeliveries(account);
        for (var report : files.entrySet()) {
            Path file = Files.writeString(downloads.resolve(report.getKey()), report.getValue());
            body(api.upload(
                    statements + period.first() + "?through=" + period.last() + "&name=" + report.getKey(), file));
        }
        for (JsonNode day :
                run(statements, period.first().toString(), period.last().toString())) {
            if (!day.path("complete").asBoolean()) {
                // The day of a lost webhook is complete once the recovered payment has been delivered.
                awaitDeliveries(account);
                run(statements, day.path("day").asText(), day.path("day").asText());
            }
        }
    }

    private JsonNode run(String statements, String first, String last) throws IOException, Unreachable {
        return body(api.postLongRunning(statements + first + "/run?through=" + last, Map.of()))
                .path("days");
    }

    /** One saga completes. The last step of the other is refused, so its first three are compensated. */
    void playSagas(SampleOrder services) throws IOException, Unreachable, InterruptedException {
        runSaga("CART-1");
        services.behave("payment", Mode.REFUSE, Mode.OK);
        try {
            runSaga("CART-2");
        } finally {
            services.behave("payment", Mode.OK, Mode.OK);
        }
    }

    private void runSaga(String order) throws IOException, Unreachable, InterruptedException {
        body(api.post("/api/v1/sagas", Map.of("saga", "order-create", "key", order, "bizId", order)));
        await("/api/v1/sagas?bizId=" + order, sagas -> sagas.at("/0/isFinal").asBoolean());
    }

    private void awaitDeliveries(String endpoint) throws IOException, Unreachable, InterruptedException {
        await("/api/v1/tasks?endpoint=" + endpoint + "&status=pending&status=processing", JsonNode::isEmpty);
    }

    private void await(String list, Predicate<JsonNode> isFinished)
            throws IOException, Unreachable, InterruptedException {
        await(list, "items", isFinished);
    }

    private void await(String list, String field, Predicate<JsonNode> isFinished)
            throws IOException, Unreachable, InterruptedException {
        for (int i = 0; i < POLLS_MAX; i++) {
            if (isFinished.test(body(api.get(list)).path(field))) {
                return;
            }
            if (stopRequested.await(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                break;
            }
        }
        throw new IOException(list + " still lists unfinished work");
    }

    private static JsonNode body(ApiAccess.Response response) throws IOException {
        if (!response.isSuccess()) {
            throw new IOException(response.text());
        }
        return response.body();
    }

    private void send(HttpClient client, URI endpoint, StripeSigner signer, String event)
            throws IOException, InterruptedException {
        byte[] body = event.getBytes(StandardCharsets.UTF_8);
        long now = clock.instant().getEpochSecond();
        send(client, endpoint, List.of(new Header(StripeSigner.HEADER, signer.sign(now, body))), body);
    }

    private static void send(HttpClient client, URI endpoint, List<Header> signature, byte[] body)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(endpoint)
                .timeout(Duration.ofSeconds(10))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        signature.forEach(header -> request.header(header.name(), header.value()));
        int status = client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
        if (status != 200) {
            throw new IOException("the gateway responded " + status);
        }
    }
}
