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
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import tallygate.callback.participant.sample.Mode;
import tallygate.callback.participant.sample.SampleOrder;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.ApiAccess.Unreachable;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.signature.Hmac;

/** Fills a running demo through its webhook endpoint and its API, as a provider and an operator would. */
record DemoHistory(ApiAccess api, InstantSource clock, CountDownLatch stopRequested) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 600;
    private static final String STATEMENTS = "/api/v1/statements/" + Demo.ACCOUNT + "/";

    /** Sends the webhooks up to now and reconciles the days that have ended. A later start adds what is new. */
    void playPayments(LocalDate opened, URI endpoint, String secret, Path downloads)
            throws IOException, Unreachable, InterruptedException {
        JsonNode complete = body(api.get("/api/v1/books")).at("/items/0/lastCompleteDay");
        LocalDate first =
                complete.isTextual() ? LocalDate.parse(complete.asText()).plusDays(1) : opened;
        LocalDate yesterday =
                LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).minusDays(1);
        Hmac key = Hmac.Hash.SHA256.keyed(secret.getBytes(StandardCharsets.UTF_8));
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (String event : DemoStripe.webhooks(first, clock.instant())) {
                send(client, endpoint, key, event);
            }
        }
        while (!first.isAfter(yesterday)) {
            LocalDate last = Collections.min(List.of(first.with(TemporalAdjusters.lastDayOfMonth()), yesterday));
            reconcile(new Period(first, last), downloads);
            first = last.plusDays(1);
        }
    }

    private void reconcile(Period period, Path downloads) throws IOException, Unreachable, InterruptedException {
        awaitDeliveries();
        for (var report : DemoStripe.reports(period).entrySet()) {
            Path file = Files.writeString(downloads.resolve(report.getKey()), report.getValue());
            body(api.upload(
                    STATEMENTS + period.first() + "?through=" + period.last() + "&name=" + report.getKey(), file));
        }
        for (JsonNode day : run(period.first().toString(), period.last().toString())) {
            if (!day.path("complete").asBoolean()) {
                // The day of a lost webhook is complete once the recovered payment has been delivered.
                awaitDeliveries();
                run(day.path("day").asText(), day.path("day").asText());
            }
        }
    }

    private JsonNode run(String first, String last) throws IOException, Unreachable {
        return body(api.postLongRunning(STATEMENTS + first + "/run?through=" + last, Map.of()))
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

    private void awaitDeliveries() throws IOException, Unreachable, InterruptedException {
        await("/api/v1/tasks?status=pending&status=processing", JsonNode::isEmpty);
    }

    private void await(String list, Predicate<JsonNode> isFinished)
            throws IOException, Unreachable, InterruptedException {
        for (int i = 0; i < POLLS_MAX; i++) {
            if (isFinished.test(body(api.get(list)).path("items"))) {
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

    private void send(HttpClient client, URI endpoint, Hmac key, String event)
            throws IOException, InterruptedException {
        byte[] body = event.getBytes(StandardCharsets.UTF_8);
        long now = clock.instant().getEpochSecond();
        String signature = HexFormat.of().formatHex(key.of((now + ".").getBytes(StandardCharsets.UTF_8), body));
        var request = HttpRequest.newBuilder(endpoint)
                .timeout(Duration.ofSeconds(10))
                .header("Content-Type", "application/json")
                .header("Stripe-Signature", "t=" + now + ",v1=" + signature)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        int status = client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
        if (status != 200) {
            throw new IOException("the gateway responded " + status);
        }
    }
}
