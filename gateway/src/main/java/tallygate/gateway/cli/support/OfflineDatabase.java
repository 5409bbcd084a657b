package tallygate.gateway.cli.support;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.query.ApiQueries;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.source.Problems;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.PrivacyFactory;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.confirm.CertificateCache;
import tallygate.gateway.database.Database;
import tallygate.gateway.embedded.DataDirLock;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.node.NodeLease;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.node.ProcessInfo;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskIds;

/**
 * Direct database access for commands. An external database is shared with running gateways; an embedded one is started
 * here and must not be running.
 */
public final class OfflineDatabase implements AutoCloseable {
    private static final Duration LEASE_DURATION = Duration.ofHours(1);

    private final GatewayConfig config;
    private EndpointBindings bindings;
    /** Stops the embedded database, if one was started. */
    private final Runnable onClose;

    private final Database stores;
    private Problems unavailable = new Problems();
    private @Nullable NodeLease lease;
    private @Nullable TaskIds ids;

    private OfflineDatabase(
            GatewayConfig config, EndpointBindings bindings, DatabaseSettings settings, Runnable onClose) {
        this.config = config;
        this.bindings = bindings;
        this.onClose = onClose;
        this.stores = Database.open(settings.forCommand(), PrivacyFactory.keys(config), System::nanoTime);
    }

    /** What is wrong with the configuration, or the open database. */
    public sealed interface Opened {
        record Open(OfflineDatabase database) implements Opened {}

        record Broken(List<String> problems) implements Opened {}
    }

    /**
     * @param callsApi selects the endpoints whose provider the command may call; only their secrets are required
     * @throws tallygate.gateway.embedded.EmbeddedException when the embedded database runs already
     * @throws tallygate.gateway.runtime.StoreException when the database does not answer
     */
    public static Opened open(Path file, BiPredicate<GatewayConfig, EndpointConfig> callsApi, PrintWriter progress) {
        var unavailable = new Problems();
        Loading loading = ConfigFiles.loadWithoutSecrets(file, unavailable);
        if (!(loading instanceof Loading.Loaded loaded)) {
            return new Opened.Broken(((Loading.Broken) loading)
                    .problems().stream().map(Object::toString).toList());
        }
        List<EndpointConfig> complete = new ArrayList<>();
        for (EndpointConfig endpoint : loaded.config().endpoints()) {
            String path = "endpoints." + endpoint.name();
            if (!unavailable.touch(path)) {
                complete.add(endpoint);
            } else if (callsApi.test(loaded.config(), endpoint) && hasApiCredentials(endpoint)) {
                return new Opened.Broken(unavailable.inOrder().stream()
                        .filter(problem -> problem.path().startsWith(path + "."))
                        .map(problem -> Terminal.message("config.needed-for-api", problem))
                        .toList());
            }
        }
        ProviderLoader own = ProviderLoader.beside(file);
        EndpointBindings bindings =
                EndpointBindings.of(complete, own.providers()).withDownloaded(loaded.config());
        OfflineDatabase database = connect(loaded.config(), bindings, progress);
        database.unavailable = unavailable;
        DatabaseSource.followPassword(loaded, database.stores);
        try {
            database.stores.connections().migrate();
            Optional<String> fault = database.stores.vault().prepare();
            if (fault.isPresent()) {
                database.close();
                return new Opened.Broken(List.of(fault.get()));
            }
            complete.stream()
                    .filter(endpoint -> callsApi.test(loaded.config(), endpoint))
                    .forEach(endpoint -> database.downloadCertificates(endpoint, progress));
            return new Opened.Open(database);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** The command may run where no gateway has cached them. Only the gateway writes to the cache. */
    private void downloadCertificates(EndpointConfig endpoint, PrintWriter progress) {
        Optional<CertificateSource> source = bindings.apiCertificates(endpoint.name());
        if (source.isEmpty()) {
            return;
        }
        try {
            switch (source.get().fetch("", runtime().queryTools())) {
                case CertificateSource.Fetched.Certificates(List<String> pems) -> {
                    var cache = new CertificateCache(config.dataDir());
                    bindings = bindings.with(
                            List.of(endpoint),
                            name -> Stream.concat(cache.read(name).stream(), pems.stream())
                                    .toList());
                }
                case CertificateSource.Fetched.Failed failed ->
                    progress.println(Terminal.message(
                            "config.no-certificates",
                            endpoint.name(),
                            failed.why().english()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean hasApiCredentials(EndpointConfig endpoint) {
        return EndpointBindings.apiClients(endpoint).state().isPresent()
                || ApiQueries.keys(endpoint.provider()).stream()
                        .anyMatch(key -> key.kind() != CredentialKey.Kind.PLAIN
                                && endpoint.credentials().value(key.name()).isPresent());
    }

    private static OfflineDatabase connect(GatewayConfig config, EndpointBindings bindings, PrintWriter progress) {
        Optional<DatabaseSettings> external = DatabaseSource.external(config);
        if (external.isPresent()) {
            return new OfflineDatabase(config, bindings, external.get(), () -> {});
        }
        DataDirLock lock = DataDirLock.take(config.dataDir());
        try {

            DatabaseSource source = DatabaseSource.of(config, lock, Distribution.home(), new StartProgress(progress));
            return new OfflineDatabase(config, bindings, source.settings(), () -> {
                source.close();
                lock.close();
            });
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Whether a secret at or below this path could not be read, so that {@link #config} holds a stand-in. */
    public boolean lacksSecret(String path) {
        return unavailable.touch(path);
    }

    public GatewayConfig config() {
        return config;
    }

    public EndpointBindings bindings() {
        return bindings;
    }

    public Database stores() {
        return stores;
    }

    public ConfiguredAccounts accounts() {
        return new ConfiguredAccounts(this::config, this::bindings);
    }

    /** A runtime with the configured outbound settings, whose metrics are discarded. */
    public RuntimeContext runtime() {
        return new RuntimeContext(Clock.systemUTC(), System::nanoTime, new SecureRandom(), new SimpleMeterRegistry())
                .withOutbound(ClientOptionsLoader.load(config.outbound()));
    }

    public ReconciliationFactory reconciliation() {
        return new ReconciliationFactory(this::config, this::bindings, stores, ids()::next, runtime());
    }

    /** Generates ids under a node number that is leased until {@link #close}. */
    private TaskIds ids() {
        if (ids == null) {
            lease = stores.nodes()
                    .join(
                            new NodeStore.Registration(
                                    "command/" + ProcessHandle.current().pid(), ProcessInfo.version(), ""),
                            LEASE_DURATION);
            ids = new TaskIds(lease.node(), lease.idFloorMillis(), Clock.systemUTC());
        }
        return ids;
    }

    @Override
    public void close() {
        NodeLease held = lease;
        TaskIds made = ids;
        if (held != null && made != null) {
            stores.nodes().leave(held, made.highWaterMillis());
        }
        stores.close();
        onClose.run();
    }
}
