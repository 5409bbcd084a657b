package tallygate.gateway.saga;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import tallygate.callback.provider.read.JsonPath;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;

/** Builds a step's input from the event, the payload and earlier step results. */
public final class StepInput {
    private StepInput() {}

    /**
     * Returns JSON, with null for unresolved pointers. A compensation gets the step's input plus its {@code result}.
     */
    public static String of(SagaDefinition definition, SagaSnapshot saga, Step step, Direction direction) {
        if (step.mapping().input().isEmpty() && direction == Direction.FORWARD && saga.payload().length > 0) {
            return new String(saga.payload(), StandardCharsets.UTF_8);
        }
        JsonValue context = context(definition, saga);
        SequencedMap<String, JsonValue> input = new LinkedHashMap<>();
        if (step.mapping().input().isEmpty()) {
            input.putAll(context.members());
            input.remove("steps");
        }
        new TreeMap<>(step.mapping().input()).forEach((name, from) -> input.put(name, value(context, from)));
        if (direction == Direction.COMPENSATION) {
            input.put("result", response(saga, step));
        }
        return JsonWriter.write(new JsonValue.Fields(input));
    }

    public static JsonValue value(JsonValue context, String from) {
        return from.startsWith("/")
                ? context.at(JsonPath.of(from)).orElse(new JsonValue.Nothing())
                : new JsonValue.Text(from);
    }

    public static JsonValue context(SagaDefinition definition, SagaSnapshot saga) {
        SequencedMap<String, JsonValue> context = new LinkedHashMap<>();
        read(new String(saga.payload(), StandardCharsets.UTF_8)).members().forEach(context::put);
        SequencedMap<String, JsonValue> steps = new LinkedHashMap<>();
        for (Step step : definition.steps()) {
            if (saga.hasStatus(Direction.FORWARD, step, StepStatus.DONE)) {
                steps.put(step.name(), output(step, response(saga, step)));
            }
        }
        context.put("steps", new JsonValue.Fields(steps));
        return new JsonValue.Fields(context);
    }

    private static JsonValue output(Step step, JsonValue response) {
        Map<String, String> mapping = step.mapping().output();
        if (mapping.isEmpty()) {
            return response;
        }
        SequencedMap<String, JsonValue> output = new LinkedHashMap<>();
        new TreeMap<>(mapping).forEach((name, from) -> output.put(name, value(response, from)));
        return new JsonValue.Fields(output);
    }

    private static JsonValue response(SagaSnapshot saga, Step step) {
        return saga.entry(Direction.FORWARD, step.seq())
                .map(entry -> read(entry.response()))
                .orElse(new JsonValue.Nothing());
    }

    public static JsonValue read(String json) {
        if (json.isEmpty()) {
            return new JsonValue.Nothing();
        }
        try {
            return JsonReader.read(json);
        } catch (UnreadableException e) {
            throw new IllegalStateException("a stored payload or response is not JSON", e);
        }
    }
}
