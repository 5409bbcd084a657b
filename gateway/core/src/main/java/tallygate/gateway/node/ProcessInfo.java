package tallygate.gateway.node;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** The name and version of this process. */
public final class ProcessInfo {
    private ProcessInfo() {}

    public static String version() {
        String version = ProcessInfo.class.getPackage().getImplementationVersion();
        return version == null ? "unpackaged" : version;
    }

    /** Host and process id, for display. */
    public static String nodeName() {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            host = "unknown-host";
        }
        return host + "/" + ProcessHandle.current().pid();
    }
}
