package tallygate.config;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.value.BindAddress;
import tallygate.config.value.Cidr;

/**
 * The listener that providers call.
 *
 * @param publicUrl the URL below which they reach the endpoints; it turns the check of those URLs on
 */
public record CallbacksConfig(
        BindAddress bind,
        Optional<TlsConfig> tls,
        ProxyProtocol proxyProtocol,
        List<Cidr> trustedProxies,
        LimitsConfig limits,
        Optional<URI> publicUrl) {
    private static final Key<BindAddress> BIND = Key.of("callbacks.bind", Kinds.bind())
            .or("0.0.0.0:8080")
            .atRestart()
            .ofNode();
    private static final Key<ProxyProtocol> PROXY_PROTOCOL = Key.of(
                    "callbacks.proxy-protocol", Kinds.choice(ProxyProtocol.class))
            .or("off");
    private static final Key<List<Cidr>> TRUSTED_PROXIES =
            Key.of("callbacks.trusted-proxies", Kinds.cidrs()).or("[]");

    private static final Key<URI> PUBLIC_URL = Key.optional("callbacks.public-url", Kinds.serviceUrl());

    static final Group GROUP = Group.of(
                    "server.callbacks", "callbacks.section", BIND, PUBLIC_URL, PROXY_PROTOCOL, TRUSTED_PROXIES)
            .with(Group.Branch.one("tls", TlsConfig.LIVE.group()), Group.Branch.one("limits", LimitsConfig.GROUP));

    public CallbacksConfig {
        trustedProxies = List.copyOf(trustedProxies);
        new Rules()
                .must(
                        proxyProtocol == ProxyProtocol.OFF || !trustedProxies.isEmpty(),
                        "needs trusted-proxies, because PROXY headers are accepted only from those",
                        "proxy-protocol",
                        "trusted-proxies")
                .must(
                        publicUrl.map(URI::getRawQuery).isEmpty(),
                        "must have no query, because each endpoint's path is appended to it",
                        "public-url")
                .throwIfBroken();
    }

    /** The defaults. */
    public static CallbacksConfig standard() {
        return Section.defaults(GROUP, CallbacksConfig::from);
    }

    static CallbacksConfig from(Section section) {
        BindAddress bind = section.value(BIND);
        Optional<TlsConfig> tls = section.optional("tls", TlsConfig.LIVE::read);
        ProxyProtocol proxyProtocol = section.value(PROXY_PROTOCOL);
        List<Cidr> trustedProxies = section.value(TRUSTED_PROXIES);
        LimitsConfig limits = section.one("limits", LimitsConfig::from);
        Optional<URI> publicUrl = section.optional(PUBLIC_URL);
        return section.make(
                () -> new CallbacksConfig(bind, tls, proxyProtocol, trustedProxies, limits, publicUrl),
                CallbacksConfig::standard);
    }
}
