package tallygate.gateway.saga.store;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.gateway.saga.RetryDelays;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.TimeoutRule;

/** Serialises a saga definition as JSON for running sagas. Contains participant names, never their secrets. */
public final class DefinitionText {
    private DefinitionText() {}

    public static String write(SagaDefinition definition) {
        SequencedMap<String, JsonValue> all = new LinkedHashMap<>();
        all.put("name", text(definition.name()));
        all.put("version", number(definition.version()));
        all.put("timeLimit", text(definition.timeLimit().toString()));
        all.put("lock", text(definition.lock().name()));
        all.put(
                "steps",
                new JsonValue.Items(
                        definition.steps().stream().map(DefinitionText::step).toList()));
        return JsonWriter.write(new JsonValue.Fields(all));
    }

    private static JsonValue step(Step step) {
        SequencedMap<String, JsonValue> all = new LinkedHashMap<>();
        all.put("name", text(step.name()));
        all.put("stage", number(step.stage()));
        all.put("pivot", new JsonValue.Truth(step.isPivot()));
        all.put("participant", text(step.operations().participant()));
        all.put("action", text(step.operations().action()));
        step.operations().compensation().ifPresent(operation -> all.put("compensation", text(operation)));
        step.operations().status().ifPresent(operation -> all.put("status", text(operation)));
        all.put("forward", delays(step.rules().forward()));
        all.put("backward", delays(step.rules().backward()));
        TimeoutRule timeout = step.rules().timeout();
        all.put("timeout", text(timeout.initial().toString()));
        all.put("floor", text(timeout.floor().toString()));
        all.put("ceiling", text(timeout.ceiling().toString()));
        all.put("factor", text(Double.toString(timeout.factor())));
        all.put("input", map(step.mapping().input()));
        all.put("output", map(step.mapping().output()));
        step.paymentWait().ifPresent(within -> all.put("paymentWait", text(within.toString())));
        return new JsonValue.Fields(all);
    }

    private static JsonValue delays(RetryDelays delays) {
        return new JsonValue.Items(
                delays.schedule().stream().map(delay -> text(delay.toString())).toList());
    }

    private static JsonValue map(Map<String, String> map) {
        SequencedMap<String, JsonValue> all = new LinkedHashMap<>();
        new TreeMap<>(map).forEach((name, value) -> all.put(name, text(value)));
        return new JsonValue.Fields(all);
    }

    private static JsonValue text(String value) {
        return new JsonValue.Text(value);
    }

    private static JsonValue number(int value) {
        return new JsonValue.Numeral(Integer.toString(value));
    }

    /** Whether a stored text means this definition, in whichever form it was stored. */
    public static boolean matches(String json, SagaDefinition definition) {
        try {
            return write(read(json)).equals(write(definition));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /** @throws IllegalArgumentException when the text is not a definition */
    public static SagaDefinition read(String json) {
        try {
            JsonValue stored = JsonReader.read(json);
            // Up to 0.12.0, some definitions were stored inside a placeholder.
            JsonValue all = stored.members().getOrDefault("definition", stored);
            List<Step> steps = new ArrayList<>();
            for (JsonValue step :
                    all.members().getOrDefault("steps", new JsonValue.Nothing()).elements()) {
                steps.add(step(steps.size() + 1, step));
            }
            return new SagaDefinition(
                    all.scalarAt("/name"),
                    Integer.parseInt(all.scalarAt("/version")),
                    Duration.parse(all.scalarAt("/timeLimit")),
                    SagaDefinition.Lock.valueOf(all.scalarAt("/lock")),
                    steps);
        } catch (UnreadableException | DateTimeParseException e) {
            throw new IllegalArgumentException("a stored saga definition cannot be read", e);
        }
    }

    private static Step step(int seq, JsonValue step) {
        return new Step(
                seq,
                step.scalarAt("/name"),
                Integer.parseInt(step.scalarAt("/stage")),
                Boolean.parseBoolean(step.scalarAt("/pivot")),
                new Step.Operations(
                        step.scalarAt("/participant"),
                        step.scalarAt("/action"),
                        Optional.of(step.scalarAt("/compensation")).filter(operation -> !operation.isEmpty()),
                        Optional.of(step.scalarAt("/status")).filter(operation -> !operation.isEmpty())),
                new Step.Rules(
                        delays(step, "forward"),
                        delays(step, "backward"),
                        new TimeoutRule(
                                Duration.parse(step.scalarAt("/timeout")),
                                Duration.parse(step.scalarAt("/floor")),
                                Duration.parse(step.scalarAt("/ceiling")),
                                Double.parseDouble(step.scalarAt("/factor")))),
                new Step.Mapping(map(step, "input"), map(step, "output")),
                Optional.of(step.scalarAt("/paymentWait"))
                        .filter(within -> !within.isEmpty())
                        .map(Duration::parse));
    }

    private static RetryDelays delays(JsonValue step, String name) {
        return new RetryDelays(step.members().getOrDefault(name, new JsonValue.Nothing()).elements().stream()
                .map(delay -> Duration.parse(delay.scalar()))
                .toList());
    }

    private static Map<String, String> map(JsonValue step, String name) {
        Map<String, String> map = new LinkedHashMap<>();
        step.members()
                .getOrDefault(name, new JsonValue.Nothing())
                .members()
                .forEach((key, value) -> map.put(key, value.scalar()));
        return map;
    }
}
