package tallygate.config.value;

import java.net.InetAddress;
import java.util.List;

/** A range of IP addresses: {@code 10.0.0.0/8}, {@code 2001:db8::/32}, or one address. */
public record Cidr(InetAddress network, int prefixBits) {
    private static final int IPV6_BITS = 128;

    /** @throws UnfitException if the text is not a range or has host bits set */
    public static Cidr parse(String text) {
        int slash = text.indexOf('/');
        InetAddress address = IpAddresses.address(slash < 0 ? text : text.substring(0, slash))
                .orElseThrow(() -> new UnfitException("is not an IP address"));
        int bits = address.getAddress().length * 8;
        int prefix = slash < 0 ? bits : prefix(text.substring(slash + 1), bits);
        Cidr range = new Cidr(IpAddresses.masked(address, prefix), prefix);
        if (!range.network.equals(address)) {
            throw new UnfitException("has host bits set", range.toString());
        }
        return range;
    }

    private static int prefix(String text, int bits) {
        if (!text.matches("[0-9]{1,3}") || Integer.parseInt(text) > bits) {
            throw new UnfitException("has an invalid prefix length; use 0 to " + bits);
        }
        return Integer.parseInt(text);
    }

    /** An IPv4 address that came in over IPv6 ({@code ::ffff:a.b.c.d}) counts as IPv4. */
    public boolean contains(InetAddress address) {
        InetAddress unmapped = IpAddresses.masked(address, IPV6_BITS);
        return IpAddresses.masked(unmapped, prefixBits).equals(network);
    }

    /** True when one of the ranges holds the address. */
    public static boolean anyContains(List<Cidr> ranges, InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    @Override
    public String toString() {
        return network.getHostAddress() + "/" + prefixBits;
    }
}
