package tallygate.gateway.http;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.config.value.IpAddresses;
import tallygate.gateway.http.codec.Budget;

/** Counts open connections, in total and per address (per /64 for IPv6). */
final class ConnectionCounts {
    private final Budget open = new Budget();
    private final Budget rejecting = new Budget();
    private final Budget handshakes = new Budget();
    private final Map<InetAddress, Integer> perAddress = new ConcurrentHashMap<>();

    Budget open() {
        return open;
    }

    /** Connections over the limit that are still receiving their 503. */
    Budget rejecting() {
        return rejecting;
    }

    Budget handshakes() {
        return handshakes;
    }

    boolean enter(InetAddress address, int max) {
        int count = perAddress.merge(IpAddresses.networkOf(address), 1, Integer::sum);
        if (count > max) {
            leave(address);
            return false;
        }
        return true;
    }

    boolean isFull(InetAddress address, int max) {
        return perAddress.getOrDefault(IpAddresses.networkOf(address), 0) >= max;
    }

    void leave(InetAddress address) {
        perAddress.computeIfPresent(IpAddresses.networkOf(address), (_, count) -> count == 1 ? null : count - 1);
    }
}
