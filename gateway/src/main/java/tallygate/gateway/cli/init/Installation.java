package tallygate.gateway.cli.init;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.cli.support.ConfigFiles;

/**
 * What {@code init} writes outside endpoints and routes.
 *
 * @param isProduction uses the database server and trusts a proxy on this host
 * @param alertKind of the channel whose URL is in {@link StarterConfig#ALERT_URL}
 * @param settings values for some of {@link #SETTINGS}
 */
record Installation(
        boolean isProduction,
        Path dataDir,
        Optional<String> alertKind,
        boolean requiresApprovals,
        Optional<URI> publicUrl,
        Map<String, String> settings) {
    static final String DATABASE_URL = "database.url";
    static final String TRUSTED_PROXIES = "server.callbacks.trusted-proxies";
    static final String PROXY_PROTOCOL = "server.callbacks.proxy-protocol";

    /** The keys that depend on where the gateway runs, and that {@code --set} takes. */
    static final Set<String> SETTINGS = Set.of(DATABASE_URL, TRUSTED_PROXIES, PROXY_PROTOCOL);

    boolean hasDatabaseServer() {
        return isProduction || settings.containsKey(DATABASE_URL);
    }

    /** The database's name as SQL. */
    String schema() {
        String name = settings.getOrDefault(DATABASE_URL, "/tallygate")
                .replaceFirst("\\?.*", "")
                .replaceFirst(".*/", "");
        return name.equals("tallygate") ? name : "`" + name.replace("`", "``") + "`";
    }

    String grant() {
        return "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, CREATE VIEW ON " + schema()
                + ".* TO 'tallygate'@'%';";
    }

    String databaseYaml() {
        return "url: "
                + Optional.ofNullable(settings.get(DATABASE_URL))
                        .map(ConfigFiles::scalar)
                        .orElse("jdbc:mysql://127.0.0.1:3306/tallygate");
    }

    /** Entries of {@code server.callbacks} in flow style, each followed by a comma. */
    String callbacksYaml() {
        var yaml = new StringBuilder();
        publicUrl.ifPresent(url -> yaml.append("public-url: " + ConfigFiles.scalar(url) + ", "));
        if (settings.containsKey(TRUSTED_PROXIES)) {
            yaml.append(Stream.of(settings.get(TRUSTED_PROXIES).split(","))
                    .map(range -> ConfigFiles.scalar(range.strip()))
                    .collect(Collectors.joining(", ", "trusted-proxies: [", "], ")));
        } else if (isProduction) {
            yaml.append("trusted-proxies: [127.0.0.1/32], ");
        }
        if (settings.containsKey(PROXY_PROTOCOL)) {
            yaml.append("proxy-protocol: " + ConfigFiles.scalar(settings.get(PROXY_PROTOCOL)) + ", ");
        }
        return yaml.toString();
    }
}
