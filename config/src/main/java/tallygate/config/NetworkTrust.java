package tallygate.config;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.config.key.Section;
import tallygate.config.value.Cidr;

/**
 * Rejects a production configuration with unauthenticated calls to the shop, or with a database or mail server outside
 * private networks whose certificate is not verified. An explicit setting, such as {@code secret: none}, accepts the
 * risk.
 */
final class NetworkTrust {
    private static final List<Cidr> PRIVATE = Stream.of(
                    "127.0.0.0/8",
                    "10.0.0.0/8",
                    "172.16.0.0/12",
                    "192.168.0.0/16",
                    "100.64.0.0/10",
                    "169.254.0.0/16",
                    "::1/128",
                    "fc00::/7",
                    "fe80::/10")
            .map(Cidr::parse)
            .toList();

    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?");

    /** Only a private network resolves these names, so they need no lookup. */
    private static final Pattern PRIVATE_NAME =
            Pattern.compile("(?i)[\\w-]+|.+\\.(internal|local|localhost|svc|home\\.arpa)\\.?");

    private static final Pattern DATABASE = Pattern.compile("jdbc:(mysql|mariadb|postgresql):(?:\\w+:)?//([^/?]+).*");
    private static final Pattern TLS_CHOICE =
            Pattern.compile("(?i)[?&](sslMode=|useSSL=false|verifyServerCertificate=|ssl=)");

    private NetworkTrust() {}

    /** For a section that calls the shop over HTTP, and has the key {@code secret}. */
    static void checkCalls(Section section, Optional<URI> url, HttpClientConfig client) {
        if (section.reading().isProduction()
                && !section.isWritten("secret")
                && !client.authenticates()
                && url.map(URI::getAuthority)
                        .filter(LOOPBACK.asMatchPredicate().negate())
                        .isPresent()) {
            section.problem(
                    "secret",
                    "is missing, so anyone who reaches that URL could pose as the gateway. Add secret: ${file:PATH},"
                            + " auth or a client certificate, or accept that with secret: none");
        }
    }

    static void checkDatabase(Section section, String url) {
        Matcher parts = DATABASE.matcher(url);
        if (!parts.matches() || TLS_CHOICE.matcher(url).find()) {
            return;
        }
        String choices = switch (parts.group(1)) {
            case "mysql" -> "sslMode=VERIFY_IDENTITY to the URL's parameters, or accept that with sslMode=PREFERRED";
            case "mariadb" -> "sslMode=verify-full to the URL's parameters, or accept that with sslMode=disable";
            default -> "sslmode=verify-full to the URL's parameters, or accept that with sslmode=prefer";
        };
        for (String server : parts.group(2).split(",")) {
            checkServer(section, server, choices + ". See database.md#trust-the-servers-certificate");
        }
    }

    /** A URL with a password or with smtps verifies the server. */
    static void checkMail(Section section, URI url) {
        if ("smtp".equals(url.getScheme()) && !url.getAuthority().contains("@") && !section.isWritten("tls")) {
            checkServer(section, url.getAuthority(), "tls: verified, or accept that with tls: optional");
        }
    }

    /** A name that does not resolve only warns, so that a fault of DNS does not end a node's start for good. */
    private static void checkServer(Section section, String server, String choices) {
        String host = server.replaceFirst(".*@", "").replaceFirst(":\\d+$", "");
        if (!section.reading().isProduction() || PRIVATE_NAME.matcher(host).matches()) {
            return;
        }
        String text = "outside private networks, and its certificate would not be verified. Add " + choices;
        try {
            if (!Stream.of(InetAddress.getAllByName(host)).allMatch(address -> Cidr.anyContains(PRIVATE, address))) {
                section.problem("url", "names a server " + text);
            }
        } catch (UnknownHostException _) {
            section.warning("url", "names a server that is not found from here. It may be " + text);
        }
    }
}
