package tallygate.gateway.bootstrap.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.callback.outbound.OutboundAnswer;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.query.ApiQueries;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ingest.RecordingAlerts;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.recovery.GapCheck;
import tallygate.gateway.reconcile.recovery.GapCheckJob;
import tallygate.gateway.reconcile.recovery.GapCheckPace;
import tallygate.gateway.reconcile.recovery.GapStore;
import tallygate.gateway.reconcile.recovery.ProviderClients;
import tallygate.gateway.reconcile.recovery.SkippedStore;
import tallygate.gateway.reconcile.recovery.Subscription;
import tallygate.gateway.reconcile.recovery.WebhookSettingsCheck;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.task.intake.WebhookHistory.Arrivals;
import tallygate.gateway.task.routing.Opening;

/**
 * Counts what three nodes ask a provider in 30 days. The job and the API clients are the real ones;
 * the network and the checkpoint are in memory. Stripe allows 10,000 reads (docs.stripe.com/rate-limits).
 */
@Tag("slow")
class PollingQuotaTest {
    private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
    private static final int ROUNDS_A_DAY = 24 * 6;

    enum Webhook {
        HEALTHY,
        LACKS_EVENTS,
        NOT_SWITCHED,
        LIST_REFUSED
    }

    private Instant now = START;
    private Instant opening = START;
    private Instant checkedAt = START;
    private boolean isSwitched;
    private Instant confirmedUntil = Instant.EPOCH;
    private Instant skippedListedUntil = Instant.EPOCH;
    private Duration paymentEvery = Duration.ZERO;
    private int requests;
    private int checks;

    /**
     * One list of events a round is 4,320 requests, and one request an hour is 720. Signing Apple's and Google's tokens
     * is slow, so three days stand for their month.
     */
    @ParameterizedTest
    @CsvSource({
        "stripe,      HEALTHY,      30, 5800",
        "stripe,      LACKS_EVENTS, 30, 9400",
        "stripe,      NOT_SWITCHED, 30, 9400",
        "stripe,      LIST_REFUSED, 30, 8700",
        "paypal,      HEALTHY,      30, 5200",
        "square,      HEALTHY,      30, 5100",
        "gocardless,  HEALTHY,      30, 4400",
        "app-store,   HEALTHY,       3, 4400",
        "google-play, HEALTHY,       3, 5300"
    })
    void anIdleMonthStaysWithin(String provider, Webhook webhook, int days, int limit) throws Exception {
        play(provider, webhook, days, Duration.ofMinutes(20));
        assertThat(requests * 30 / days).isBetween(29 * ROUNDS_A_DAY, limit);
    }

    /** Up to twenty payments earn no reads beyond the minimum, and other events earn none at all. */
    @ParameterizedTest
    @EnumSource(Webhook.class)
    void aQuietShopStaysWithinStripesMinimum(Webhook webhook) throws Exception {
        paymentEvery = Duration.ofHours(36);
        play("stripe", webhook, 30, Duration.ofMinutes(20));
        assertThat(requests).isLessThan(10_000);
    }

    @Test
    void threeNodesOfABusyShopCheckEveryFiveMinutesBetweenThem() throws Exception {
        paymentEvery = Duration.ofMinutes(50);
        play("stripe", Webhook.HEALTHY, 1, Duration.ofMinutes(6));
        assertThat(checks).isBetween(24 * 12 - 2, 24 * 12 + 2);
    }

    /** Runs each node when it asks for that. */
    private void play(String provider, Webhook webhook, int days, Duration uncheckedMax) throws Exception {
        record Due(Instant at, GapCheckJob node) {}
        Credentials credentials = credentials(provider);
        PriorityQueue<Due> due = new PriorityQueue<>(Comparator.comparing(Due::at));
        for (int i = 0; i < 3; i++) {
            due.add(new Due(START.plusSeconds(100L * i), node(provider, credentials, webhook)));
        }
        for (Due next = due.remove(); next.at().isBefore(START.plus(Duration.ofDays(days))); next = due.remove()) {
            now = next.at();
            // A new account has nothing to compare for five minutes.
            assertThat(checkedAt).isAfter(now.minus(uncheckedMax).minusSeconds(checks <= 1 ? 300 : 0));
            NextRun run = next.node().run();
            assertThat(run.hasFailed()).isFalse();
            due.add(new Due(now.plus(run.delay()), next.node()));
        }
    }

    /** Events that are no payments arrive all the time. */
    private Map<String, Arrivals> arrivals(Instant from, Instant until) {
        boolean hasPayment = paymentEvery.isPositive()
                && !now.minusSeconds(Duration.between(START, now).toSeconds() % paymentEvery.toSeconds())
                        .isBefore(from);
        return Map.of("shop", new Arrivals(now, hasPayment ? 1 : 0));
    }

    private GapCheckJob node(String provider, Credentials credentials, Webhook webhook) {
        EventList list = ApiQueries.bind(provider, credentials, EndpointOptions.named("shop"), new ArrayList<>())
                .events()
                .orElseThrow();
        var tools = new QueryTools(request -> respond(request, webhook), () -> now, new SplittableRandom(1));
        var expected = new Subscription.Expected(Set.of("/callbacks/shop"), List.of("paid"));
        ProviderClients clients = fake(ProviderClients.class, (method, _) -> switch (method) {
            case "events" -> Optional.of(list);
            case "expectedWebhooks" -> expected;
            case "tools" -> tools;
            default -> throw new UnsupportedOperationException(method);
        });
        DiscrepancyStore none = fake(DiscrepancyStore.class, (method, _) -> switch (method) {
            case "list" -> List.of();
            case "stream" -> List.of().stream();
            default -> throw new UnsupportedOperationException(method);
        });
        GapStore marks = fake(GapStore.class, this::checkpoint);
        GatewayConfig config = ((Loading.Loaded) GatewayConfig.parse("""
            mode: development
            endpoints: [{ name: shop, provider: stripe, secrets: ["whsec_c2VjcmV0c2VjcmV0c2VjcmV0"], route: orders }]
            routes: { orders: { handler: { kind: http, url: "http://127.0.0.1:9/x" } } }
            """, Path.of("."), Map.of())).config();
        var gaps = new GapCheck(marks, null, none, clients, () -> now);
        var alerts = new RecordingAlerts();
        return new GapCheckJob(
                gaps,
                marks,
                new WebhookSettingsCheck(gaps, marks, null, () -> config, alerts, () -> now),
                () -> config,
                () -> Map.of("shop", SampleAccounts.target("shop", provider)),
                (_, _) -> {},
                new GapCheckPace(
                        this::arrivals,
                        () -> config,
                        () -> now,
                        () -> Duration.between(START, now).toNanos()),
                alerts,
                new SimpleMeterRegistry());
    }

    /** One body has the fields of every provider's token, events and webhooks. */
    private OutboundAnswer respond(OutboundRequest request, Webhook webhook) {
        requests++;
        String path = request.to().url().getPath();
        boolean isList = path.matches(".*/(webhook_endpoints|webhooks|subscriptions)");
        String hooks = !isList || webhook == Webhook.NOT_SWITCHED
                ? ""
                : """
                {"url":"%1$s","notification_url":"%1$s","status":"enabled","enabled":true,\
                "enabled_events":["%2$s"],"event_types":[%3$s]}\
                """.formatted(
                                "https://pay.example/callbacks/shop",
                                webhook == Webhook.LACKS_EVENTS ? "other" : "paid",
                                path.endsWith("/webhooks") ? "{\"name\":\"paid\"}" : "\"paid\"");
        String body = """
            {"access_token":"t","expires_in":%d,"events":[],"notificationHistory":[],\
            "data":[%2$s],"webhooks":[%2$s],"subscriptions":[%2$s]}\
            """.formatted(path.contains("oauth2") ? 32_400 : 3_599, hooks);
        return new OutboundAnswer.Answered(
                isList && webhook == Webhook.LIST_REFUSED ? 403 : 200, List.of(), body.getBytes(UTF_8));
    }

    private Object checkpoint(String method, Object[] arguments) {
        return switch (method) {
            case "register", "release" -> true;
            case "lease" -> Optional.of(new GapStore.Mark(confirmedUntil, opening));
            case "checkedWithin" -> Optional.of(checkedAt).filter(now.minus((Duration) arguments[1])::isBefore);
            case "receivedTypes", "known" -> Set.of();
            case "openedAt" -> opening;
            case "skipped" -> fake(SkippedStore.class, this::skipped);
            case "opening" -> {
                opening = awaitsSwitch() ? now : opening;
                yield new Opening(
                        awaitsSwitch() ? Opening.Basis.AWAITS_SWITCH : Opening.Basis.SWITCHED, opening, START, opening);
            }
            case "hasLiveWebhook" -> false;
            case "recordSwitch" -> {
                isSwitched = true;
                yield true;
            }
            case "confirm" -> {
                checks += arguments[1].equals(Instant.EPOCH) ? 0 : 1;
                checkedAt = now;
                confirmedUntil = (Instant) arguments[1];
                yield true;
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private Object skipped(String method, Object[] arguments) {
        return switch (method) {
            case "keepStart" -> true;
            case "interval" ->
                Optional.of(new SkippedStore.Interval(
                                START, opening, opening, true, awaitsSwitch(), skippedListedUntil, opening))
                        .filter(_ -> START.isBefore(opening));
            case "addListed" -> {
                skippedListedUntil = (Instant) arguments[2];
                yield true;
            }
            case "listed", "rows" -> List.of();
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private boolean awaitsSwitch() {
        return !isSwitched;
    }

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> answer.apply(method.getName(), arguments)));
    }

    private static Credentials credentials(String provider) throws GeneralSecurityException {
        Map<String, String> keys = switch (provider) {
            case "stripe" -> Map.of("api-key", "rk_live_1");
            case "paypal" -> Map.of("client-id", "id", "client-secret", "key");
            case "app-store" ->
                Map.of("issuer-id", "i", "key-id", "k", "bundle-id", "app", "api-private-key", privateKey("EC", 256));
            case "google-play" ->
                Map.of(
                        "package-name",
                        "app",
                        "service-account-key",
                        "{\"client_email\":\"api@example.test\",\"private_key\":\"%s\"}"
                                .formatted(privateKey("RSA", 2048)));
            default -> Map.of("access-token", "token");
        };
        Map<String, Credentials.Value> values = new HashMap<>();
        keys.forEach((key, value) -> values.put(key, new Credentials.Value.Text(value)));
        return new Credentials(values);
    }

    private static String privateKey(String algorithm, int bits) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return Base64.getEncoder()
                .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
    }
}
