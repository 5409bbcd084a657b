package tallygate.gateway.http;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import tallygate.config.ConnectionLimits;
import tallygate.config.DrainConfig;
import tallygate.config.LimitsConfig;
import tallygate.gateway.http.codec.RequestLimits;
import tallygate.gateway.http.proxy.Proxies;
import tallygate.gateway.http.tls.TlsFiles;

/**
 * The settings of one listener.
 *
 * @param name for logs, threads and the metric label {@code listener}
 * @param bind port 0 takes a free one
 * @param tls plain HTTP when absent
 */
public record ListenerConfig(
        String name,
        InetSocketAddress bind,
        EventLoops loops,
        RequestLimits requests,
        ConnectionLimits connections,
        Deadlines deadlines,
        Optional<TlsFiles> tls,
        Proxies proxies,
        DrainConfig drain) {

    /** Plain HTTP with all the defaults. */
    public static ListenerConfig plain(String name, InetSocketAddress bind, int loops) {
        return new ListenerConfig(
                name,
                bind,
                new EventLoops(Transport.AUTO, loops, EventLoops.BACKLOG),
                RequestLimits.defaults(),
                LimitsConfig.standard().connections(),
                Deadlines.defaults(),
                Optional.empty(),
                Proxies.NONE,
                new DrainConfig(Duration.ofSeconds(5), Duration.ofSeconds(10)));
    }
}
