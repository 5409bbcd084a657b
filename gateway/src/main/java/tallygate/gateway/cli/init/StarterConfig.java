package tallygate.gateway.cli.init;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.catalog.BookingSettings;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.Mode;
import tallygate.config.StatementConfig;
import tallygate.config.source.Problem;
import tallygate.config.text.Messages;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.Secrets;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.cli.support.TrialCredentials;
import tallygate.gateway.task.routing.EventSelector;

/** The files that {@code init} writes: a configuration with one endpoint and route per provider, and its secrets. */
final class StarterConfig {
    static final String RECEIVER_SECRET = "secrets/receiver";
    static final String HANDLER_PASSWORD = "secrets/handler-database-password";
    static final String ALERT_URL = "secrets/alert-url";
    static final String HEARTBEAT_URL = "secrets/heartbeat-url";
    static final String PAYLOAD_KEY = "secrets/payload-key";
    static final String DATABASE_SCRIPT = "secrets/database.sql";

    /** The existing configuration cannot take the new sections. */
    static final class MergeException extends IOException {
        private static final long serialVersionUID = 1L;

        MergeException(String message) {
            super(message);
        }
    }

    private final Path file;
    private final boolean isNew;
    private final StringBuilder statements = new StringBuilder();
    private final Installation installation;
    private final SecureRandom random;
    private final StringBuilder endpoints = new StringBuilder();
    private final StringBuilder routes = new StringBuilder();
    private final Map<String, String> secrets = new LinkedHashMap<>();

    StarterConfig(Path file, Installation installation, SecureRandom random) {
        this.file = file;
        this.isNew = !Files.exists(file);
        this.installation = installation;
        this.random = random;
        String password = "Tg-" + Secrets.hex(random, 16); // satisfies MySQL's default password policy
        secrets.put("secrets/database-password", password);
        secrets.put(DATABASE_SCRIPT, """
            CREATE DATABASE %s CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
            CREATE USER 'tallygate'@'%%' IDENTIFIED BY '%s';
            %s
            """.formatted(installation.schema(), password, installation.grant()));
        if (!isNew || Files.exists(file.resolveSibling("secrets/database-password"))) {
            secrets.clear(); // all providers share the database and the receiver's secret
        }
        if (isNew) {
            addSecret(PAYLOAD_KEY, Secrets.payloadKey(random));
        }
    }

    /** A secret that is already stored stays as it is. */
    void addSecret(String name, String value) {
        if (!Files.exists(file.resolveSibling(name))) {
            secrets.putIfAbsent(name, value);
        }
    }

    void addEndpoint(EndpointKeys keys, Mode mode) {
        String name = keys.name();
        String provider = keys.provider();
        Map<CredentialKey, String> values = keys.values();
        endpoints.append("  - name: %1$s\n    provider: %2$s\n    route: %1$s\n".formatted(name, provider));
        if (mode == Mode.PRODUCTION && keys.setsLiveEnvironment()) {
            values.keySet().removeIf(key -> key.name().equals("environment"));
        }
        values.forEach(
                (key, value) -> endpoints.append("    %s: %s\n".formatted(key.name(), written(keys, key, value))));
        endpoints.append("    # %s\n"
                .formatted(message(
                        "init.comment.keys",
                        keys.all().stream()
                                .filter(key -> !values.containsKey(key))
                                .map(CredentialKey::name)
                                .collect(Collectors.joining(", ")))));
        if (provider.equals("stripe")) {
            endpoints.append("    # order-field: customer  # %s\n".formatted(text("init.comment.subscriptions")));
        }
        keys.warnings().forEach(warning -> endpoints.append("    # " + warning + "\n"));
        String format = switch (provider) {
            case "wechatpay-v2", "wechatpay-v3", "wechatpay-v3-sm" -> "wechat";
            case "paypal-ipn" -> "paypal";
            case "mollie-legacy" -> "mollie";
            default -> provider;
        };
        if (!StatementConfig.FORMATS.contains(format) || format.equals("csv")) {
            statements.append("  # %s: %s\n".formatted(name, text("init.comment.no-statement")));
        } else {
            statements.append("  %s: { format: %s }  # %s\n".formatted(name, format, text("init.comment.statement")));
        }
    }

    private String written(EndpointKeys keys, CredentialKey key, String value) {
        String secretFile = keys.secretFile(key);
        if ((key.kind() == CredentialKey.Kind.PLAIN || value.equals(BookingSettings.DECLINED))
                && keys.isSupplied(key)
                && !Files.exists(file.resolveSibling(secretFile))) {
            return (value.matches("[a-z]+") ? value : ConfigFiles.scalar(value))
                    + (key.name().equals("environment") && value.equals("test")
                            ? "  # " + message("init.comment.environment")
                            : "");
        }
        addSecret(secretFile, value);
        String reference = "\"${file:" + secretFile + "}\"";
        return key.kind().isById()
                ? "{ " + keys.id(key).map(ConfigFiles::scalar).orElse(TrialCredentials.KEY_ID) + ": " + reference + " }"
                : reference;
    }

    void addLogRoute(String name) {
        routes.append("  %s:\n    handler: { kind: log }\n".formatted(name));
    }

    void addLocalRoute(String name, String className, boolean usesEmbeddedSchema) {
        String database = "{}  # " + text("init.comment.handler-database");
        if (!usesEmbeddedSchema) {
            addSecret(HANDLER_PASSWORD, "Tg-" + Secrets.hex(random, 16));
            database = "{ url: \"jdbc:mysql://127.0.0.1:3306/shop\", username: shop, password: \"${file:%s}\" }"
                    .formatted(HANDLER_PASSWORD);
        }
        routes.append("""
              %s:
                handler:
                  kind: local
                  class: %s
                  database: %s
            """.formatted(name, ConfigFiles.scalar(className), database));
    }

    void addEnvelopeRoute(String name, URI receiver) {
        addSecret(RECEIVER_SECRET, "whsec_" + Secrets.hex(random, 24));
        routes.append(
                "  %s:\n%s      secret: \"${file:%s}\"\n".formatted(name, delivery(receiver, false), RECEIVER_SECRET));
    }

    /** @param withheldTypes event types that are booked but not forwarded */
    void addForwardingRoute(EndpointKeys keys, URI shop, List<String> withheldTypes) {
        routes.append("  %s:\n".formatted(keys.name()));
        if (!withheldTypes.isEmpty()) {
            routes.append("    # %s\n    events: [%s]\n"
                    .formatted(
                            text("init.comment.withheld"),
                            withheldTypes.stream()
                                    .map(type -> ConfigFiles.scalar(EventSelector.EXCEPT_PREFIX + type))
                                    .collect(Collectors.joining(", "))));
        }
        routes.append(delivery(
                        shop,
                        keys.provider().equals("stripe") && shop.toString().contains("wc-api")))
                .append("      format: original\n");
    }

    private static String delivery(URI receiver, boolean excludes204) {
        return "    handler:\n      kind: http\n      url: %s\n".formatted(ConfigFiles.scalar(receiver))
                + (excludes204
                        ? "      success-when: { status: [200, 201, 202] }  # " + text("init.comment.success") + "\n"
                        : "");
    }

    boolean isNew() {
        return isNew;
    }

    /** Only a new configuration gets the key. */
    boolean lacksPublicUrl() {
        return GatewayConfig.load(file, System.getenv()) instanceof Loading.Loaded loaded
                && loaded.config().server().callbacks().publicUrl().isEmpty();
    }

    static String text(String key, Object... arguments) {
        return Messages.of("golive", Terminal.language()).get(key, arguments);
    }

    /** Writes all files or none. It adds to an existing configuration, and never overwrites a secret. */
    void write() throws IOException {
        List<Path> written = new ArrayList<>();
        try {
            Files.createDirectories(file.resolveSibling("secrets"));
            for (var secret : secrets.entrySet()) {
                Path target = file.resolveSibling(secret.getKey());
                Secrets.write(target, secret.getValue());
                written.add(target);
            }
            if (isNew) {
                written.add(Files.createFile(file));
            }
            Files.writeString(file, isNew ? yaml() : merged());
        } catch (IOException e) {
            for (Path path : written) {
                Files.deleteIfExists(path);
            }
            throw e;
        }
    }

    private String merged() throws IOException {
        String before = Files.readString(file);
        String after = append(append(before, "endpoints", endpoints), "routes", routes);
        if (!hasNoStatements()) {
            after = append(after, "statements", statements);
        }
        // This shell may lack secrets that the file names, so only new problems count.
        List<String> known = problems(before).stream().map(Problem::text).toList();
        for (Problem problem : problems(after)) {
            if (!known.contains(problem.text())) {
                throw new MergeException(problem.toString());
            }
        }
        return after;
    }

    private boolean hasNoStatements() {
        return statements.toString().lines().allMatch(line -> line.strip().startsWith("#"));
    }

    private static String append(String yaml, String section, StringBuilder entries) throws MergeException {
        return YamlSections.append(yaml, section, entries.toString().indent(-2))
                .orElseThrow(() -> new MergeException(text("init.not-block", section)));
    }

    private List<Problem> problems(String yaml) {
        return GatewayConfig.parse(yaml, file.toAbsolutePath().resolveSibling("."), System.getenv())
                        instanceof Loading.Broken broken
                ? broken.problems()
                : List.of();
    }

    private String yaml() {
        String database = """
            database:
              %s
              username: tallygate
              password: ${file:secrets/database-password}
            """.formatted(installation.databaseYaml());
        // A published port does not reach a container's loopback address.
        String host = Distribution.isImage() ? "0.0.0.0" : "127.0.0.1";
        String channels = "channels: [{ name: on-call, kind: %s, url: \"${file:%s}\" }]"
                .formatted(installation.alertKind().orElse("slack"), ALERT_URL);
        String heartbeat = "heartbeat-url: ${file:" + HEARTBEAT_URL + "}  # " + text("init.comment.heartbeat");
        return """
            server:
              callbacks: { %sbind: "%s:8080" }  # %s
              management: { bind: "%s:8081", approvals: %s }  # %s
            data-dir: %s

            %s
            endpoints:
            %s
            routes:
            %s
            %sstatements:
            %s
            alerts:
              %s
              %s
              console-url: http://127.0.0.1:8081  # %s
              language: %s
              remind: 4h

            privacy: { keys: [{ id: first, key: "${file:%s}" }] }
            """.formatted(
                        installation.callbacksYaml(),
                        host,
                        message("init.comment.bind"),
                        host,
                        installation.requiresApprovals() ? "required" : "\"off\"",
                        text("init.comment.approvals"),
                        ConfigFiles.scalar(installation.dataDir()),
                        installation.hasDatabaseServer()
                                ? database
                                : (message("init.comment.database") + "\n" + database).replaceAll("(?m)^", "# "),
                        endpoints,
                        routes,
                        hasNoStatements() ? "# " : "",
                        statements,
                        installation.alertKind().isPresent()
                                ? channels
                                : "# " + text("init.comment.alerts") + "\n  # " + channels,
                        secrets.containsKey(HEARTBEAT_URL) || Files.exists(file.resolveSibling(HEARTBEAT_URL))
                                ? heartbeat
                                : "# " + heartbeat,
                        text("init.comment.console-url"),
                        Terminal.language().locale().getLanguage(),
                        PAYLOAD_KEY);
    }
}
