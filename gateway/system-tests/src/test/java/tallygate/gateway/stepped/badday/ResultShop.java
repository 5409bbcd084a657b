package tallygate.gateway.stepped.badday;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.callback.Sentence;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;
import tallygate.callback.saga.LocalParticipant;
import tallygate.callback.saga.Reply;
import tallygate.callback.saga.StepCall;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.stepped.StubReceiver;

/** A receiver and saga participant of any kind. While it is stopped, it keeps its messages for the test to answer. */
public final class ResultShop implements AutoCloseable {
    private static final AtomicInteger QUEUES = new AtomicInteger();
    private static volatile ResultShop current;

    final String queue = "work" + QUEUES.incrementAndGet();
    final List<JsonNode> messages = new CopyOnWriteArrayList<>();
    volatile boolean isStopped;

    private final String kind;
    private final Optional<Broker> broker;
    private final StubReceiver http = new StubReceiver();
    private AutoCloseable consumer = () -> {};

    public static class Local implements CallbackHandler, LocalParticipant.LocalStep {
        @Override
        public boolean handle(Envelope event, HandlerContext context) {
            if (!current.take(PlainJson.MAPPER.createObjectNode().put("taskId", event.taskId()))) {
                throw new IllegalStateException("stopped");
            }
            return true;
        }

        @Override
        public String name() {
            return "work";
        }

        @Override
        public Reply run(StepCall call) {
            return current.take(PlainJson.MAPPER
                            .createObjectNode()
                            .put("requestId", call.request().requestId()))
                    ? new Reply.Done("{}")
                    : new Reply.Later(Sentence.verbatim("stopped"), Duration.ZERO);
        }
    }

    public static final class Undo extends Local {
        @Override
        public String name() {
            return "undo";
        }
    }

    ResultShop(String kind, Optional<Broker> broker) throws Exception {
        this.kind = kind;
        this.broker = broker;
        current = this;
        http.respond(
                "/",
                request -> take(((ObjectNode) request.json())
                                .put("resultToken", request.headers().getFirst("tallygate-result-token")))
                        ? StubReceiver.Reply.json("{}")
                        : StubReceiver.Reply.of(502));
        subscribe();
    }

    void subscribe() throws Exception {
        if (broker.isPresent()) {
            consumer = broker.get().consume(queue, body -> {
                try {
                    JsonNode message = PlainJson.MAPPER.readTree(body);
                    if (take(message)) {
                        publish(message, "done");
                    }
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            });
        }
    }

    void unsubscribe() throws Exception {
        consumer.close();
        consumer = () -> {};
    }

    private boolean take(JsonNode message) {
        boolean isWorking = !isStopped;
        messages.add(message);
        return isWorking;
    }

    String handler(String resultWait) {
        return switch (kind) {
            case "http" -> "kind: http, url: \"" + http.url() + "/\"";
            case "local" -> "kind: local, class: \"" + Local.class.getName() + "\"";
            case "log" -> "kind: log";
            case "saga" -> "kind: saga, saga: checkout";
            default -> brokerKeys() + ", result-wait: " + resultWait;
        };
    }

    String participant() {
        return switch (kind) {
            case "amqp", "kafka" -> brokerKeys().replace("url:", "broker:") + ", result-within: 1m";
            case "local" -> "kind: local";
            default -> "kind: http, url: \"" + http.url() + "/\"";
        };
    }

    private String brokerKeys() {
        return broker.orElseThrow().handlerKeys(queue, Fault.HANGS);
    }

    static String result(JsonNode message, String result) {
        return message.<ObjectNode>deepCopy()
                .retain("taskId", "requestId", "resultToken")
                .put("result", result)
                .put("error", "not ready")
                .toString();
    }

    synchronized void publish(JsonNode message, String result) throws Exception {
        broker.orElseThrow().report(queue, result(message, result));
    }

    @Override
    public void close() throws Exception {
        http.close();
        unsubscribe();
    }
}
