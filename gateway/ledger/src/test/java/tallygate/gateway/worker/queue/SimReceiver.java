package tallygate.gateway.worker.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.OutcomeProbe;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.worker.SimNode;
import tallygate.gateway.worker.SimPlan;
import tallygate.gateway.worker.SimWorld;
import tallygate.gateway.worker.dispatch.DeliveryFactory;

/** The business service: applies effects once for each idempotency key, and answers well or badly. */
public final class SimReceiver {
    private final SimWorld world;
    private final SplittableRandom random;
    private final Map<String, String> keyByEvent = new HashMap<>();
    private final Map<String, Integer> effectsByKey = new HashMap<>();

    public SimReceiver(SimWorld world, SplittableRandom random) {
        this.world = world;
        this.random = random;
    }

    public void call(SimNode node, InFlightTask inFlight, SimCall call) {
        LeasedTask task = inFlight.task();
        String key = DeliveryFactory.of(task).idempotencyKey();
        String before = keyByEvent.putIfAbsent(task.eventId(), key);
        world.require(
                before == null || before.equals(key),
                "I3: the key of {} changed from {} to {}",
                task.eventId(),
                before,
                key);
        checkLease(inFlight);
        world.require(
                !world.store().retention().isEmptied(task.lease().id()),
                "retention: {} is called without content",
                task.lease());
        world.timeline().trace("call", task.lease().id().value(), task.lease().epoch());
        SimPlan.Behaviour behaviour = world.plan().behave(random);
        if (behaviour == SimPlan.Behaviour.KILLS && (!world.isChaos() || world.isSteady(node))) {
            behaviour = SimPlan.Behaviour.DROPS;
        }
        if (behaviour == SimPlan.Behaviour.LIES && !task.route().equals("a")) {
            // Only that route has an outcome probe.
            behaviour = SimPlan.Behaviour.DONE;
        }
        long toReceiver = Duration.ofMillis(random.nextInt(20)).toNanos();
        long toAnswer = random.nextInt(20) == 0
                ? Duration.ofMillis(random.nextInt(1500)).toNanos()
                : Duration.ofMillis(random.nextInt(20)).toNanos();
        switch (behaviour) {
            case DONE -> {
                world.timeline().after(toReceiver, () -> apply(key));
                node.later(toReceiver + toAnswer, () -> call.ends(new Outcome.Done("ok")));
            }
            case APPLIES_AND_DROPS -> {
                world.timeline().after(toReceiver, () -> apply(key));
                node.later(
                        toReceiver + toAnswer,
                        () -> call.ends(new Outcome.Unknown(Sentence.verbatim("connection reset"))));
            }
            case LIES -> node.later(toReceiver + toAnswer, () -> call.ends(new Outcome.Done("ok")));
            case NEVER_ANSWERS -> world.sometimes("never-answers");
            case KILLS -> node.later(toReceiver, () -> world.crash(node));
            case DROPS, REFUSES, EARLY, UNDEPLOYED, PERMANENT -> {
                Outcome outcome = answer(behaviour);
                node.later(toReceiver + toAnswer, () -> call.ends(outcome));
            }
        }
    }

    /** Only a machine that stood still with its clock may call out although another node has the task by now. */
    private void checkLease(InFlightTask inFlight) {
        if (inFlight.isCrashSuspect()) {
            world.sometimes("ran-alone");
        }
        int epoch = world.store().find(inFlight.lease().id()).orElseThrow().leaseEpoch();
        if (epoch != inFlight.lease().epoch()) {
            world.sometimes("called-on-a-lost-lease");
            world.require(
                    world.plan().faults().containsKey(SimPlan.Fault.STALL),
                    "a call began on {} though the epoch is {}",
                    inFlight.lease(),
                    epoch);
            return;
        }
        if (world.plan().hasRules()) {
            world.checker().isItsTurn(inFlight.task());
        }
    }

    private Outcome answer(SimPlan.Behaviour behaviour) {
        return switch (behaviour) {
            case REFUSES -> new Outcome.Retry(Sentence.verbatim("HTTP 503"), retryAfter());
            case EARLY -> new Outcome.Park(Sentence.verbatim("no such order"), Duration.ofMillis(random.nextInt(500)));
            case UNDEPLOYED -> new Outcome.Misconfigured(Sentence.verbatim("HTTP 404"));
            case PERMANENT -> new Outcome.Permanent(Sentence.verbatim("HTTP 422"));
            case DROPS, DONE, APPLIES_AND_DROPS, LIES, NEVER_ANSWERS, KILLS ->
                new Outcome.Unknown(Sentence.verbatim("connection reset"));
        };
    }

    private Optional<Duration> retryAfter() {
        return random.nextBoolean() ? Optional.empty() : Optional.of(Duration.ofMillis(random.nextInt(1000)));
    }

    private void apply(String key) {
        if (effectsByKey.putIfAbsent(key, 1) != null) {
            world.sometimes("effect-asked-for-twice");
        }
    }

    /** Replies to the outcome probe truthfully or not at all. */
    public Map<Long, OutcomeProbe.Answer> probe(List<OutcomeProbe.Question> questions) {
        Map<Long, OutcomeProbe.Answer> answers = new HashMap<>();
        for (OutcomeProbe.Question question : questions) {
            if (!world.isChaos() || random.nextInt(5) > 0) {
                answers.put(
                        question.taskId(),
                        hasApplied(question.idempotencyKey())
                                ? OutcomeProbe.Answer.APPLIED
                                : OutcomeProbe.Answer.NOT_APPLIED);
            }
        }
        return answers;
    }

    public boolean hasApplied(String key) {
        return effectsByKey.containsKey(key);
    }
}
