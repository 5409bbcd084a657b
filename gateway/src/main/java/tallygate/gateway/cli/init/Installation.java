package tallygate.gateway.cli.init;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What {@code init} writes outside endpoints and routes.
 *
 * @param isProduction uses the database server, encrypts payloads and trusts a proxy on this host
 * @param alertKind of the channel whose URL is in {@link StarterConfig#ALERT_URL}
 */
record Installation(
        boolean isProduction,
        Path dataDir,
        Optional<String> alertKind,
        boolean requiresApprovals,
        Optional<URI> publicUrl) {}
