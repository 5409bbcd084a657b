package tallygate.config;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/**
 * One step of a saga.
 *
 * @param isParallel runs concurrently with the previous step
 * @param isPivot the saga cannot roll back once this step completes
 * @param input the input mapping; empty passes the whole event and payload
 * @param output the result fields to keep; empty keeps all
 * @param awaitPayment present if the step waits for the order's payment; it then has no participant and no action
 */
public record SagaStepConfig(
        String name,
        Ways ways,
        boolean isParallel,
        boolean isPivot,
        Pauses pauses,
        Timeout timeout,
        Map<String, String> input,
        Map<String, String> output,
        Optional<AwaitPaymentConfig> awaitPayment) {
    /** The participant and its operations. */
    public record Ways(String participant, String action, Optional<String> compensation, Optional<String> status) {}

    /** The retry delays of the action and of its compensation. */
    public record Pauses(List<Duration> forward, List<Duration> backward) {
        public Pauses {
            forward = List.copyOf(forward);
            backward = List.copyOf(backward);
        }
    }

    /** A YAML boolean. */
    enum Flag {
        FALSE,
        TRUE
    }

    /** The parameters of the adaptive timeout. */
    public record Timeout(Duration initial, Duration floor, Duration ceiling, int factor) {}

    private static final int TEXT_MAX = 500;
    private static final String DEFAULT_DELAYS = "[2s, 5s, 15s]";

    private static final Key<String> NAME = Key.of("saga-step.name", Kinds.name());
    private static final Key<String> PARTICIPANT = Key.optional("saga-step.participant", Kinds.name());
    private static final Key<String> ACTION = Key.optional("saga-step.action", Kinds.nonBlank(TEXT_MAX));
    private static final Key<String> COMPENSATION = Key.optional("saga-step.compensation", Kinds.line(TEXT_MAX));
    private static final Key<String> STATUS = Key.optional("saga-step.status", Kinds.line(TEXT_MAX));
    private static final Key<Flag> PARALLEL = flag("parallel");
    private static final Key<Flag> PIVOT = flag("pivot");
    private static final Key<List<Duration>> RETRY = pauses("retry");
    private static final Key<List<Duration>> RETRY_COMPENSATION = pauses("retry-compensation");
    private static final Key<Duration> TIMEOUT =
            Key.of("saga-step.timeout", Kinds.duration("10ms", "10m")).or("5s");
    private static final Key<Duration> FLOOR =
            Key.of("saga-step.timeout-floor", Kinds.duration("1ms", "10m")).or("500ms");
    private static final Key<Duration> CEILING =
            Key.of("saga-step.timeout-ceiling", Kinds.duration("10ms", "10m")).or("20s");
    private static final Key<Integer> FACTOR =
            Key.of("saga-step.timeout-factor", Kinds.integer(1, 20)).or("4");
    private static final Key<List<String>> INPUT = mapping("input");
    private static final Key<List<String>> OUTPUT = mapping("output");

    static final Group GROUP = Group.of(
                    "sagas.definitions.NAME.steps",
                    "saga-step.section",
                    NAME,
                    PARTICIPANT,
                    ACTION,
                    COMPENSATION,
                    STATUS,
                    PARALLEL,
                    PIVOT,
                    RETRY,
                    RETRY_COMPENSATION,
                    TIMEOUT,
                    FLOOR,
                    CEILING,
                    FACTOR,
                    INPUT,
                    OUTPUT)
            .with(Group.Branch.one("await-payment", AwaitPaymentConfig.GROUP));

    public SagaStepConfig {
        input = Map.copyOf(input);
        output = Map.copyOf(output);
    }

    /** A step that calls a participant. */
    public SagaStepConfig(
            String name,
            Ways ways,
            boolean isParallel,
            boolean isPivot,
            Pauses pauses,
            Timeout timeout,
            Map<String, String> input,
            Map<String, String> output) {
        this(name, ways, isParallel, isPivot, pauses, timeout, input, output, Optional.empty());
    }

    private static Key<Flag> flag(String name) {
        return Key.of("saga-step." + name, Kinds.choice(Flag.class)).or("false");
    }

    private static Key<List<Duration>> pauses(String name) {
        return Key.of("saga-step." + name, Kinds.list(Kinds.duration("0s", "1d"), 0, 20))
                .or(DEFAULT_DELAYS);
    }

    private static Key<List<String>> mapping(String name) {
        return Key.of("saga-step." + name, Kinds.list(Kinds.line(TEXT_MAX), 0, 50))
                .or("[]");
    }

    static Optional<SagaStepConfig> from(Section section) {
        Optional<String> name = section.required(NAME);
        if (section.isWritten("await-payment")) {
            return awaitingPayment(section, name);
        }
        Optional<String> participant = section.required(PARTICIPANT);
        Optional<String> action = section.required(ACTION);
        var pauses = new Pauses(section.value(RETRY), section.value(RETRY_COMPENSATION));
        var timeout = new Timeout(
                section.value(TIMEOUT), section.value(FLOOR), section.value(CEILING), section.value(FACTOR));
        Optional<String> compensation = section.optional(COMPENSATION);
        Optional<String> status = section.optional(STATUS);
        boolean isParallel = section.value(PARALLEL) == Flag.TRUE;
        boolean isPivot = section.value(PIVOT) == Flag.TRUE;
        Map<String, String> input = pairs(section, "input", section.value(INPUT));
        Map<String, String> output = pairs(section, "output", section.value(OUTPUT));
        if (timeout.floor().compareTo(timeout.ceiling()) > 0
                || timeout.initial().compareTo(timeout.floor()) < 0
                || timeout.initial().compareTo(timeout.ceiling()) > 0) {
            section.problem("timeout", "must lie between timeout-floor and timeout-ceiling");
        }

        if (compensation.isPresent() && compensation.equals(action)) {
            section.problem("compensation", "must be a different operation from action");
        }
        if (!section.isWritten("compensation")) {
            section.warnUnused("without compensation", "retry-compensation");
        }
        if (name.isEmpty() || participant.isEmpty() || action.isEmpty()) {
            return Optional.empty();
        }
        var ways = new Ways(participant.get(), action.get(), compensation, status);
        return Optional.of(new SagaStepConfig(name.get(), ways, isParallel, isPivot, pauses, timeout, input, output));
    }

    private static Optional<SagaStepConfig> awaitingPayment(Section section, Optional<String> name) {
        GROUP.keys().stream()
                .filter(key -> !key.equals(NAME) && section.isWritten(key.name()))
                .forEach(key -> section.problem(key.name(), "cannot be set on a step with await-payment"));
        Optional<AwaitPaymentConfig> wait = section.optional("await-payment", AwaitPaymentConfig::from);
        return name.filter(_ -> wait.isPresent())
                .map(step -> new SagaStepConfig(
                        step,
                        new Ways("", "", Optional.empty(), Optional.empty()),
                        false,
                        false,
                        new Pauses(List.of(), List.of()),
                        new Timeout(Duration.ZERO, Duration.ZERO, Duration.ZERO, 1),
                        Map.of(),
                        Map.of(),
                        wait));
    }

    private static Map<String, String> pairs(Section section, String key, List<String> lines) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String line : lines) {
            int equals = line.indexOf('=');
            if (equals <= 0
                    || pairs.put(
                                    line.substring(0, equals).strip(),
                                    line.substring(equals + 1).strip())
                            != null) {
                section.problem(key, "must be a list of name=/pointer or name=text, each name once");
            }
        }
        return pairs;
    }
}
