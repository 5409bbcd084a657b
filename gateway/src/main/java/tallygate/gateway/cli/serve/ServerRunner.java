package tallygate.gateway.cli.serve;

import static tallygate.gateway.cli.support.Terminal.message;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.CoreConstants;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.Mode;
import tallygate.config.ServerConfig;
import tallygate.config.TracingConfig;
import tallygate.config.source.Problem;
import tallygate.config.value.Secret;
import tallygate.gateway.admin.Management;
import tallygate.gateway.admin.web.WebServer;
import tallygate.gateway.bootstrap.AdminModule;
import tallygate.gateway.bootstrap.CertificateRenewal;
import tallygate.gateway.bootstrap.Gateway;
import tallygate.gateway.bootstrap.ManagementListener;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.LocalSteps;
import tallygate.gateway.bootstrap.factory.PrivacyFactory;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.bootstrap.factory.RoutingWarnings;
import tallygate.gateway.cli.serve.ServeCommand.DemoKind;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.ManagementToken;
import tallygate.gateway.cli.support.StartProgress;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.cli.warmup.WarmUp;
import tallygate.gateway.cli.warmup.WarmUpPlan;
import tallygate.gateway.database.Database;
import tallygate.gateway.embedded.DataDirLock;
import tallygate.gateway.embedded.EmbeddedException;
import tallygate.gateway.encryption.Compression;
import tallygate.gateway.node.ProcessInfo;
import tallygate.gateway.runtime.DroppingAsyncAppender;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.trace.Exemplars;
import tallygate.gateway.trace.OtlpSpans;
import tallygate.gateway.trace.Spans;

/** Runs {@code serve}: loads the configuration, starts the gateway, and drains it on shutdown. */
final class ServerRunner {
    private static final Logger log = LoggerFactory.getLogger(ServerRunner.class);

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean isPaused;
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** @param isPaused pauses every route before the workers start */
    ServerRunner(PrintWriter out, PrintWriter err, boolean isPaused) {
        this.out = out;
        this.err = err;
        this.isPaused = isPaused;
    }

    /** @param environment the variables that apply to the file */
    int run(Path file, Map<String, String> environment) throws InterruptedException {
        return run(() -> serve(new Origin(file, environment, Optional.empty())));
    }

    int runDemo(Optional<DemoKind> demo) throws InterruptedException {
        return run(() -> serveDemo(demo.orElse(DemoKind.WEEK)));
    }

    private interface Serving {
        int untilStopped() throws IOException, InterruptedException;
    }

    private int run(Serving serving) throws InterruptedException {
        Optional<Thread> stopLogging = takeLoggingHook();
        Thread hook = Thread.ofPlatform().name("stop").unstarted(() -> {
            stopAndWait();
            stopLogging.ifPresent(Runnable::run);
        });
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            Compression.load();
            return serving.untilStopped();
        } catch (UnsatisfiedLinkError e) {
            return Terminal.fail(
                    err, Exit.UNAVAILABLE, message("serve.native-library", String.valueOf(e.getMessage())));
        } catch (EmbeddedException | UncheckedIOException | IOException e) {
            return Terminal.fail(err, Exit.UNAVAILABLE, e.getMessage());
        } finally {
            out.flush();
            err.flush();
            stopped.countDown();
        }
    }

    /** Shutdown hooks run side by side, so Logback's own would end the log while the gateway drains. */
    private static Optional<Thread> takeLoggingHook() {
        return LoggerFactory.getILoggerFactory() instanceof LoggerContext logging
                        && logging.getObject(CoreConstants.SHUTDOWN_HOOK_THREAD) instanceof Thread hook
                        && Runtime.getRuntime().removeShutdownHook(hook)
                ? Optional.of(hook)
                : Optional.empty();
    }

    /** Requests a graceful shutdown. */
    void stop() {
        stopRequested.countDown();
    }

    /** The shutdown hook; it keeps the JVM alive until the drain ends. */
    private void stopAndWait() {
        stop();
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int serveDemo(DemoKind kind) throws IOException, InterruptedException {
        Demo.logOnlyWarnings();
        try (Demo demo = new Demo(kind, out)) {
            return serve(Origin.ofDemo(demo.configure(), demo));
        }
    }

    private int serve(Origin origin) throws IOException, InterruptedException {
        Path file = origin.file();
        Loading loading = origin.load();
        if (!(loading instanceof Loading.Loaded loaded)) {
            return refuse(file, ((Loading.Broken) loading).problems());
        }
        if (!ConfigFiles.isDemo(file)
                && ConfigFiles.isDemo(loaded.config().dataDir().resolve("tallygate.yaml"))) {
            return Terminal.fail(
                    err, Exit.CONFIG, message("serve.demo-data", loaded.config().dataDir()));
        }
        ProviderLoader providers = ProviderLoader.beside(file);
        if (!providers.problems().isEmpty()) {
            return refuse(file, providers.problems());
        }
        EndpointBindings bindings = EndpointBindings.of(loaded.config().endpoints(), providers.providers());
        if (!bindings.problems().isEmpty()) {
            return refuse(file, bindings.allProblems());
        }
        var fileProblems = ClientOptionsLoader.problems(loaded.config());
        if (!fileProblems.isEmpty()) {
            return refuse(file, fileProblems);
        }
        loaded.warnings().forEach(warning -> log.warn("{}", warning));
        LocalSteps.warnings(loaded.config().sagas()).forEach(warning -> log.warn("{}", warning));
        RoutingWarnings.of(loaded.config(), bindings).forEach(warning -> log.warn("{}", warning));
        try (DataDirLock lock = DataDirLock.take(loaded.config().dataDir());
                DatabaseSource database =
                        DatabaseSource.of(loaded.config(), lock, Distribution.home(), new StartProgress(out))) {
            return serve(loaded, bindings, database, origin);
        }
    }

    /** Where the configuration came from, and what the demo adds. */
    private record Origin(Path file, Map<String, String> environment, Optional<Demo> demo) {
        static Origin ofDemo(Path file, Demo demo) {
            if (!ConfigFiles.isDemo(file)) {
                throw new IllegalStateException(
                        file + " is not recognized as the demo's, so overrides would apply to it");
            }
            return new Origin(file, ConfigFiles.environment(file), Optional.of(demo));
        }

        Loading load() {
            return GatewayConfig.load(file, environment);
        }
    }

    private int refuse(Path file, List<Problem> problems) {
        problems.forEach(problem -> err.println(file + ": " + problem));
        return Terminal.fail(err, Exit.CONFIG, message("serve.invalid-config", problems.size(), file));
    }

    private int serve(Loading.Loaded loaded, EndpointBindings bindings, DatabaseSource database, Origin origin)
            throws IOException, InterruptedException {
        if (origin.demo().isPresent()) {
            origin.demo().get().openServices(database.settings());
        }
        PrometheusMeterRegistry meters = meters(loaded.config().tracing().isPresent());
        RuntimeContext runtime = new RuntimeContext(
                        Clock.systemUTC(),
                        System::nanoTime,
                        () -> ThreadLocalRandom.current().nextLong(),
                        meters)
                .withOutbound(ClientOptionsLoader.load(loaded.config().outbound()));
        SecureRandom secure = new SecureRandom();
        String token = ManagementToken.of(loaded.config().dataDir(), secure);
        Database stores = Database.open(database.settings(), PrivacyFactory.keys(loaded.config()), System::nanoTime);
        Spans traces = loaded.config()
                .tracing()
                .map(tracing -> exporter(tracing, runtime))
                .orElse(Spans.NONE);
        Gateway gateway = Gateway.listen(loaded, bindings, stores, runtime.tracing(traces));
        gateway.setWarmingUp(true);
        gateway.setLoadingHistory(origin.demo().isPresent());
        ManagementListener listener =
                ManagementListener.of(loaded.config().server().management());
        Supplier<Management.Reload> reload = () -> reload(gateway, listener, origin);
        AdminModule admin = gateway.adminModule(
                new Management(gateway::health, meters::scrape, reload, token), new CandidateKeys(origin.file()));
        var jobs = runtime.newScheduler();
        if (loaded.config().mode() == Mode.DEVELOPMENT && origin.demo().isEmpty()) {
            runtime.traffic().start(jobs);
        }
        jobs.schedule("key-expiry", Duration.ofMinutes(1), admin::checkKeyExpiry);
        scheduleCertificateRenewal(jobs, gateway, listener);
        try (traces;
                WebServer management = listener.start(admin.dispatcher(token))) {
            SighupHandler.listen(() -> {
                Management.Reload result = reload.get();
                log.debug("reload by signal: {}", result);
            });
            DatabaseStartup startup = new DatabaseStartup(gateway, stores, loaded.config(), runtime.clock(), isPaused);
            int exit = startup.awaitOpen(stopRequested, err);
            if (exit == Exit.OK) {
                jobs.schedule("token-expiry", Duration.ofMinutes(1), admin::checkTokenExpiry);
                // Real webhooks warm the JVM up as well, and must not compete with generated ones.
                new WarmUp(runtime)
                        .run(
                                WarmUpPlan.of(loaded.config()),
                                loaded.config().warmUp(),
                                () -> stopRequested.getCount() == 0
                                        || gateway.intake().hasAcknowledgedAny());
            }
            if (exit == Exit.OK && stopRequested.getCount() > 0) {
                gateway.setWarmingUp(false);
                Banner banner = new Banner(out, loaded.config(), gateway.callbackPort(), management.port());
                Optional<String> unpaidOrder = Optional.empty();
                if (origin.demo().isPresent() && !isPaused) {
                    unpaidOrder = origin.demo()
                            .get()
                            .playHistory(banner.callbacks(), banner.management(), bindings, stores, stopRequested);
                }
                gateway.setLoadingHistory(false);
                banner.printAddresses(origin.file(), origin.demo().isPresent(), unpaidOrder);
                printFirstPassword(admin, banner, origin, stopRequested);
                out.flush();
                // The demo's invented history would push its address and password off the screen.
                origin.demo().ifPresent(_ -> runtime.traffic().start(jobs));
                stopRequested.await();
            }
            jobs.close();
            gateway.drain();
            runtime.traffic().summarize();
            return exit;
        }
    }

    /** Retries, because a database failure right after startup must not stop a node that is already serving. */
    private static void printFirstPassword(
            AdminModule console, Banner banner, Origin origin, CountDownLatch stopRequested)
            throws InterruptedException {
        boolean isStopRequested = false;
        while (!isStopRequested) {
            try {
                console.firstAdmin()
                        .or(() -> origin.demo().flatMap(_ -> console.renewFirstPassword()))
                        .ifPresentOrElse(
                                password -> banner.printPassword(
                                        password, origin.demo().isPresent(), origin.file()),
                                () -> banner.printPasswordReset(origin.file()));
                return;
            } catch (StoreException e) {
                log.warn("kind={} Could not check for the first user; retrying in 2 s", e.kind());
                isStopRequested = stopRequested.await(2, TimeUnit.SECONDS);
            }
        }
    }

    private static void scheduleCertificateRenewal(JobScheduler jobs, Gateway gateway, ManagementListener listener) {
        Supplier<ServerConfig> server = () -> gateway.configuration().config().server();
        var callbacks = new CertificateRenewal(() -> server.get().callbacks().tls(), gateway::reloadCertificate);
        var management = new CertificateRenewal(() -> server.get().management().tls(), listener::reloadCertificate);
        jobs.schedule("tls-renewal", CertificateRenewal.INTERVAL, () -> {
            callbacks.check();
            management.check();
        });
    }

    private static Management.Reload reload(Gateway gateway, ManagementListener listener, Origin origin) {
        listener.reloadCertificate();
        return gateway.reload(origin.load(), ProviderLoader.beside(origin.file()));
    }

    private static Spans exporter(TracingConfig config, RuntimeContext runtime) {
        var collector = new OtlpSpans.Collector(
                config.endpoint(), config.authorization().map(Secret::reveal).orElse(""), config.sampleOneIn());
        return new OtlpSpans(
                collector,
                ProcessInfo.nodeName(),
                ProcessInfo.version(),
                runtime.meters(),
                runtime.clock(),
                runtime.nanos());
    }

    private static PrometheusMeterRegistry meters(boolean hasTraces) {
        PrometheusMeterRegistry meters = hasTraces
                ? new PrometheusMeterRegistry(
                        PrometheusConfig.DEFAULT,
                        new PrometheusRegistry(),
                        io.micrometer.core.instrument.Clock.SYSTEM,
                        new Exemplars())
                : new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new ClassLoaderMetrics().bindTo(meters);
        new JvmMemoryMetrics().bindTo(meters);
        new JvmThreadMetrics().bindTo(meters);
        new ProcessorMetrics().bindTo(meters);
        new UptimeMetrics().bindTo(meters);
        FunctionCounter.builder(
                        "tallygate.log.dropped", DroppingAsyncAppender.class, _ -> DroppingAsyncAppender.dropped())
                .description("Log lines dropped because the log's reader was blocked.")
                .register(meters);
        new FileDescriptorMetrics().bindTo(meters);
        JvmGcMetrics collectors = new JvmGcMetrics();
        collectors.bindTo(meters);
        return meters;
    }
}
