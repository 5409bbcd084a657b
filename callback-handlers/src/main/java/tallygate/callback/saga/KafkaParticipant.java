package tallygate.callback.saga;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.DoneWhen;
import tallygate.callback.handler.KafkaConfig;
import tallygate.callback.handler.KafkaTopic;
import tallygate.callback.handler.ResultTokens;
import tallygate.signature.Header;

/**
 * A participant that consumes steps from a Kafka topic and produces results to {@code TOPIC.results}. Records are keyed
 * by saga id, so a step and its compensation share a partition and keep their order.
 */
public final class KafkaParticipant implements Participant {
    private final Duration sendTimeout;
    private final Duration resultWithin;
    private final StepResultListener listener;
    private final KafkaTopic topic;
    private final String topicName;

    /** @throws IllegalArgumentException unless the configuration waits for results */
    public KafkaParticipant(KafkaConfig config, StepResults results, ResultTokens tokens) {
        if (!(config.doneWhen() instanceof DoneWhen.Result result)) {
            throw new IllegalArgumentException("a saga step needs its participant's result");
        }
        this.topicName = config.topic();
        this.sendTimeout = config.timeout();
        this.resultWithin = result.within();
        this.listener = new StepResultListener(config.topic(), results, tokens);
        this.topic = new KafkaTopic(config, listener::accept, results::isPaused);
    }

    @Override
    public Reply send(StepCall call) throws InterruptedException {
        String token = listener.token(call.request());
        List<Header> headers = new ArrayList<>(StepMessage.headers(call));
        headers.add(new Header(ResultTokens.HEADER, token));
        byte[] body = StepMessage.of(call, token).getBytes(StandardCharsets.UTF_8);
        return switch (topic.send(call.request().sagaId(), headers, body)) {
            case Outcome.Done _ -> QueuedStep.published(topicName, call, resultWithin);
            case Outcome.Unknown(Sentence error, var _) -> Reply.Unknown.unavailable(error);
            // The participant has seen nothing, so none of these is a refusal of the step.
            case Outcome.Retry(Sentence error, var _) -> new Reply.Later(error, Duration.ZERO);
            case Outcome.Misconfigured(Sentence error) -> new Reply.Later(error, Duration.ZERO);
            case Outcome.Permanent(Sentence error) -> new Reply.Later(error, Duration.ZERO);
            case Outcome.Park _ -> throw new IllegalStateException("publishing never parks");
        };
    }

    @Override
    public Duration longestCall(Duration ceiling) {
        return sendTimeout.multipliedBy(2);
    }

    @Override
    public boolean isBehindBroker() {
        return true;
    }

    /** Called when a result is overdue. Kafka has no status to query, so the step's outcome stays unknown. */
    @Override
    public Reply ask(StepCall call) {
        // Kafka does not know who reads a topic: a consumer need not join a group.
        return topic.obstacle().map(Reply.Unknown::unavailable).orElse(QueuedStep.unanswered(topicName));
    }

    @Override
    public void close() {
        topic.close();
    }
}
