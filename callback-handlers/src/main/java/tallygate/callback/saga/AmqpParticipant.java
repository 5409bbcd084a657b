package tallygate.callback.saga;

import com.rabbitmq.client.AMQP;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.handler.AmqpConfig;
import tallygate.callback.handler.AmqpQueue;
import tallygate.callback.handler.ResultTokens;

/**
 * An asynchronous participant behind RabbitMQ; no thread waits for its results. Steps and compensations share a queue
 * to keep their order, and the request id matches results on any node. A message that the broker loses is resent after
 * its timeout.
 */
public final class AmqpParticipant implements Participant {

    private static final int PERSISTENT = 2;

    private final AmqpConfig config;
    private final Duration resultWithin;
    private final StepResultListener listener;
    private final InstantSource clock;
    private final AmqpQueue queue;

    /** The sink for results and the tokens that authenticate them. */
    public record Answers(StepResults results, ResultTokens tokens) {}

    /**
     * @param config must wait for results, so that the result queue is consumed
     * @param resultWithin the minimum wait before a step is resent
     */
    public AmqpParticipant(
            AmqpConfig config, Duration resultWithin, Answers answers, InstantSource clock, LongSupplier nanos) {
        this.config = config;
        this.resultWithin = resultWithin;
        this.listener = new StepResultListener(config.queues().queue(), answers.results(), answers.tokens());
        this.clock = clock;
        this.queue = new AmqpQueue(config, listener::accept, answers.results()::isPaused, nanos);
    }

    @Override
    public Reply send(StepCall call) throws InterruptedException {
        String token = listener.token(call.request());
        byte[] body = StepMessage.of(call, token).getBytes(StandardCharsets.UTF_8);
        return switch (queue.send(properties(call, token), body)) {
            case AmqpQueue.Sent.Confirmed _ ->
                QueuedStep.published(config.queues().queue(), call, resultWithin);
            case AmqpQueue.Sent.Away(Sentence why) ->
                new Reply.Later(Sentence.of("outcome.broker-away", why).causedBy(Cause.UNREACHABLE), Duration.ZERO);
            case AmqpQueue.Sent.Misconfigured(Sentence why) -> new Reply.Later(why, Duration.ZERO);
            case AmqpQueue.Sent.Blocked(Sentence why) -> new Reply.Later(why, Duration.ZERO);
            case AmqpQueue.Sent.Refused _ -> new Reply.Unknown(Sentence.of("outcome.broker-refused"));
            case AmqpQueue.Sent.Lost(Sentence why) ->
                Reply.Unknown.unavailable(
                        Sentence.of("outcome.broker-unconfirmed", why).causedBy(Cause.UNREACHABLE));
        };
    }

    /** A call waits for the broker's confirm, not for the result. */
    @Override
    public Duration longestCall(Duration ceiling) {
        return config.confirmWait().plus(AmqpConfig.CONNECT_MAX.multipliedBy(2));
    }

    @Override
    public boolean isBehindBroker() {
        return true;
    }

    /**
     * Called when a result is overdue. The reply is always unknown. It is marked as unavailable if the queue has no
     * consumer or the broker has an alarm, so that the saga waits instead of sending the step again.
     */
    @Override
    public Reply ask(StepCall call) {
        return queue.obstacle()
                .map(Reply.Unknown::unavailable)
                .orElse(QueuedStep.unanswered(config.queues().queue()));
    }

    private AMQP.BasicProperties properties(StepCall call, String token) {
        StepCall.Request request = call.request();
        Map<String, Object> headers = new HashMap<>();
        headers.put("Idempotency-Key", request.requestId());
        headers.put("Tallygate-Saga", request.sagaId());
        headers.put("Tallygate-Sequence", request.mark());
        headers.put(ResultTokens.HEADER, token);
        if (request.isCompensation()) {
            headers.put("Tallygate-Compensates", request.compensates());
        }
        return new AMQP.BasicProperties.Builder()
                .contentType("application/json")
                .contentEncoding("utf-8")
                .deliveryMode(PERSISTENT)
                .type(call.operation())
                .messageId(request.requestId() + "#" + request.mark())
                .correlationId(request.requestId())
                .replyTo(queue.resultQueue())
                .timestamp(Date.from(clock.instant()))
                .appId("tallygate")
                .headers(headers)
                .build();
    }

    @Override
    public void close() {
        queue.close();
    }
}
