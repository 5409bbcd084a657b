package tallygate.gateway.bootstrap.factory;

import java.util.HashMap;
import java.util.Map;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.saga.AmqpParticipant;
import tallygate.callback.saga.HttpParticipant;
import tallygate.callback.saga.KafkaParticipant;
import tallygate.callback.saga.Participant;
import tallygate.config.KafkaHandlerConfig;
import tallygate.config.ParticipantConfig;
import tallygate.config.ParticipantQueueConfig;
import tallygate.gateway.response.DoubtedSteps;
import tallygate.gateway.response.ResponseForms;
import tallygate.gateway.runtime.RuntimeContext;

/** Builds saga participants. Unchanged ones are reused across reloads, with their connections. */
public final class ParticipantFactory {
    private final RuntimeContext runtime;
    private final AmqpParticipant.Answers answers;
    private final ResponseForms forms;
    private Map<String, Cached> cached = Map.of();

    private record Cached(ParticipantConfig config, Participant participant) {}

    public ParticipantFactory(RuntimeContext runtime, AmqpParticipant.Answers answers, ResponseForms forms) {
        this.runtime = runtime;
        this.forms = forms;
        this.answers = answers;
    }

    /** Returns the configured participants. The caller closes those that were removed. */
    public synchronized Map<String, Participant> of(Map<String, ParticipantConfig> configured) {
        Map<String, Cached> next = new HashMap<>();
        configured.forEach((name, config) -> {
            Cached before = cached.get(name);
            // Files may have new content under the same path, such as a renewed certificate.
            boolean readsFiles = config.client().tls().hasFiles()
                    || config.kafka().flatMap(KafkaHandlerConfig::client).isPresent();
            boolean isSame = before != null && !readsFiles && before.config().equals(config);
            next.put(name, isSame ? before : new Cached(config, participant(config)));
        });
        cached = next;
        Map<String, Participant> participants = new HashMap<>();
        next.forEach((name, each) -> participants.put(name, each.participant()));
        return participants;
    }

    private Participant participant(ParticipantConfig config) {
        return switch (config.kind()) {
            case HTTP -> httpParticipant(config);
            case AMQP -> queueParticipant(config.queue().orElseThrow());
            case KAFKA ->
                new KafkaParticipant(
                        HandlerFactory.kafka(config.kafka().orElseThrow()), answers.results(), answers.tokens());
            case LOCAL -> LocalSteps.participant();
        };
    }

    private Participant httpParticipant(ParticipantConfig config) {
        var http = new HttpParticipant(
                config.url().orElseThrow(),
                config.secrets().stream().map(secret -> secret.reveal()).toList(),
                config.connectTimeout(),
                ClientOptionsLoader.load(config.client()).withDefaults(runtime.clientDefaults()),
                runtime.clock(),
                runtime.nanos(),
                config.success()
                        .map(rule -> new HttpConfig.SuccessWhen(
                                HandlerFactory.statuses(rule.status()), rule.body(), true, false)));
        return config.success().isPresent() ? http : new DoubtedSteps(http, forms);
    }

    private Participant queueParticipant(ParticipantQueueConfig queue) {
        return new AmqpParticipant(
                HandlerFactory.amqp(queue), queue.resultWithin(), answers, runtime.clock(), runtime.nanos());
    }
}
