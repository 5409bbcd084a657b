package tallygate.callback.participant.sample;

import java.io.IOException;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The sample order saga's four services, as the demo runs them. */
public final class SampleOrder implements AutoCloseable {
    private final Map<OrderFlow, SampleService> services = new EnumMap<>(OrderFlow.class);

    private SampleOrder() {}

    /** Starts listening. The services report unavailable until {@link #open}. */
    public static SampleOrder listen() throws IOException {
        SampleOrder order = new SampleOrder();
        for (OrderFlow flow : OrderFlow.values()) {
            order.services.put(flow, new SampleService(flow, 0, true));
        }
        return order;
    }

    /**
     * Creates missing schemas and starts serving.
     *
     * @param server {@code jdbc:mysql://host:port/}
     * @param prefix of the schema names
     */
    public void open(String server, String user, String password, String prefix) throws IOException {
        for (Map.Entry<OrderFlow, SampleService> entry : services.entrySet()) {
            entry.getValue()
                    .open(new SampleDatabase(
                            server, user, password, prefix + entry.getKey().label()));
        }
    }

    /** Usage hints, one line per service. */
    public List<String> lines() {
        return services.entrySet().stream()
                .map(entry ->
                        "%-8s books: curl http://127.0.0.1:%d/books   switch: curl -X POST 'http://127.0.0.1:%d/switch?forward=fail&compensation=ok'"
                                .formatted(
                                        entry.getKey().label(),
                                        entry.getValue().port(),
                                        entry.getValue().port()))
                .toList();
    }

    private SampleService service(String name) {
        return Objects.requireNonNull(services.get(OrderFlow.named(name)));
    }

    /** @param name order, stock, coupon or payment */
    public int port(String name) {
        return service(name).port();
    }

    /** How a service behaves from now on. */
    public void behave(String name, Mode forward, Mode compensation) {
        service(name).behave(forward, compensation);
    }

    /** A service's pending and final totals. */
    public String books(String name) throws IOException {
        try {
            return service(name).books();
        } catch (SQLException e) {
            throw new IOException("the books of sample service " + name + " cannot be read", e);
        }
    }

    /**
     * The configuration of the participants and the {@code order-create} saga, whose calls are signed with the secret.
     */
    public String yaml(String secret) {
        StringBuilder yaml = new StringBuilder("sagas:\n  participants:\n");
        for (OrderFlow flow : OrderFlow.values()) {
            yaml.append("    %s: { url: \"http://127.0.0.1:%d/\", secret: \"%s\" }\n"
                    .formatted(flow.label(), port(flow.label()), secret));
        }
        yaml.append("  definitions:\n    order-create:\n      steps:\n");
        for (OrderFlow flow : OrderFlow.values()) {
            yaml.append(("        - { name: %s, participant: %s, action: %s, compensation: %s, status:"
                            + " \"/requests/{requestId}\", timeout: 2s, timeout-ceiling: 3s, retry: [500ms, 1s, 2s],"
                            + " retry-compensation: [500ms, 1s, 2s] }\n")
                    .formatted(flow.label(), flow.label(), flow.action(), flow.compensation()));
        }
        return yaml.toString();
    }

    @Override
    public void close() {
        services.values().forEach(SampleService::close);
    }
}
