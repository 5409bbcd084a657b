package tallygate.config.key;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.config.source.Node;
import tallygate.config.source.Origin;
import tallygate.config.source.Paths;
import tallygate.config.source.Problems;

/** Typed access to one YAML section. Problems are collected instead of thrown. */
public final class Section {
    private final Group group;
    private final String path;
    private final Node.Mapping node;
    /** The node is not a mapping. That has been reported, so missing keys are not. */
    private final boolean isUnreadable;

    private final Reading reading;
    private final KeyReader keys;

    private Section(Group group, String path, Node node, Reading reading) {
        this.group = group;
        this.path = path;
        this.node = mapping(path, node, reading.problems());
        this.isUnreadable = !(node instanceof Node.Mapping);
        this.reading = reading;
        this.keys = new KeyReader(group, path, this.node, reading);
    }

    /** Reads the whole tree as one group. */
    public static <R> R root(Group group, Node node, Reading reading, Function<Section, R> reader) {
        return below(group, "", node, reading, reader);
    }

    /** Builds a section from its defaults. */
    public static <R> R defaults(Group group, Function<Section, R> reader) {
        var reading = new Reading(new Problems());
        R result = reader.apply(new Section(group, "", emptyMapping(), reading));
        if (!reading.problems().isEmpty()) {
            throw new IllegalStateException(
                    "conflicting defaults: " + reading.problems().inOrder());
        }
        return result;
    }

    public String path() {
        return path;
    }

    public Origin origin() {
        return node.origin();
    }

    public Reading reading() {
        return reading;
    }

    /** Returns the value or its default. An invalid value is reported and replaced by the default. */
    public <T> T value(Key<T> key) {
        if (!(key.fallback() instanceof Key.Fallback.Value(String text))) {
            throw new IllegalStateException("key " + key.name() + " has no default");
        }
        return keys.written(key).orElseGet(() -> keys.fallback(key, text));
    }

    /** Returns the value, or the default of a profile in place of the key's own. */
    public <T> T value(Key<T> key, String profileDefault) {
        return keys.written(key).orElseGet(() -> keys.fallback(key, profileDefault));
    }

    /** Returns the value of an optional key. */
    public <T> Optional<T> optional(Key<T> key) {
        if (!(key.fallback() instanceof Key.Fallback.Absent)) {
            throw new IllegalStateException("key " + key.name() + " is not optional");
        }
        return keys.written(key);
    }

    /** Returns the value of an optional key, or a derived default. */
    public <T> T optional(Key<T> key, Supplier<T> otherwise) {
        return optional(key).orElseGet(() -> {
            T value = otherwise.get();
            keys.recordDefault(key, value);
            return value;
        });
    }

    /** Reports a problem and returns empty if the key is missing or invalid. */
    public <T> Optional<T> required(Key<T> key) {
        Optional<T> value = keys.written(key);
        if (!isWritten(key.name()) && !isUnreadable) {
            problem(key.name(), "is missing; allowed: " + key.kind().allowed().english());
        }
        return value;
    }

    public boolean isWritten(String name) {
        return node.members().containsKey(name);
    }

    /** Reads a subsection, using its defaults if it is omitted. */
    public <R> R one(String name, Function<Section, R> reader) {
        Node.Member member = node.members().get(name);
        Node below = member == null ? emptyMapping() : member.value();
        return below(only(name), at(name), below, reading, reader);
    }

    /** Reads a subsection only if it is present. */
    public <R> Optional<R> optional(String name, Function<Section, Optional<R>> reader) {
        return isWritten(name) ? one(name, reader) : Optional.empty();
    }

    /** Reads a list of subsections. Invalid ones are reported and skipped. */
    public <R> List<R> list(String name, Function<Section, Optional<R>> reader) {
        Group item = only(name);
        Node.Member member = node.members().get(name);
        if (member == null || member.value() instanceof Node.Broken) {
            return List.of();
        }
        if (!(member.value() instanceof Node.Sequence sequence)) {
            problem(name, "is not a list; every entry begins with \"- \"");
            return List.of();
        }
        List<R> results = new ArrayList<>();
        for (int i = 0; i < sequence.items().size(); i++) {
            Node entry = sequence.items().get(i);
            below(item, Paths.item(at(name), i, entry), entry, reading, reader).ifPresent(results::add);
        }
        return List.copyOf(results);
    }

    /** Reads named subsections in file order. Invalid ones are reported and skipped. */
    public <R> Map<String, R> map(String name, BiFunction<String, Section, Optional<R>> reader) {
        Group item = only(name);
        Node.Member member = node.members().get(name);
        if (member == null || member.value() instanceof Node.Broken) {
            return Map.of();
        }
        if (!(member.value() instanceof Node.Mapping mapping)) {
            problem(name, "must be a map of names to settings");
            return Map.of();
        }
        Map<String, R> results = new LinkedHashMap<>();
        mapping.members().forEach((key, entry) -> {
            String where = Paths.member(at(name), key);
            below(item, where, entry.value(), reading, section -> reader.apply(key, section))
                    .ifPresent(result -> results.put(key, result));
        });
        return Collections.unmodifiableMap(results);
    }

    /** Returns the names under a key, including those of invalid entries. */
    public List<String> namesBelow(String name) {
        return child(name)
                .filter(node -> node instanceof Node.Mapping)
                .map(node -> List.copyOf(((Node.Mapping) node).members().keySet()))
                .orElse(List.of());
    }

    /** Reads a subsection whose schema is selected by a discriminator key. */
    public <R> Optional<R> variant(String name, Map<String, Function<Section, Optional<R>>> readers) {
        return new Variant(this, branch(name)).read(readers);
    }

    /** Returns the entries that the schema does not define. */
    public Map<String, Node.Member> others() {
        Map<String, Node.Member> others = new LinkedHashMap<>(node.members());
        group.names().forEach(others::remove);
        return others;
    }

    /** Builds a record. If that violates its {@link Rules}, reports them and returns the fallback. */
    public <T> T make(Supplier<T> factory, Supplier<T> fallback) {
        try {
            return factory.get();
        } catch (Rules.BrokenRulesException e) {
            for (Rules.Rule rule : e.rules()) {
                if (rule.keys().stream().noneMatch(key -> reading.problems().touch(at(key)))) {
                    String place = rule.keys().stream()
                            .filter(this::isWritten)
                            .findFirst()
                            .orElse(rule.keys().getFirst());
                    problem(place, rule.text());
                }
            }
            return fallback.get();
        }
    }

    /** Reports what is wrong with a key of this section. */
    public void problem(String name, String text) {
        reading.problems().add(at(name), originOf(name), text);
    }

    /** Reports what is wrong with this section as a whole. */
    public void problem(String text) {
        reading.problems().add(path, origin(), text);
    }

    /** Reports a valid setting that is probably unintended or risky. */
    public void warning(String name, String text) {
        reading.warnings().add(at(name), originOf(name), text);
    }

    /** Warns about those of the keys that are written although they do not apply under the given condition. */
    public void warnUnused(String condition, String... names) {
        for (String name : names) {
            if (isWritten(name)) {
                warning(name, "has no effect " + condition);
            }
        }
    }

    /** Returns a key's location, or the section's if the key is omitted. */
    public Origin originOf(String name) {
        Node.Member member = node.members().get(name);
        return member == null ? node.origin() : member.keyOrigin();
    }

    String at(String name) {
        return Paths.member(path, name);
    }

    Optional<Node> child(String name) {
        return Optional.ofNullable(node.members().get(name)).map(Node.Member::value);
    }

    private Group only(String name) {
        return branch(name).groups().getFirst();
    }

    private Group.Branch branch(String name) {
        return group.branch(name)
                .orElseThrow(
                        () -> new IllegalStateException(name + " is read but group " + group.name() + " lacks it"));
    }

    static <R> R below(Group group, String path, Node node, Reading reading, Function<Section, R> reader) {
        var section = new Section(group, path, node, reading);
        section.reportUnknown();
        return reader.apply(section);
    }

    private static Node.Mapping mapping(String path, Node node, Problems problems) {
        if (node instanceof Node.Mapping mapping) {
            return mapping;
        }
        if (node instanceof Node.Scalar scalar && scalar.isNothing()) {
            problems.add(path, node.origin(), "has nothing below it; write its keys or remove it");
        } else if (!(node instanceof Node.Broken)) {
            problems.add(path, node.origin(), "must be a map of \"key: value\" entries");
        }
        return new Node.Mapping(Map.of(), node.origin());
    }

    private void reportUnknown() {
        if (!group.isOpen()) {
            others().forEach(this::reportUnknown);
        }
    }

    private void reportUnknown(String name, Node.Member member) {
        Optional<String> advice = Optional.ofNullable(group.hints().get(name))
                .or(() -> Suggestion.nearest(name, group.names()).map(near -> "did you mean " + near + "?"));
        boolean isBare = member.value() instanceof Node.Scalar scalar && scalar.isNothing();
        if (advice.isEmpty() && isBare) {
            // Do not print the key: it may be a misplaced secret.
            reading.problems()
                    .add(path, member.keyOrigin(), "has an unknown key without a value (not shown); " + known());
        } else {
            problem(name, "is not a known key; " + advice.orElseGet(this::known));
        }
    }

    private String known() {
        return "valid keys: " + String.join(", ", group.names());
    }

    private static Node.Mapping emptyMapping() {
        return new Node.Mapping(Map.of(), Origin.NOWHERE);
    }
}
