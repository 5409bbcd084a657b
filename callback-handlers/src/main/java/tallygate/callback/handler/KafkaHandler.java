package tallygate.callback.handler;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.signature.Header;

/** Publishes tasks to Kafka and completes them with their consumers' results. */
final class KafkaHandler implements Handler {
    private static final String CORRELATION = "tallygate-task";

    private final KafkaConfig config;
    private final HandlerTools tools;
    private final AwaitedResults results;
    private final KafkaTopic topic;

    KafkaHandler(KafkaConfig config, HandlerTools tools) {
        this.config = config;
        this.tools = tools;
        this.results = new AwaitedResults(tools, this::obstacle);
        this.topic = new KafkaTopic(config, results);
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        try (AwaitedResults.PendingResult awaited = results.await(delivery)) {
            String token = awaitsResults() ? tools.token(delivery) : "";
            Outcome sent = topic.send(delivery.bizId(), headers(delivery, token), EnvelopeJson.of(delivery, token));
            return sent instanceof Outcome.Done done ? awaited.afterPublishing(config.doneWhen(), done.detail()) : sent;
        }
    }

    private Optional<Sentence> obstacle() {
        return topic.obstacle();
    }

    private List<Header> headers(Delivery delivery, String token) {
        List<Header> headers = new ArrayList<>();
        if (!token.isEmpty()) {
            headers.add(new Header(ResultTokens.HEADER, token));
        }
        headers.add(new Header("Idempotency-Key", delivery.idempotencyKey()));
        headers.add(new Header("tallygate-attempt", Integer.toString(delivery.attempt())));
        headers.add(new Header(CORRELATION, Long.toString(delivery.taskId())));
        headers.add(tools.trace(delivery));
        return headers;
    }

    @Override
    public Map<String, Double> readings() {
        return awaitsResults() ? results.readings() : Map.of();
    }

    @Override
    public boolean awaitsResults() {
        return config.doneWhen() instanceof DoneWhen.Result;
    }

    @Override
    public void close() {
        topic.close();
    }
}
