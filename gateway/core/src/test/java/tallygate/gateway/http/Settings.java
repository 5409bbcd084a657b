package tallygate.gateway.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import tallygate.config.ConnectionLimits;
import tallygate.config.DrainConfig;
import tallygate.config.LimitsConfig;
import tallygate.gateway.http.codec.RequestLimits;
import tallygate.gateway.http.proxy.Proxies;
import tallygate.gateway.http.tls.TlsFiles;

/** The settings of a listener under test, to be changed one by one. */
public final class Settings {
    Transport transport = Transport.AUTO;
    int port = 0;
    int threads = 1;
    RequestLimits requests = RequestLimits.defaults();
    public ConnectionLimits connections = LimitsConfig.standard().connections();
    Deadlines deadlines = Deadlines.defaults();
    Optional<TlsFiles> tls = Optional.empty();
    public Proxies proxies = Proxies.NONE;
    DrainConfig drain = new DrainConfig(Duration.ZERO, Duration.ofSeconds(10));

    ListenerConfig config() {
        return new ListenerConfig(
                "test",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                new EventLoops(transport, threads, EventLoops.BACKLOG),
                requests,
                connections,
                deadlines,
                tls,
                proxies,
                drain);
    }
}
