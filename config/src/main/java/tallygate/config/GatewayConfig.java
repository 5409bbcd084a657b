package tallygate.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.source.Problems;

/**
 * The whole configuration. Components receive only their own section.
 *
 * @param dataDir as configured; relative paths start at the working directory
 * @param endpoints each refers to one of {@code routes}, unless loading failed
 * @param routes by name, in file order
 * @param statements by provider account
 */
public record GatewayConfig(
        ServerConfig server,
        DatabaseConfig database,
        Path dataDir,
        Mode mode,
        List<EndpointConfig> endpoints,
        Map<String, RouteConfig> routes,
        WorkConfig work,
        DedupConfig dedup,
        RetentionConfig retention,
        Map<String, StatementConfig> statements,
        AskingConfig asking,
        IngestConfig ingest,
        AlertsConfig alerts,
        SagasConfig sagas,
        PrivacyConfig privacy,
        Optional<TracingConfig> tracing,
        OutboundConfig outbound) {
    private static final Key<Path> DATA_DIR = Key.of(
                    "gateway.data-dir", Kinds.path(BilingualText.of("gateway.data-dir.format")))
            .or("./data")
            .atRestart()
            .ofNode();
    private static final Key<Mode> MODE =
            Key.optional("gateway.mode", Kinds.choice(Mode.class)).atRestart();

    static final Group GROUP = Group.of("", "gateway.section", DATA_DIR, MODE)
            .with(
                    Group.Branch.one("server", ServerConfig.GROUP),
                    Group.Branch.one("database", DatabaseConfig.GROUP),
                    Group.Branch.list("endpoints", EndpointConfig.GROUP),
                    Group.Branch.map("routes", RouteConfig.GROUP),
                    Group.Branch.one("work", WorkConfig.GROUP),
                    Group.Branch.one("dedup", DedupConfig.GROUP),
                    Group.Branch.one("retention", RetentionConfig.GROUP),
                    Group.Branch.map("statements", StatementConfig.GROUP),
                    Group.Branch.one("asking", AskingConfig.GROUP),
                    Group.Branch.one("ingest", IngestConfig.GROUP),
                    Group.Branch.one("alerts", AlertsConfig.GROUP),
                    Group.Branch.one("sagas", SagasConfig.GROUP),
                    Group.Branch.one("outbound", OutboundConfig.GROUP),
                    Group.Branch.one("privacy", PrivacyConfig.GROUP),
                    Group.Branch.one("tracing", TracingConfig.GROUP));

    public GatewayConfig {
        endpoints = List.copyOf(endpoints);
        routes = Collections.unmodifiableMap(new LinkedHashMap<>(routes));
        statements = Collections.unmodifiableMap(new LinkedHashMap<>(statements));
    }

    /** The routes whose handler names the saga. */
    public List<String> routesOfSaga(String saga) {
        return routes.values().stream()
                .filter(route -> route.handler().equals(new SagaHandlerConfig(saga)))
                .map(RouteConfig::name)
                .toList();
    }

    /** The endpoints that feed one of those routes. */
    public List<EndpointConfig> endpointsOfSaga(String saga) {
        return endpoints.stream()
                .filter(endpoint -> routesOfSaga(saga).stream().anyMatch(endpoint::feeds))
                .toList();
    }

    /** Loads a file and applies the overrides in the environment. */
    public static Loading load(Path file, Map<String, String> environment) {
        return new ConfigLoader(environment).load(file);
    }

    /**
     * Loads a file for a command that only works on the database. Unavailable secrets of providers, receivers and alert
     * channels get stand-ins, which must never be used to verify, sign or connect.
     *
     * @param unavailable receives a problem for each stand-in
     */
    public static Loading loadWithoutSecrets(Path file, Map<String, String> environment, Problems unavailable) {
        return new ConfigLoader(environment).loadWithoutSecrets(file, unavailable);
    }

    /**
     * Loads a configuration that is not in a file.
     *
     * @param folder where relative paths in {@code ${file:…}} begin
     */
    public static Loading parse(String yaml, Path folder, Map<String, String> environment) {
        return new ConfigLoader(environment).parse(yaml, folder);
    }

    /** The time limit of the warm-up; with zero it ends at its first delivery. */
    public Duration warmUp() {
        return server.warmUp().orElse(mode == Mode.PRODUCTION ? Duration.ofSeconds(9) : Duration.ZERO);
    }

    /** Returns the endpoint's main route. */
    public RouteConfig routeOf(EndpointConfig endpoint) {
        return Optional.ofNullable(routes.get(endpoint.route()))
                .orElseThrow(() -> new IllegalArgumentException("no route " + endpoint.route()));
    }

    /** Takes the reloadable settings from {@code next} and keeps the rest. */
    GatewayConfig withLivePartsOf(GatewayConfig next) {
        CallbacksConfig reloaded = next.server.callbacks();
        var callbacks = new CallbacksConfig(
                server.callbacks().bind(),
                reloaded.tls(),
                reloaded.proxyProtocol(),
                reloaded.trustedProxies(),
                reloaded.limits().withResponseDeadlineOf(server.callbacks().limits()),
                next.server.callbacks().publicUrl());
        return new GatewayConfig(
                new ServerConfig(callbacks, server.management(), next.server.drain(), server.warmUp()),
                database.withLivePartsOf(next.database),
                dataDir,
                mode,
                next.endpoints,
                next.routes,
                work,
                dedup,
                retention,
                next.statements,
                next.asking,
                ingest,
                next.alerts,
                next.sagas,
                privacy,
                tracing,
                outbound);
    }

    static GatewayConfig from(Section section) {
        ServerConfig server = section.one("server", ServerConfig::from);
        Section databaseKeys = section.one("database", keys -> keys);
        DatabaseConfig database = DatabaseConfig.from(databaseKeys);
        Path dataDir = section.value(DATA_DIR);
        Mode mode = section.optional(MODE, () -> database.isEmbedded() ? Mode.DEVELOPMENT : Mode.PRODUCTION);
        section.reading().setProduction(mode == Mode.PRODUCTION);
        if (database.location() instanceof DatabaseConfig.Location.External external) {
            NetworkTrust.checkDatabase(databaseKeys, external.url());
        }
        List<EndpointConfig> endpoints = section.list("endpoints", endpoint -> EndpointConfig.from(endpoint, mode));
        SagasConfig sagas = section.one("sagas", SagasConfig::from);
        Map<String, RouteConfig> routes = section.map("routes", (name, route) -> RouteConfig.from(name, route, sagas));
        WorkConfig work = section.one("work", keys -> WorkConfig.from(keys, routes.values()));
        DedupConfig dedup = section.one("dedup", DedupConfig::from);
        RetentionConfig retention = section.one("retention", RetentionConfig::from);
        Map<String, StatementConfig> statements = section.map("statements", StatementConfig::from);
        statements.keySet().stream()
                .filter(account -> endpoints.stream()
                        .noneMatch(endpoint -> endpoint.account().equals(account)))
                .forEach(account -> section.warning(
                        "statements",
                        account + " is not an account of any endpoint, so its statements are not reconciled"));
        AskingConfig asking = section.one("asking", AskingConfig::from);
        IngestConfig ingest = section.one("ingest", IngestConfig::from);
        AlertsConfig alerts = section.one("alerts", AlertsConfig::from);
        sagas.validate(section, routes);
        if (mode == Mode.PRODUCTION && database.isEmbedded()) {
            section.problem(
                    "mode", "production needs database.url; to use the embedded database, set mode: development");
        }
        new CrossChecks(section, server).validate(endpoints, routes, work, dedup);
        return new GatewayConfig(
                server,
                database,
                dataDir,
                mode,
                endpoints,
                routes,
                work,
                dedup,
                retention,
                statements,
                asking,
                ingest,
                alerts,
                sagas,
                section.one("privacy", PrivacyConfig::from),
                section.optional("tracing", TracingConfig::from),
                section.one("outbound", OutboundConfig::from));
    }
}
