package tallygate.gateway.saga;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * One step of a saga.
 *
 * @param seq its place in the definition, from 1; part of its request ids
 * @param stage steps of one stage run at the same time; stages follow each other
 * @param isPivot after it is done the saga only goes forward
 * @param paymentWait how long the step waits for the order's payment; empty if it calls a participant
 */
public record Step(
        int seq,
        String name,
        int stage,
        boolean isPivot,
        Operations operations,
        Rules rules,
        Mapping mapping,
        Optional<Duration> paymentWait) {
    /**
     * The participant and its operations.
     *
     * @param participant its name in the configuration
     * @param action a path, routing key or local step name, depending on the participant's kind
     * @param compensation the operation that undoes the step; empty if there is none
     * @param status the status query, containing {@code {requestId}}; empty if there is none
     */
    public record Operations(
            String participant, String action, Optional<String> compensation, Optional<String> status) {
        public Operations {
            if (participant.isBlank() || action.isBlank()) {
                throw new IllegalArgumentException("a step needs a participant and an action");
            }
            if (compensation.isPresent() && compensation.get().equals(action)) {
                throw new IllegalArgumentException(
                        "a compensation is an operation of its own, not " + action + " again with another parameter");
            }
        }
    }

    /** Retry schedules and timeout. */
    public record Rules(RetryDelays forward, RetryDelays backward, TimeoutRule timeout) {
        public static final Rules STANDARD =
                new Rules(RetryDelays.STANDARD, RetryDelays.STANDARD, TimeoutRule.STANDARD);

        public RetryDelays delays(Direction direction) {
            return switch (direction) {
                case FORWARD -> forward;
                case COMPENSATION -> backward;
            };
        }
    }

    /**
     * Maps a step's input and output. A value that starts with a slash is a JSON pointer; any other is a literal.
     *
     * @param input by name, from {@code /event}, {@code /payload} and {@code /steps/NAME}; empty for the whole event
     *     and payload
     * @param output by name, from the step's response; empty for the whole response
     */
    public record Mapping(Map<String, String> input, Map<String, String> output) {
        public static final Mapping WHOLE = new Mapping(Map.of(), Map.of());

        public Mapping {
            input = Map.copyOf(input);
            output = Map.copyOf(output);
        }
    }

    public Step {
        if (seq < 1 || seq > SagaDefinition.STEPS_MAX) {
            throw new IllegalArgumentException(
                    "a step's position must be 1.." + SagaDefinition.STEPS_MAX + ", got " + seq);
        }
    }

    /** A step that calls a participant. */
    public Step(int seq, String name, int stage, boolean isPivot, Operations operations, Rules rules, Mapping mapping) {
        this(seq, name, stage, isPivot, operations, rules, mapping, Optional.empty());
    }

    /** A step that waits for the order's payment. Amount and currency are its input. */
    public static Step awaitingPayment(
            int seq, String name, int stage, Duration within, String amount, String currency) {
        return new Step(
                seq,
                name,
                stage,
                false,
                new Operations("(gateway)", "await-payment", Optional.empty(), Optional.empty()),
                Rules.STANDARD,
                new Mapping(Map.of("amount", amount, "currency", currency), Map.of()),
                Optional.of(within));
    }

    public boolean awaitsPayment() {
        return paymentWait.isPresent();
    }
}
