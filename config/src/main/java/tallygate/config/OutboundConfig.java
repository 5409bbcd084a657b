package tallygate.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;
import tallygate.config.value.UnfitException;

/** Defaults for HTTP requests to providers, alert channels, the identity provider, handlers and participants. */
public record OutboundConfig(Optional<Secret> proxy, List<String> noProxy, Optional<Path> ca) {
    private static final String HOST = "^(\\*\\.)?[A-Za-z0-9_.-]+$|^[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:]*$";

    private static final Key<Secret> PROXY =
            Key.optional("outbound.proxy", BrokerUrl.kind(List.of("http"))).atRestart();
    private static final Key<List<String>> NO_PROXY = Key.optional(
                    "outbound.no-proxy",
                    Kinds.list(
                            Kinds.text(
                                    OutboundConfig::host,
                                    host -> host,
                                    BilingualText.of("outbound.no-proxy.format"),
                                    HOST),
                            0,
                            200))
            .atRestart();
    private static final Key<Path> CA =
            Key.optional("outbound.ca", Kinds.pemFile("CERTIFICATE")).atRestart();

    static final Group GROUP = Group.of("outbound", "outbound.section", PROXY, NO_PROXY, CA);

    public OutboundConfig {
        noProxy = List.copyOf(noProxy);
    }

    private static String host(String text) {
        if (!text.matches(HOST)) {
            throw new UnfitException("is not a host; ports and address ranges are not supported");
        }
        return text;
    }

    static OutboundConfig from(Section section) {
        if (!section.isWritten("proxy")) {
            section.warnUnused("without proxy", "no-proxy");
        }
        return new OutboundConfig(
                section.optional(PROXY), section.optional(NO_PROXY).orElse(List.of()), section.optional(CA));
    }
}
