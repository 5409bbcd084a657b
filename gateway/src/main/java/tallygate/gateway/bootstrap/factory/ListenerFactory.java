package tallygate.gateway.bootstrap.factory;

import java.net.InetSocketAddress;
import tallygate.config.CallbacksConfig;
import tallygate.config.LimitsConfig;
import tallygate.config.ServerConfig;
import tallygate.config.TlsConfig;
import tallygate.config.value.BindAddress;
import tallygate.gateway.http.Deadlines;
import tallygate.gateway.http.EventLoops;
import tallygate.gateway.http.ListenerConfig;
import tallygate.gateway.http.Transport;
import tallygate.gateway.http.codec.RequestLimits;
import tallygate.gateway.http.proxy.Proxies;
import tallygate.gateway.http.tls.TlsFiles;

/** Builds listener settings from the configuration. */
public final class ListenerFactory {
    private ListenerFactory() {}

    public static ListenerConfig callbacks(ServerConfig server) {
        CallbacksConfig callbacks = server.callbacks();
        LimitsConfig limits = callbacks.limits();
        return new ListenerConfig(
                "callbacks",
                address(callbacks.bind()),
                new EventLoops(Transport.AUTO, loops(), EventLoops.BACKLOG),
                requests(limits),
                limits.connections(),
                deadlines(limits),
                callbacks.tls().map(ListenerFactory::tls),
                new Proxies(callbacks.proxyProtocol(), callbacks.trustedProxies()),
                server.drain());
    }

    /** Half of the processors: the database's threads and the handlers need the others. */
    private static int loops() {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }

    public static InetSocketAddress address(BindAddress bind) {
        return new InetSocketAddress(bind.host(), bind.port());
    }

    private static RequestLimits requests(LimitsConfig limits) {
        return new RequestLimits(
                limits.sizes().lineBytesMax().intBytes(),
                limits.sizes().headerBytesMax().intBytes(),
                limits.sizes().headerCountMax(),
                limits.sizes().bodyBytesMax().intBytes(),
                limits.sizes().bodyBytesInFlightMax().bytes(),
                limits.sizes().inFlightMax());
    }

    private static Deadlines deadlines(LimitsConfig limits) {
        return new Deadlines(
                limits.deadlines().header(),
                limits.deadlines().body(),
                limits.deadlines().bodyRateMin().intBytes(),
                limits.deadlines().response(),
                limits.deadlines().idle(),
                limits.deadlines().write(),
                Deadlines.defaults().linger());
    }

    public static TlsFiles tls(TlsConfig tls) {
        return new TlsFiles(tls.certificate(), tls.key(), tls.clientCa(), tls.clientAuth());
    }
}
