package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.ProtocolDetectionState;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.config.ProxyProtocol;
import tallygate.gateway.http.proxy.Peer;

/**
 * Helps an operator whose load balancer is missing from {@code trusted-proxies}, so that its connections are refused.
 * It looks for a PROXY protocol header in refused input, and logs which setting to change. It also remembers a few
 * internal senders, which {@link #take} passes on for an alert.
 */
final class UntrustedProxies {
    private static final Logger log = LoggerFactory.getLogger(UntrustedProxies.class);
    private static final int REMEMBERED_MAX = 8;

    private final LogThrottle throttle = new LogThrottle();
    private final Set<InetAddress> senders = ConcurrentHashMap.newKeySet();

    /** A private, loopback or link-local address, which a stranger on the internet does not have. */
    static boolean isInternal(InetAddress address) {
        boolean isUniqueLocal = address instanceof Inet6Address && (address.getAddress()[0] & 0xfe) == 0xfc;
        return isUniqueLocal
                || address.isSiteLocalAddress()
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress();
    }

    /** @param refused the connection's input from index 0, including what has been read */
    void inspect(ByteBuf refused, Peer peer, ProxyProtocol protocol) {
        if (HAProxyMessageDecoder.detectProtocol(refused.slice(0, refused.writerIndex()))
                        .state()
                != ProtocolDetectionState.DETECTED) {
            return;
        }
        if (protocol == ProxyProtocol.OFF) {
            if (throttle.allows("off")) {
                log.warn(
                        "peer={} PROXY header refused; if this is your load balancer, set"
                                + " server.callbacks.proxy-protocol and add it to server.callbacks.trusted-proxies",
                        peer.text());
            }
        } else if (!peer.isTrusted()) {
            logRefusal(peer);
            if (isInternal(peer.address()) && senders.size() < REMEMBERED_MAX) {
                senders.add(peer.address());
            }
        }
    }

    void logRefusal(Peer peer) {
        if (throttle.allows(isInternal(peer.address()))) {
            log.warn(
                    "peer={} connection refused; if this is your load balancer, add it to"
                            + " server.callbacks.trusted-proxies",
                    peer.text());
        }
    }

    List<InetAddress> take() {
        List<InetAddress> taken = List.copyOf(senders);
        taken.forEach(senders::remove);
        return taken;
    }
}
