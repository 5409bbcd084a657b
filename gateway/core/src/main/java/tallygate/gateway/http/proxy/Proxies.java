package tallygate.gateway.http.proxy;

import java.net.InetAddress;
import java.util.List;
import tallygate.config.ProxyProtocol;
import tallygate.config.value.Cidr;

/**
 * Trusted proxy settings.
 *
 * @param protocol whether connections begin with a PROXY protocol header
 * @param trusted peers whose PROXY, X-Forwarded-* and Forwarded headers are honoured
 */
public record Proxies(ProxyProtocol protocol, List<Cidr> trusted) {
    public static final Proxies NONE = new Proxies(ProxyProtocol.OFF, List.of());

    public Proxies {
        trusted = List.copyOf(trusted);
        if (protocol != ProxyProtocol.OFF && trusted.isEmpty()) {
            throw new IllegalArgumentException(
                    "the PROXY protocol needs trusted proxies: without any, nobody may send a header");
        }
    }

    boolean trusts(InetAddress address) {
        return Cidr.anyContains(trusted, address);
    }
}
