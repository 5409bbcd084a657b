package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.gateway.database.Database;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.ConfirmedEventWriter;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.order.OrderLedger;
import tallygate.gateway.payment.query.OrderTotals;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.StubReceiver.Request;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.signature.RawRequest;

/** Two stepped nodes with encrypted payloads, which take events under any account name. */
final class PaymentCluster implements AutoCloseable {
    private static final String KEYS =
            "privacy: { keys: [{ id: k1, key: \"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\" }] }\n";
    private static final Duration DELIVERED_WITHIN = Duration.ofSeconds(90);

    record Received(String key, JsonNode body) {}

    private final SteppedGateway gateway;
    private int turn;

    PaymentCluster(Path folder, String config) throws IOException, SQLException {
        this(folder, config, Instant.now().truncatedTo(ChronoUnit.SECONDS));
    }

    PaymentCluster(Path folder, String config, Instant start) throws IOException, SQLException {
        gateway = new SteppedGateway(folder, KEYS + config, start);
        gateway.addNode();
    }

    SteppedGateway gateway() {
        return gateway;
    }

    /** Restarts both nodes with another configuration. */
    void reconfigure(String config) throws IOException, InterruptedException {
        gateway.writeConfig(KEYS + config);
        gateway.restart().restart();
    }

    /** Serves a resource of a provider's API at {@code RECEIVER/api}. */
    void serveApi(String path, String json) {
        gateway.receiver().respond("/api" + path, _ -> Reply.json(json));
    }

    /** Stores one event under the account, with the endpoint's routing. The nodes take turns. */
    TaskId send(String endpoint, String account, PaymentEvent event) {
        return send(endpoint, account, event.content(), List.of(event)).getFirst();
    }

    List<TaskId> send(String endpoint, String account, byte[] body, List<PaymentEvent> events) {
        CallbackIntake intake = gateway.nodes().get(++turn % 2).gateway().intake();
        Endpoint model = intake.endpoint(endpoint).orElseThrow();
        var target = new Endpoint(
                endpoint,
                account,
                model.provider(),
                model.routing(),
                model.bound(),
                model.methods(),
                List.of(),
                model.allowed(),
                model.bodyBytesMax(),
                Set.of());
        var request =
                new RawRequest("POST", "https", "pay.example", "/callbacks/" + endpoint, List.of(), body, "127.0.0.1");
        try {
            return switch (intake.confirmedEventWriter().store(target, request, events, gateway.now())) {
                case ConfirmedEventWriter.WriteResult.Stored stored -> stored.tasks();
                case ConfirmedEventWriter.WriteResult.RetryLater later -> throw new AssertionError(later.why());
            };
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Lets time pass until every task of the accounts that is not held has ended. */
    void runUntilDelivered(String accountPrefix) {
        String open = "SELECT COUNT(*) FROM async_task WHERE status IN (0, 1) AND wait_reason <> 5 AND source LIKE '"
                + accountPrefix + "%'";
        gateway.runUntilIdle();
        for (int second = 0; second < DELIVERED_WITHIN.toSeconds() && number(open) > 0; second++) {
            gateway.advance(Duration.ofSeconds(1));
        }
        assertThat(number(open)).as("open tasks of %s", accountPrefix).isZero();
    }

    List<Received> received(String route, String account) {
        return gateway.receiver().requests("/" + route).stream()
                .filter(deliveries(route, account))
                .map(call -> new Received(call.key(), call.json()))
                .toList();
    }

    Map<String, Long> ledger(String route, String account) {
        return gateway.receiver().orders(deliveries(route, account));
    }

    private static Predicate<Request> deliveries(String route, String account) {
        String target = "/" + route;
        String source = "\"source\":\"" + account + "\"";
        return call -> call.target().equals(target) && call.body().contains(source);
    }

    List<OrderTotals> totals(String order) {
        var ids = new TaskIds(900, 0, gateway.clock());
        return new OrderLedger(stores().ledger(), stores().payments(BookingContext.NONE, ids::next))
                .of(order)
                .totals();
    }

    /** Has the nodes enter rows that a test inserted in the form of an earlier version. */
    void enterHistory() throws SQLException {
        execute("UPDATE ledger_history SET last_task_id = 0, is_complete = FALSE");
        gateway.advance(Duration.ofMinutes(1));
        assertThat(stores().ledger().state()).isEqualTo(LedgerState.COMPLETE);
    }

    BoundProvider provider(String endpoint) {
        return gateway.node()
                .gateway()
                .intake()
                .endpoint(endpoint)
                .orElseThrow()
                .bound();
    }

    Database stores() {
        return gateway.stores();
    }

    long number(String sql) {
        try {
            return gateway.number(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    void execute(String sql) throws SQLException {
        gateway.execute(sql);
    }

    @Override
    public void close() throws SQLException {
        try (gateway) {
            gateway.runUntilIdle();
            assertThat(LedgerDifferences.in(stores().ledgerCheck())).isEmpty();
        }
    }
}
