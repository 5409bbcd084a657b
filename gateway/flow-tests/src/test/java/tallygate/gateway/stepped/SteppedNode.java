package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.admin.Management;
import tallygate.gateway.admin.web.WebServer;
import tallygate.gateway.bootstrap.AdminModule;
import tallygate.gateway.bootstrap.Gateway;
import tallygate.gateway.bootstrap.ManagementListener;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.PrivacyFactory;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.cli.serve.CandidateKeys;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.Database;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.runtime.ManualScheduler;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.work.WorkStore;

/** One node of a {@link SteppedGateway}: the production wiring, with a manual scheduler. */
public final class SteppedNode {
    private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Path configFile;
    private final SteppedClock clock;
    private final ManualScheduler scheduler;
    private final Database stores;
    private final RuntimeContext runtime;
    private final Gateway gateway;
    private final AtomicLong nanosSinceStop = new AtomicLong();
    private final AtomicInteger lostTurns = new AtomicInteger();
    private volatile Loss loss;
    private volatile boolean isStopping;
    private AdminModule admin;
    private WebServer management;

    SteppedNode(Path configFile, DatabaseSettings database, SteppedClock clock, long seed) {
        this.configFile = configFile;
        this.clock = clock;
        Loading loading = GatewayConfig.load(configFile, Map.of());
        assertThat(loading).isInstanceOf(Loading.Loaded.class);
        var loaded = (Loading.Loaded) loading;
        var bindings = EndpointBindings.of(
                loaded.config().endpoints(), ProviderLoader.beside(configFile).providers());
        assertThat(bindings.allProblems()).isEmpty();
        scheduler = new ManualScheduler(clock::nanos);
        stores = new Database(new Connections(database, PrivacyFactory.keys(loaded.config()), clock::nanos)) {
            @Override
            public WorkStore work() {
                return withFaults(super.work());
            }
        };
        assertThat(stores.vault().prepare()).isEmpty();
        runtime = new RuntimeContext(clock, this::nanos, withFixedJitter(seed), meters)
                .withOutbound(ClientOptionsLoader.load(loaded.config().outbound()))
                .withJobRunner(scheduler);
        gateway = Gateway.listen(loaded, bindings, stores, runtime);
        gateway.open();
    }

    /**
     * Jobs and attempts draw from several threads in no fixed order. Jitter therefore depends only on the node and the
     * delay, so that a test sees the same schedule in every run.
     */
    private static RandomGenerator withFixedJitter(long seed) {
        var sequence = new Random(seed);
        return new RandomGenerator() {
            @Override
            public long nextLong() {
                return sequence.nextLong();
            }

            @Override
            public long nextLong(long bound) {
                return new SplittableRandom(seed ^ bound).nextLong(bound);
            }
        };
    }

    private WorkStore withFaults(WorkStore store) {
        return (WorkStore) Proxy.newProxyInstance(
                WorkStore.class.getClassLoader(), new Class<?>[] {WorkStore.class}, (_, method, arguments) -> {
                    if (loss == Loss.WAKE_UP && method.getName().equals("wakeRelated")) {
                        lostTurns.incrementAndGet();
                        return false;
                    }
                    Object result;
                    try {
                        result = method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                    if (loss == Loss.LEASE
                            && method.getName().equals("claimInOrder")
                            && result instanceof List<?> leased) {
                        lostTurns.addAndGet(leased.size());
                        return List.of();
                    }
                    return result;
                });
    }

    /** What a kill can lose between the commit of an event's outcome and the attempt of its next relative. */
    public enum Loss {
        /** The next one is not woken. */
        WAKE_UP,
        /** Its lease is committed, and its attempt never starts. */
        LEASE
    }

    /** Lasts until the crash that the caller lets follow, which so interrupts no other call. */
    public void lose(Loss loss) {
        this.loss = loss;
    }

    public int lostTurns() {
        return lostTurns.get();
    }

    /** A stopping node's timeouts expire at once, since no job runs that could end its waits. */
    private long nanos() {
        return clock.nanos()
                + (isStopping ? nanosSinceStop.addAndGet(Duration.ofHours(1).toNanos()) : 0);
    }

    public Gateway gateway() {
        return gateway;
    }

    /** As {@code serve} does in development mode. */
    void startTrafficLog() {
        runtime.traffic().start(runtime.newScheduler());
    }

    public ManualScheduler scheduler() {
        return scheduler;
    }

    public PrometheusMeterRegistry meters() {
        return meters;
    }

    public Database stores() {
        return stores;
    }

    Management.Reload reload() {
        return gateway.reload(GatewayConfig.load(configFile, Map.of()), ProviderLoader.beside(configFile));
    }

    public AdminModule admin() {
        if (admin == null) {
            admin = gateway.adminModule(
                    new Management(gateway::health, meters::scrape, this::reload, SteppedGateway.TOKEN),
                    new CandidateKeys(configFile));
        }
        return admin;
    }

    /** The console and API, which start on first use. */
    public String managementUrl() {
        if (management == null) {
            management = new ManagementListener(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty())
                    .start(admin().dispatcher(SteppedGateway.TOKEN));
        }
        return "http://127.0.0.1:" + management.port();
    }

    /** @param isCrash cuts the node off from the database first, so that it releases no lease and writes no outcome */
    void stop(boolean isCrash) throws InterruptedException {
        scheduler.stopAll();
        if (isCrash) {
            stores.close();
        }
        isStopping = true;
        if (management != null) {
            // Closing mostly waits for the server's threads to end, and no other node needs its port.
            Thread.startVirtualThread(management::close);
        }
        gateway.drain();
    }
}
