package tallygate.gateway.stepped.movein;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.bootstrap.factory.EndpointFactory;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.stepped.movein.Provider.Webhook;
import tallygate.gateway.task.TaskIds;

/** A shop that sells single orders and verifies its provider's webhooks, with that provider's API beside it. */
public final class OrderShop implements AutoCloseable {
    /** The only type that a shop with few subscriptions has. */
    private static final String SUBSCRIBED = "PAYMENT.CAPTURE.COMPLETED";

    private final Provider provider;
    private final ShopKind kind;
    private final StubReceiver server = new StubReceiver();
    private final List<Webhook> sent = new CopyOnWriteArrayList<>();
    private final List<Webhook> accepted = new CopyOnWriteArrayList<>();

    private final AtomicInteger calls = new AtomicInteger();
    private volatile Optional<Function<StubReceiver.Request, StubReceiver.Reply>> script = Optional.empty();
    private String config = "";

    public OrderShop(Provider provider, ShopKind kind) throws IOException {
        this.provider = provider;
        this.kind = kind;
        server.respond("/", provider::api);
        server.respond("/notify", request -> {
            calls.addAndGet(sent.stream().anyMatch(one -> one.isForwardedAs(request)) ? 1 : 0);
            if (script.isPresent()) {
                return script.orElseThrow().apply(request);
            }
            Optional<Webhook> webhook = sent.stream()
                    .filter(one -> one.isForwardedAs(request))
                    .filter(one -> kind != ShopKind.REFUSES_MOST || one.isEssential())
                    .findFirst();
            webhook.ifPresent(accepted::add);
            return provider.response(webhook.isPresent());
        });
    }

    /** Runs {@code init}, does what it says, and starts a gateway with its endpoint, route and statements. The test uploads the bills. */
    public SteppedGateway moveIn(Path folder, Instant start) throws Exception {
        return moveIn(folder, start, yaml -> yaml);
    }

    public SteppedGateway moveIn(Path folder, Instant start, UnaryOperator<String> edit) throws Exception {
        Path secrets = Files.createDirectories(folder.resolve("secrets"));
        for (var key : provider.keys().entrySet()) {
            Files.writeString(secrets.resolve(provider.name() + "." + key.getKey()), key.getValue());
        }
        String own = kind == ShopKind.SUBSCRIBES_TO_FEW ? SUBSCRIBED : "*";
        provider.register(server.url() + "/notify", List.of(own));
        Path file = folder.resolve("init.yaml");
        var init = TestCommands.run(
                "init",
                "--provider=" + provider.name(),
                "--format=original",
                "--production",
                "--alerts=none",
                "--forward-to=" + server.url() + "/notify",
                "--public-url=https://pay.example",
                "--set=api-url=" + server.url(),
                "--config=" + file);
        assertThat(init.exit()).as(init.err()).isZero();
        List<String> types = new ArrayList<>(List.of(own));
        Stream.of(init.out().split("[\\s,]+|\\.(?=\\s)"))
                .filter(word -> word.matches("[A-Z]+(\\.[A-Z]+){2}"))
                .forEach(types::add);
        provider.register("https://pay.example/callbacks/" + provider.name(), types);
        String yaml = Files.readString(file)
                .replace(WechatPay.PLACEHOLDER_KEY_ID, WechatPay.KEY_ID)
                .replaceFirst("(format: \\w+) }", "$1, fetch: \"off\" }");
        config = SteppedGateway.PRODUCTION
                + edit.apply(yaml.substring(yaml.indexOf("\nendpoints:"), yaml.indexOf("\nalerts:")))
                + "\nalerts: { channels: [{ name: ops, kind: webhook, url: \"RECEIVER/alerts\" }] }\n";
        return new SteppedGateway(folder, config, start);
    }

    String config() {
        return config;
    }

    /** Replaces the shop's own responses. */
    void respondWith(Function<StubReceiver.Request, StubReceiver.Reply> responses) {
        script = Optional.of(responses);
    }

    /** How often it has been sent one of the provider's webhooks. */
    int calls() {
        return calls.get();
    }

    /** As a second user. */
    void approveLatest(SteppedGateway gateway) throws Exception {
        var loaded = (Loading.Loaded) GatewayConfig.load(gateway.configFile(), Map.of());
        var ids = new TaskIds(900, 0, gateway.clock());
        assertThat(gateway.stores()
                        .approvals(true, EndpointFactory.adjustments(loaded::config, ids::next))
                        .decide(
                                gateway.number("SELECT MAX(id) FROM approval"),
                                true,
                                new Actor("approver", "test"),
                                ""))
                .isEqualTo(ApprovalStore.Outcome.DONE);
    }

    public void send(SteppedGateway gateway, Webhook webhook) {
        sent.add(webhook);
        SteppedGateway.Response response = gateway.webhook(
                "/callbacks/" + provider.name(),
                webhook.headers(),
                webhook.body().getBytes(StandardCharsets.UTF_8));
        assertThat(response.status())
                .as("%s: %s", webhook.type(), response.body())
                .isEqualTo(200);
    }

    /** What it would have accepted directly from the provider. */
    public List<Webhook> owed() {
        return sent.stream()
                .filter(webhook -> switch (kind) {
                    case SUBSCRIBES_TO_FEW -> webhook.type().equals(SUBSCRIBED);
                    case TAKES_ALL -> true;
                    case REFUSES_MOST -> webhook.isEssential();
                })
                .toList();
    }

    public List<Webhook> accepted() {
        return List.copyOf(accepted);
    }

    @Override
    public void close() {
        server.close();
    }
}
