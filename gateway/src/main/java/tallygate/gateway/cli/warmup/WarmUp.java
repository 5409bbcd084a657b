package tallygate.gateway.cli.warmup;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.EndpointFactory;
import tallygate.gateway.bootstrap.factory.WorkRouteFactory;
import tallygate.gateway.http.HttpListener;
import tallygate.gateway.http.ListenerConfig;
import tallygate.gateway.http.RequestHandler;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.TimeLeft;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.policy.WorkConfig;

/**
 * Runs generated webhooks through a private listener, intake, ledger and worker, so that the JVM loads and compiles
 * that code before the providers' retries arrive. It has its own secret, metrics and loopback receiver, and is given
 * neither the database nor the operator's configuration, so it cannot store or deliver anything.
 */
public final class WarmUp {
    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    /** Several times the calls after which the JIT compiler optimises a method. */
    private static final int DELIVERIES_MAX = 50_000;

    private static final int CONNECTIONS = 32;
    private static final Duration FIRST_DELIVERY_MAX = Duration.ofSeconds(20);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private final RuntimeContext runtime;
    private final AtomicInteger deliveries = new AtomicInteger();

    /** @param shared only its clocks and randomness are used */
    public WarmUp(RuntimeContext shared) {
        this.runtime = new RuntimeContext(
                shared.clock(), shared.nanos(), shared.random(), new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
    }

    /**
     * Returns once {@code shouldStop} is true, or after about {@code limit} and at least one delivery: loading the
     * classes takes the first webhook most of its deadline on a busy machine. A failure is only logged.
     */
    public void run(Duration limit, BooleanSupplier shouldStop) throws InterruptedException {
        if (shouldStop.getAsBoolean()) {
            return;
        }
        var left = new TimeLeft(runtime.nanos(), limit);
        var leftForFirst = new TimeLeft(runtime.nanos(), limit.plus(FIRST_DELIVERY_MAX));
        RequestHandler acceptAll = (_, reply) -> {
            deliveries.incrementAndGet();
            reply.send(HttpReply.empty(200));
        };
        try (HttpListener receiver = listen("warm-up-receiver", acceptAll)) {
            runPipeline(
                    receiver.boundAddress().getPort(),
                    limit.isZero() ? 1 : CONNECTIONS,
                    () -> !(deliveries.get() == 0 ? leftForFirst : left)
                                    .remaining()
                                    .isPositive()
                            || deliveries.get() >= DELIVERIES_MAX
                            || shouldStop.getAsBoolean());
            log.info("events={} warm-up finished", deliveries.get());
        } catch (RuntimeException e) {
            log.warn("Warm-up failed; the first webhooks will be slower", e);
        } finally {
            runtime.meters().close();
        }
    }

    private void runPipeline(int receiverPort, int connections, BooleanSupplier isDone) throws InterruptedException {
        byte[] key = new byte[24];
        new SecureRandom().nextBytes(key);
        String secret = "whsec_" + Base64.getEncoder().encodeToString(key);
        GatewayConfig config = config(secret, receiverPort);
        var store = new DiscardingStore();
        Worker worker = worker(config, store);
        CallbackIntake intake = intake(config, store, worker);
        try (HttpListener listener = listen("warm-up", intake)) {
            worker.start();
            intake.start();
            new WarmUpSender(listener.boundAddress().getPort(), secret, runtime).sendUntil(connections, isDone);
        } finally {
            intake.drain(DRAIN_TIMEOUT);
            worker.drain(DRAIN_TIMEOUT);
        }
    }

    private static GatewayConfig config(String secret, int receiverPort) {
        String yaml = """
            endpoints: [{ name: warm-up, provider: stripe, secrets: ["%1$s"], route: warm-up }]
            routes: { warm-up: { handler: { kind: http, url: "http://127.0.0.1:%2$d/", secret: "%1$s" } } }
            dedup: { cache-bytes: 1MiB }
            """.formatted(secret, receiverPort);
        return switch (GatewayConfig.parse(yaml, Path.of("."), Map.of())) {
            case Loading.Loaded loaded -> loaded.config();
            case Loading.Broken broken ->
                throw new IllegalStateException("invalid warm-up configuration: " + broken.problems());
        };
    }

    private Worker worker(GatewayConfig config, DiscardingStore store) {
        var tools = new HandlerTools(runtime.clock(), runtime.nanos(), runtime.random());
        var routes = WorkRouteFactory.of(config.routes(), tools, _ -> Optional.empty());
        return Worker.of(store, new WorkConfig(1, config.work().lease(), routes), runtime);
    }

    private CallbackIntake intake(GatewayConfig config, DiscardingStore store, Worker worker) {
        Optional<NodeIdentity> identity = Optional.of(new NodeIdentity(new TaskIds(0, 0, runtime.clock()), 1));
        return new CallbackIntake(
                () -> store,
                store,
                DuplicateStore.NONE,
                DiscardingLedger.before(worker.handOver(), config.work().lease(), runtime),
                () -> identity,
                CertificateRequests.NONE,
                runtime,
                EndpointFactory.limits(config),
                EndpointFactory.rejectionLimits(config),
                EndpointFactory.table(config, EndpointBindings.of(config.endpoints(), Providers.builtIn())));
    }

    private HttpListener listen(String name, RequestHandler handler) {
        ListenerConfig config =
                ListenerConfig.plain(name, new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 1);
        return HttpListener.start(config, handler, runtime.meters(), runtime.clock(), runtime.nanos());
    }
}
