package tallygate.gateway.cli.warmup;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.gateway.bootstrap.factory.ConfiguredBookingContext;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.EndpointFactory;
import tallygate.gateway.bootstrap.factory.ForwardingFactory;
import tallygate.gateway.bootstrap.factory.WorkRouteFactory;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.http.HttpListener;
import tallygate.gateway.http.ListenerConfig;
import tallygate.gateway.http.RequestHandler;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.response.ResponseForms;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.TimeLeft;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/**
 * Runs generated webhooks and sagas through a private listener, intake, ledger and workers, so that the JVM loads and
 * compiles that code before the providers' retries arrive. It has its own keys, metrics and loopback receiver, and is
 * given neither the database nor the operator's configuration, so it cannot store or deliver anything.
 */
public final class WarmUp {
    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    /** For each flow. Several times the calls after which the JIT compiler optimises a method. */
    private static final int DELIVERIES_MAX = 50_000;

    private static final int CONNECTIONS = 32;
    private static final Duration FIRST_DELIVERY_MAX = Duration.ofSeconds(20);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);

    private final RuntimeContext runtime;
    private final DiscardingStore store = new DiscardingStore();
    private final Map<String, AtomicInteger> deliveries = new ConcurrentHashMap<>();
    private final AtomicInteger total = new AtomicInteger();

    /** @param shared only its clocks and randomness are used */
    public WarmUp(RuntimeContext shared) {
        this.runtime = new RuntimeContext(
                shared.clock(), shared.nanos(), shared.random(), new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
    }

    /**
     * Returns once {@code shouldStop} is true, or after about {@code limit} and at least one delivery: loading the
     * classes takes the first webhook most of its deadline on a busy machine. A failure is only logged.
     *
     * @param limit with zero, one Stripe payment is run instead of the plan
     */
    public void run(WarmUpPlan plan, Duration limit, BooleanSupplier shouldStop) throws InterruptedException {
        if (shouldStop.getAsBoolean()) {
            return;
        }
        var left = new TimeLeft(runtime.nanos(), limit);
        var leftForFirst = new TimeLeft(runtime.nanos(), limit.plus(FIRST_DELIVERY_MAX));
        try {
            runPipeline(
                    limit.isZero() ? WarmUpPlan.MINIMAL : plan,
                    limit.isZero() ? 1 : CONNECTIONS,
                    () -> !(total.get() == 0 ? leftForFirst : left).remaining().isPositive()
                            || total.get() >= DELIVERIES_MAX * Math.max(1, deliveries.size())
                            || shouldStop.getAsBoolean());
            log.info("events={} warm-up finished: {}", total.get(), new TreeMap<>(deliveries));
        } catch (RuntimeException e) {
            log.warn("Warm-up failed; the first webhooks will be slower", e);
        } finally {
            runtime.meters().close();
        }
    }

    /** How many requests the private receiver got of a flow; all saga steps count as {@code steps}. */
    int deliveries(String flow) {
        return deliveries.getOrDefault(flow, new AtomicInteger()).get();
    }

    private void runPipeline(WarmUpPlan plan, int connections, BooleanSupplier isDone) throws InterruptedException {
        Map<String, WarmUpFlow> flows = flows(plan);
        try (HttpListener receiver = listen("warm-up-receiver", receiver(flows))) {
            GatewayConfig config =
                    WarmUpFlow.config(flows.values(), receiver.boundAddress().getPort());
            Optional<WarmUpSagas> sagas =
                    plan.runsSagas() ? Optional.of(new WarmUpSagas(config, LOOPBACK, runtime)) : Optional.empty();
            try {
                send(config, flows, sagas, plan.usesSagaApi(), connections, isDone);
            } finally {
                if (sagas.isPresent()) {
                    sagas.get().drain(DRAIN_TIMEOUT);
                }
            }
        }
    }

    private Map<String, WarmUpFlow> flows(WarmUpPlan plan) {
        Map<String, TrialProvider> providers = new HashMap<>();
        Map<String, WarmUpFlow> flows = new LinkedHashMap<>();
        for (WarmUpPlan.Flow planned : plan.flows()) {
            TrialProvider provider = providers.computeIfAbsent(
                    planned.provider(),
                    name -> TrialProvider.of(name, runtime.clock().instant()));
            String name = provider.name() + "-" + planned.target().name().toLowerCase(Locale.ROOT);
            flows.put(name, new WarmUpFlow(name, provider, planned.target()));
        }
        return flows;
    }

    private RequestHandler receiver(Map<String, WarmUpFlow> flows) {
        return (request, reply) -> {
            String name = request.path().split("/", 3)[1];
            deliveries.computeIfAbsent(name, _ -> new AtomicInteger()).incrementAndGet();
            total.incrementAndGet();
            WarmUpFlow flow = flows.get(name);
            reply.send(
                    flow != null && flow.target() == WarmUpPlan.Target.ORIGINAL
                            ? flow.provider().success()
                            : HttpReply.empty(200));
        };
    }

    private void send(
            GatewayConfig config,
            Map<String, WarmUpFlow> flows,
            Optional<WarmUpSagas> sagas,
            boolean usesSagaApi,
            int connections,
            BooleanSupplier isDone)
            throws InterruptedException {
        Map<String, BoundProvider> bound = new HashMap<>();
        flows.forEach((name, flow) -> bound.put(name, flow.provider().bound()));
        var bindings = new EndpointBindings(bound, Map.of(), Providers.builtIn());
        EndpointTable endpoints = EndpointFactory.table(config, bindings);
        Worker worker = worker(config, endpoints, sagas);
        CallbackIntake intake = intake(config, endpoints, bindings, worker);
        try (HttpListener listener = listen("warm-up", intake)) {
            worker.start();
            intake.start();
            List<WarmUpSender.Source> sources = new ArrayList<>();
            String url = "http://127.0.0.1:" + listener.boundAddress().getPort() + "/callbacks/";
            flows.forEach((name, flow) -> sources.add(
                    flow.provider().webhooks(HttpTarget.of(URI.create(url + name)), intake::databaseChanged, runtime)));
            sagas.filter(_ -> usesSagaApi).map(WarmUpSagas::apiCalls).ifPresent(sources::add);
            new WarmUpSender(sources, runtime).sendUntil(connections, isDone);
        } finally {
            intake.drain(DRAIN_TIMEOUT);
            worker.drain(DRAIN_TIMEOUT);
        }
    }

    private Worker worker(GatewayConfig config, EndpointTable endpoints, Optional<WarmUpSagas> sagas) {
        var tools = new HandlerTools(runtime.clock(), runtime.nanos(), runtime.random());
        List<WorkRoute> routes = ForwardingFactory.wrap(
                WorkRouteFactory.of(
                        config.routes(),
                        tools,
                        route -> sagas.filter(_ -> route.handler() instanceof SagaHandlerConfig)
                                .map(WarmUpSagas::handler),
                        database -> database),
                config,
                name -> endpoints.endpoints().stream()
                        .filter(endpoint -> endpoint.name().equals(name))
                        .findFirst(),
                new ForwardingFactory.Stores(
                        store,
                        _ -> Optional.empty(),
                        Absent.store(AdminStore.class),
                        Absent.store(DiscrepancyStore.class)),
                new ResponseForms(new DiscardingFormStore()),
                runtime);
        return Worker.of(store, new WorkConfig(1, config.work().lease(), routes), runtime);
    }

    private CallbackIntake intake(
            GatewayConfig config, EndpointTable endpoints, EndpointBindings bindings, Worker worker) {
        Optional<NodeIdentity> identity = Optional.of(new NodeIdentity(new TaskIds(0, 0, runtime.clock()), 1));
        var context = ConfiguredBookingContext.of(() -> config, () -> bindings);
        return new CallbackIntake(
                () -> store,
                store,
                DuplicateStore.NONE,
                DiscardingLedger.before(
                        worker.handOver(), context, config.work().lease(), runtime),
                () -> identity,
                CertificateRequests.NONE,
                runtime,
                EndpointFactory.limits(config),
                EndpointFactory.rejectionLimits(config),
                endpoints);
    }

    private HttpListener listen(String name, RequestHandler handler) {
        return HttpListener.start(
                ListenerConfig.plain(name, LOOPBACK, 1), handler, runtime.meters(), runtime.clock(), runtime.nanos());
    }
}
