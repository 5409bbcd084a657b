package tallygate.config.value;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** Parses IP literals without DNS lookups, and groups addresses by sender. */
public final class IpAddresses {
    private static final int IPV6_SENDER_BITS = 64;

    private IpAddresses() {}

    /** An IPv4-mapped address is returned as IPv4. Empty for a zone, and for short forms such as {@code 10.1}. */
    public static Optional<InetAddress> address(String text) {
        if (text.contains("%")) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.ofLiteral(text))
                    .filter(address ->
                            text.contains(":") || address.getHostAddress().equals(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Identifies a sender: its IPv4 address, or its IPv6 /64, within which it can choose any address. */
    public static InetAddress networkOf(InetAddress address) {
        return masked(address, IPV6_SENDER_BITS);
    }

    /** The same for an address as text. Other text comes back as it is. */
    public static String networkOf(String address) {
        return address.contains(":")
                ? address(address).map(one -> networkOf(one).getHostAddress()).orElse(address)
                : address;
    }

    /** Clears the bits after the prefix. An IPv4-mapped address is returned as IPv4. */
    static InetAddress masked(InetAddress address, int prefixBits) {
        byte[] bytes = address.getAddress();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] &= (byte) (0xff00 >> Math.clamp(prefixBits - i * 8L, 0, 8));
        }
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of " + bytes.length + " bytes", e);
        }
    }
}
