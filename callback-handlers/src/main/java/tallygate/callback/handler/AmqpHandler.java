package tallygate.callback.handler;

import com.rabbitmq.client.AMQP;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.signature.Header;

/** Publishes tasks to RabbitMQ and completes them with their consumers' results. */
final class AmqpHandler implements Handler {
    private static final int PERSISTENT = 2;

    private final AmqpConfig config;
    private final HandlerTools tools;
    private final AwaitedResults results;
    private final AmqpQueue queue;
    private final Optional<AmqpManagement> management;

    AmqpHandler(AmqpConfig config, HandlerTools tools) {
        this.config = config;
        this.tools = tools;
        this.results = new AwaitedResults(tools);
        this.queue = new AmqpQueue(config, results, tools.nanos());
        this.management = config.management()
                .map(api ->
                        new AmqpManagement(api, config.server(), config.queues().queue(), tools.nanos()));
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        try (AwaitedResults.PendingResult awaited = results.await(delivery)) {
            String token = token(delivery);
            return switch (queue.send(properties(delivery, token), EnvelopeJson.of(delivery, token))) {
                case AmqpQueue.Sent.Confirmed _ -> awaited.afterPublishing(config.doneWhen(), "published");
                case AmqpQueue.Sent.Away(Sentence why) ->
                    new Outcome.Retry(
                            Sentence.of("outcome.broker-away", why).causedBy(Cause.UNREACHABLE), Optional.empty());
                case AmqpQueue.Sent.Misconfigured(Sentence why) -> new Outcome.Misconfigured(why);
                case AmqpQueue.Sent.Blocked(Sentence why) -> new Outcome.Retry(why, Optional.empty());
                case AmqpQueue.Sent.Refused _ ->
                    new Outcome.Retry(Sentence.of("outcome.broker-refused"), Optional.empty());
                case AmqpQueue.Sent.Lost(Sentence why) ->
                    new Outcome.Unknown(
                            Sentence.of("outcome.broker-unconfirmed", why).causedBy(Cause.UNREACHABLE));
            };
        }
    }

    private String token(Delivery delivery) {
        return awaitsResults() ? tools.token(delivery) : "";
    }

    private AMQP.BasicProperties properties(Delivery delivery, String token) {
        Map<String, Object> headers = new HashMap<>();
        headers.put("Idempotency-Key", delivery.idempotencyKey());
        headers.put("tallygate-attempt", delivery.attempt());
        headers.put("tallygate-route", delivery.route());
        Header trace = tools.trace(delivery);
        headers.put(trace.name(), trace.value());
        var properties = new AMQP.BasicProperties.Builder()
                .contentType("application/json")
                .contentEncoding("utf-8")
                .deliveryMode(PERSISTENT)
                .messageId("msg_" + delivery.taskId())
                .correlationId(Long.toString(delivery.taskId()))
                .timestamp(Date.from(tools.clock().instant()))
                .appId("tallygate")
                .headers(headers);
        if (!token.isEmpty()) {
            headers.put(ResultTokens.HEADER, token);
            properties.replyTo(queue.resultQueue());
        }
        return properties.build();
    }

    @Override
    public Map<String, Double> readings() {
        var readings = new HashMap<>(queue.depths());
        management.ifPresent(api -> readings.putAll(api.unacknowledged()));
        if (awaitsResults()) {
            readings.putAll(results.readings());
        }
        return readings;
    }

    @Override
    public boolean awaitsResults() {
        return config.doneWhen() instanceof DoneWhen.Result;
    }

    @Override
    public void close() {
        queue.close();
        management.ifPresent(AmqpManagement::close);
    }
}
