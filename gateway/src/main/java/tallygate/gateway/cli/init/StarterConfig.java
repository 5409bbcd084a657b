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
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.source.Problem;
import tallygate.config.text.Messages;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Secrets;
import tallygate.gateway.cli.support.Terminal;

/** The files that {@code init} writes: a configuration with one endpoint and route per provider, and its secrets. */
final class StarterConfig {
    static final String RECEIVER_SECRET = "secrets/receiver";
    static final String DATABASE_SCRIPT = "secrets/database.sql";
    static final String GRANT =
            "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, CREATE VIEW ON tallygate.* TO 'tallygate'@'%';";

    /** About 87 hours, so that a receiver that breaks on Friday evening can be repaired on Monday. */
    private static final String RETRY_SCHEDULE =
            "[1s, 4s, 16s, 64s, 5m, 30m, 2h, 4h, 8h, 12h, 12h, 12h, 12h, 12h, 12h]";

    private static final Set<String> STATEMENT_FORMATS =
            Set.of("stripe", "paypal", "adyen", "alipay", "unionpay", "wechat");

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
    private final boolean forwardsOriginal;
    private final StringBuilder endpoints = new StringBuilder();
    private final StringBuilder routes = new StringBuilder();
    private final Map<String, String> secrets = new LinkedHashMap<>();

    StarterConfig(Path file, boolean forwardsOriginal, SecureRandom random) {
        this.file = file;
        this.isNew = !Files.exists(file);
        this.forwardsOriginal = forwardsOriginal;
        String password = "Tg-" + Secrets.hex(random, 16); // satisfies MySQL's default password policy
        secrets.put("secrets/database-password", password);
        secrets.put(DATABASE_SCRIPT, """
            CREATE DATABASE tallygate CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
            CREATE USER 'tallygate'@'%%' IDENTIFIED BY '%s';
            %s
            """.formatted(password, GRANT));
        if (!isNew || Files.exists(file.resolveSibling("secrets/database-password"))) {
            secrets.clear(); // all providers share the database and the receiver's secret
        }
        if (!forwardsOriginal && !Files.exists(file.resolveSibling(RECEIVER_SECRET))) {
            secrets.put(RECEIVER_SECRET, "whsec_" + Secrets.hex(random, 24));
        }
    }

    static String secretFile(String provider, CredentialKey key) {
        return "secrets/" + provider + "." + key.name();
    }

    void add(ProviderDefinition provider, TrialCredentials credentials, URI receiver) {
        String name = provider.name();
        endpoints.append("  - name: %1$s\n    provider: %1$s\n    route: %1$s\n    environment: test  # %2$s\n"
                .formatted(name, message("init.comment.environment")));
        credentials.values().forEach((key, value) -> {
            secrets.put(secretFile(name, key), value);
            String reference = "\"${file:" + secretFile(name, key) + "}\"";
            endpoints.append("    %s: %s\n"
                    .formatted(
                            key.name(),
                            key.kind().isById()
                                    ? "{ " + TrialCredentials.KEY_ID + ": " + reference + " }"
                                    : reference));
        });
        endpoints.append("    # %s\n"
                .formatted(message(
                        "init.comment.keys",
                        Providers.endpointKeys(provider).stream()
                                .filter(key -> !credentials.values().containsKey(key)
                                        && !key.name().equals("environment"))
                                .map(CredentialKey::name)
                                .collect(Collectors.joining(", ")))));
        credentials
                .provider()
                .ifPresent(bound -> bound.warnings().forEach(warning -> endpoints.append("    # " + warning + "\n")));
        String format = name.startsWith("wechatpay-") ? "wechat" : name;
        statements.append(
                STATEMENT_FORMATS.contains(format)
                        ? "  %s: { format: %s }  # %s\n".formatted(name, format, text("init.comment.statement"))
                        : "  # %s: %s\n".formatted(name, text("init.comment.no-statement")));
        routes.append(
                "  %s:\n    effects: every-event\n    # %s\n    retry: { schedule: %s }\n    handler:\n      kind: http\n      url: %s\n"
                        .formatted(name, text("init.comment.retry"), RETRY_SCHEDULE, ConfigFiles.scalar(receiver)));
        if (forwardsOriginal) {
            routes.append("      format: original\n");
            credentials
                    .acknowledgement()
                    .ifPresent(body -> routes.append("      success-when: { body: \"%s\" }\n".formatted(body)));
        } else {
            routes.append("      secret: \"${file:%s}\"\n".formatted(RECEIVER_SECRET));
        }
    }

    boolean isNew() {
        return isNew;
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
        return """
            server:
              callbacks: { bind: "127.0.0.1:8080" }  # %s
              management: { bind: "127.0.0.1:8081" }
            data-dir: %s

            # %s
            # database:
            #   url: jdbc:mysql://127.0.0.1:3306/tallygate
            #   username: tallygate
            #   password: ${file:secrets/database-password}

            endpoints:
            %s
            routes:
            %s
            %sstatements:
            %s
            alerts:
              # %s
              # channels: [{ name: on-call, kind: slack, url: "${file:secrets/alert-url}" }]
              remind: 4h
            """.formatted(
                        message("init.comment.bind"),
                        ConfigFiles.scalar(file.toAbsolutePath().resolveSibling("tallygate-data")),
                        message("init.comment.database"),
                        endpoints,
                        routes,
                        hasNoStatements() ? "# " : "",
                        statements,
                        text("init.comment.alerts"));
    }
}
