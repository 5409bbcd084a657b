package tallygate.gateway.stepped.badday;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.blackbox.DatabaseGate;
import tallygate.gateway.json.PlainJson;

/** A consumer of a broker's queue, written as the manual says. */
final class BrokerSite extends Site {
    private static final AtomicInteger QUEUES = new AtomicInteger();

    private final Broker broker;
    private final String queue = "payments" + QUEUES.incrementAndGet();
    private final List<byte[]> unanswered = new ArrayList<>();
    private final AutoCloseable consumer;

    BrokerSite(Broker broker) throws Exception {
        this.broker = broker;
        broker.gate().be(DatabaseGate.State.OPEN);
        consumer = broker.consume(queue, this::take);
    }

    @Override
    String route(Init init, Fault coming) {
        return withHandler(
                init.envelopeRoute(),
                "{ " + broker.handlerKeys(queue, coming) + (coming == Fault.HANGS ? ", result-wait: 500ms }" : " }"));
    }

    @Override
    String cause(Fault fault) {
        return switch (fault) {
            case AWAY -> "broker|Redis|Kafka";
            case HANGS -> "no result";
            // The consumer's words may name a customer, and init turns encryption on.
            case THROWS -> "encrypted reason [0-9.]+; open the delivery";
            default -> REFUSED_ORDER;
        };
    }

    private synchronized void take(byte[] message) {
        if (has(Fault.HANGS)) {
            unanswered.add(message);
            return;
        }
        try {
            JsonNode event = PlainJson.MAPPER.readTree(message);
            String order = event.path("bizId").asText();
            var result = PlainJson.MAPPER.createObjectNode();
            result.set("taskId", event.get("taskId"));
            result.set("resultToken", event.get("resultToken"));
            if (has(Fault.THROWS)) {
                result.put("result", "unknown").put("error", "the order service is not ready");
            } else if (refuses(order)) {
                result.put("result", "permanent").put("error", "the order is cancelled");
            } else {
                book(
                        event.path("idempotencyKey").asText(),
                        order,
                        event.at("/effect/deltaMinor").asLong());
                result.put("result", "done");
            }
            broker.report(queue, result.toString());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    void begin(Fault next) throws Exception {
        super.begin(next);
        broker.gate().be(next == Fault.AWAY ? DatabaseGate.State.CLOSED : DatabaseGate.State.OPEN);
    }

    @Override
    synchronized void end() throws Exception {
        super.end();
        broker.gate().be(DatabaseGate.State.OPEN);
        unanswered.forEach(this::take);
    }

    @Override
    void close() throws Exception {
        consumer.close();
    }
}
