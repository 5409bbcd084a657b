package tallygate.config;

import java.time.Duration;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/**
 * Listeners, start-up and shutdown.
 *
 * @param warmUp empty for the default of the mode: see {@link GatewayConfig#warmUp()}
 */
public record ServerConfig(
        CallbacksConfig callbacks, ManagementConfig management, DrainConfig drain, Optional<Duration> warmUp) {
    private static final Key<Duration> WARM_UP = Key.optional("server.warm-up", Kinds.duration("0s", "1m"))
            .atRestart()
            .ofNode();

    static final Group GROUP = Group.of("server", "server.section", WARM_UP)
            .with(
                    Group.Branch.one("callbacks", CallbacksConfig.GROUP),
                    Group.Branch.one("management", ManagementConfig.GROUP),
                    Group.Branch.one("drain", DrainConfig.GROUP));

    static ServerConfig from(Section section) {
        var server = new ServerConfig(
                section.one("callbacks", CallbacksConfig::from),
                section.one("management", ManagementConfig::from),
                section.one("drain", DrainConfig::from),
                section.optional(WARM_UP));
        boolean isSamePort =
                server.callbacks().bind().port() == server.management().bind().port();
        if (isSamePort && server.callbacks().bind().port() != 0) {
            section.problem(
                    section.isWritten("management") ? "management" : "callbacks",
                    "callbacks and management both listen on port "
                            + server.callbacks().bind().port() + "; give them different ports");
        }
        return server;
    }
}
