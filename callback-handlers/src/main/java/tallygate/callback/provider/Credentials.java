package tallygate.callback.provider;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import tallygate.signature.ProviderCertificate;

/**
 * The provider-specific settings of one endpoint: {@code secrets}, {@code public-keys}, {@code merchant-id} and so
 * on. Everything under an endpoint that the gateway itself does not read is here.
 */
public record Credentials(Map<String, Value> values) {
    public Credentials {
        values = Map.copyOf(values);
    }

    /** A configured value. Never printed. */
    public sealed interface Value {
        /** A single string. */
        record Text(String text) implements Value {
            @Override
            public String toString() {
                return "***";
            }
        }

        /** A list of strings. */
        record Texts(List<String> texts) implements Value {
            public Texts {
                texts = List.copyOf(texts);
            }

            @Override
            public String toString() {
                return "***";
            }
        }

        /** Keyed by key id or serial. */
        record TextMap(Map<String, String> texts) implements Value {
            public TextMap {
                texts = Map.copyOf(texts);
            }

            @Override
            public String toString() {
                return "***";
            }
        }
    }

    /**
     * A copy without the given slots, such as {@code secrets[1]}, {@code certificates[SERIAL]} or {@code public-key}.
     * Settings that become empty are removed.
     */
    public Credentials without(Set<String> slots) {
        Map<String, Value> left = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            switch (value) {
                case Value.Text text -> {
                    if (!slots.contains(name) && !slots.contains(name + "[0]")) {
                        left.put(name, text);
                    }
                }
                case Value.Texts many -> {
                    List<String> texts = IntStream.range(0, many.texts().size())
                            .filter(i -> !slots.contains(name + "[" + i + "]") && !slots.contains(name))
                            .mapToObj(i -> many.texts().get(i))
                            .toList();
                    if (!texts.isEmpty()) {
                        left.put(name, new Value.Texts(texts));
                    }
                }
                case Value.TextMap map -> {
                    Map<String, String> texts = new LinkedHashMap<>(map.texts());
                    texts.keySet().removeIf(id -> slots.contains(name + "[" + id + "]"));
                    if (!texts.isEmpty()) {
                        left.put(name, new Value.TextMap(texts));
                    }
                }
            }
        });
        return new Credentials(left);
    }

    public Set<String> names() {
        return values.keySet();
    }

    /** The value of a setting; empty if it is absent or has several values. */
    public Optional<String> text(String key) {
        return switch (values.get(key)) {
            case null -> Optional.empty();
            case Value.Text one -> Optional.of(one.text());
            case Value.Texts many ->
                many.texts().size() == 1 ? Optional.of(many.texts().getFirst()) : Optional.empty();
            case Value.TextMap _ -> Optional.empty();
        };
    }

    /** All values of a setting, whether it is a string, a list or a map. */
    public List<String> texts(String key) {
        return switch (values.get(key)) {
            case null -> List.of();
            case Value.Text one -> List.of(one.text());
            case Value.Texts many -> many.texts();
            case Value.TextMap map -> List.copyOf(map.texts().values());
        };
    }

    /** The values of a setting by key id; empty if it is absent or not a map. */
    public Map<String, String> byId(String key) {
        return values.get(key) instanceof Value.TextMap map ? map.texts() : Map.of();
    }

    /**
     * A copy with certificates appended to a setting.
     *
     * @param isById whether the setting is a map, keyed by serial number
     */
    public Credentials adding(String key, boolean isById, List<String> pems) {
        if (pems.isEmpty()) {
            return this;
        }
        Map<String, Value> all = new HashMap<>(values);
        if (isById) {
            Map<String, String> texts = new HashMap<>();
            pems.forEach(pem -> texts.put(ProviderCertificate.read(pem).serial(), pem));
            texts.putAll(byId(key));
            all.put(key, new Value.TextMap(texts));
        } else {
            List<String> texts = new ArrayList<>(texts(key));
            texts.addAll(pems);
            all.put(key, new Value.Texts(texts));
        }
        return new Credentials(all);
    }
}
