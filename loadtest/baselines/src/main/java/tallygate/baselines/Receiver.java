package tallygate.baselines;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import tallygate.loadtest.Main;
import tallygate.loadtest.http.FreePorts;

/**
 * A local service that accepts Stripe webhooks at {@link #PATH}, signed with {@link #SECRET}.
 *
 * @param pids its processes; their children are measured too
 * @param stores false if it ignores the content, so that requests can be reused
 */
record Receiver(String name, int port, List<Long> pids, boolean stores) {
    static final String PATH = "/callbacks/bench";
    static final String SECRET = "whsec_baseline0123456789abcdef";

    private static final Duration ASK_EVERY = Duration.ofMillis(100);
    private static final int ASKS_MAX = 1_200;

    Receiver {
        pids = List.copyOf(pids);
    }

    /** Bare HTTP: reads a request and answers 200. */
    static Receiver floor(Children children) throws IOException {
        Process floor = children.java(Main.class, "floor");
        return new Receiver("floor", children.printed(floor).path("port").asInt(), List.of(floor.pid()), false);
    }

    static Receiver spring(Children children, Schema schema, String user) throws IOException {
        Process spring = children.java(
                SpringService.class,
                "--url=" + schema.url(),
                "--user=" + user,
                "--secret=" + SECRET,
                "--port=" + FreePorts.next());
        return new Receiver("spring", children.printed(spring).path("port").asInt(), List.of(spring.pid()), true);
    }

    /** Its receiver never responds, so that the gateway only ingests, like the other candidates. */
    static Receiver gateway(Children children, Schema schema) throws IOException, InterruptedException {
        int downstream = children.printed(children.java(Main.class, "downstream", "--answer", "hang"))
                .path("port")
                .asInt();
        int port = FreePorts.next();
        int management = FreePorts.next();
        String settings = """
            server:
              callbacks: { bind: "127.0.0.1:%d" }
              management: { bind: "127.0.0.1:%d" }
            endpoints:
              - { name: bench, provider: stripe, secrets: ["%s"], route: bench }
            routes:
              bench: { handler: { kind: http, url: "http://127.0.0.1:%d/effects", timeout: 5m }, run-max: 5m }
            """.formatted(port, management, SECRET, downstream);
        Process gateway = children.tallygate(schema.url(), settings, "serve");
        for (int asks = 0; !isReady(management); asks++) {
            if (gateway.waitFor(ASK_EVERY) || asks == ASKS_MAX) {
                throw new IOException("the gateway did not get ready: see " + children.log());
            }
        }
        return new Receiver("gateway", port, List.of(gateway.pid()), true);
    }

    /** Parses {@code name:port:pid[:pid…]} for a service that is already running. */
    static Receiver peer(String written) {
        if (!written.matches("[\\w-]+:\\d{1,5}(:\\d{1,10})+")) {
            throw new IllegalArgumentException("a peer must be name:port:pid, was " + written);
        }
        String[] parts = written.split(":", -1);
        return new Receiver(
                parts[0],
                Integer.parseInt(parts[1]),
                Arrays.stream(parts).skip(2).map(Long::valueOf).toList(),
                true);
    }

    private static boolean isReady(int management) {
        try {
            URI.create("http://127.0.0.1:" + management + "/readyz")
                    .toURL()
                    .openStream()
                    .close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
