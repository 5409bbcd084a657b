package tallygate.config;

import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.BindAddress;

/**
 * The listener for the console, API, metrics and health checks.
 *
 * @param oidc empty if only local users can sign in
 * @param requiresApproval whether sensitive actions need a second user
 */
public record ManagementConfig(
        BindAddress bind, Optional<TlsConfig> tls, Optional<OidcConfig> oidc, boolean requiresApproval) {
    private static final Key<BindAddress> BIND = Key.of("management.bind", Kinds.bind())
            .or("127.0.0.1:8081")
            .atRestart()
            .ofNode();

    private static final Key<String> APPROVALS = Key.of(
                    "management.approvals", Kinds.choice(List.of("required", "off")))
            .or("required")
            .atRestart();

    static final Group GROUP = Group.of("server.management", "management.section", BIND, APPROVALS)
            .with(Group.Branch.one("tls", TlsConfig.AT_RESTART.group()), Group.Branch.one("oidc", OidcConfig.GROUP));

    static ManagementConfig from(Section section) {
        BindAddress bind = section.value(BIND);
        Optional<TlsConfig> tls = section.optional("tls", TlsConfig.AT_RESTART::read);
        if (tls.isEmpty() && !bind.isLoopback()) {
            section.warning(
                    "bind",
                    "\"" + bind
                            + "\" is reachable from other machines without TLS, which exposes passwords and tokens; "
                            + "bind to 127.0.0.1 or configure tls");
        }
        return new ManagementConfig(
                bind,
                tls,
                section.optional("oidc", OidcConfig::from),
                section.value(APPROVALS).equals("required"));
    }
}
