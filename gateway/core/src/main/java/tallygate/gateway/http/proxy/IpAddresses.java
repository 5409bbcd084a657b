package tallygate.gateway.http.proxy;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;

/** Parses IP literals and groups addresses by sender. */
public final class IpAddresses {
    private static final int IPV6_BYTES = 16;

    private IpAddresses() {}

    /** Parses an IP literal without a DNS lookup. An IPv4-mapped address is returned as IPv4. */
    public static Optional<InetAddress> address(String text) {
        boolean literal =
                NetUtil.isValidIpV4Address(text) || (NetUtil.isValidIpV6Address(text) && text.indexOf('%') < 0);
        if (!literal) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByAddress(NetUtil.createByteArrayFromIpAddressString(text)));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("a valid literal was refused: " + text, e);
        }
    }

    /** As {@link #networkOf(InetAddress)}, for an address as it is stored; other text comes back as it is. */
    public static String networkOf(String address) {
        return address.indexOf(':') < 0
                ? address
                : address(address)
                        .map(IpAddresses::networkOf)
                        .map(NetUtil::toAddressString)
                        .orElse(address);
    }

    /** Identifies a sender: its IPv4 address, or its IPv6 /64, within which it can choose any address. */
    public static InetAddress networkOf(InetAddress address) {
        byte[] bytes = address.getAddress();
        if (bytes.length != IPV6_BYTES) {
            return address;
        }
        Arrays.fill(bytes, IPV6_BYTES / 2, IPV6_BYTES, (byte) 0);
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of " + bytes.length + " bytes was refused", e);
        }
    }
}
