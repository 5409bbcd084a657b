package tallygate.gateway.ingest.endpoint;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import tallygate.config.value.Cidr;
import tallygate.config.value.IpAddresses;

/** The addresses that may call an endpoint, in addition to the signature check. An empty list allows all. */
public record IpAllowList(List<Cidr> ranges) {
    public IpAllowList {
        ranges = List.copyOf(ranges);
    }

    public static IpAllowList everyone() {
        return new IpAllowList(List.of());
    }

    /** @param remoteAddress an IP literal; an unparsable one passes only an empty list */
    public boolean admits(String remoteAddress) {
        if (ranges.isEmpty()) {
            return true;
        }
        Optional<InetAddress> address = IpAddresses.address(remoteAddress);
        if (address.isEmpty()) {
            return false;
        }
        return Cidr.anyContains(ranges, address.get());
    }
}
