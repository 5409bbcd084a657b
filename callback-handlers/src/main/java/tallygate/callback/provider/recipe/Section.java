package tallygate.callback.provider.recipe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.provider.read.Moments;
import tallygate.signature.LetterCase;

/** Reads one mapping of a definition file. Unread keys are errors, and every error has a path and line. */
final class Section {
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})(ms|s|m|h|d)");

    private final String path;
    private final YamlNode.Block block;
    private final DefinitionErrors errors;
    private final Set<String> readKeys = new LinkedHashSet<>();

    Section(String path, YamlNode.Block block, DefinitionErrors errors) {
        this.path = path;
        this.block = block;
        this.errors = errors;
    }

    void addError(String key, String message) {
        YamlNode node = block.values().get(key);
        errors.add(node == null ? block.line() : node.line(), path(key), message);
    }

    private String path(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    boolean has(String key) {
        return block.values().containsKey(key);
    }

    /** Whether any key or value below reads a source such as {@code form:NAME}. */
    boolean mentionsSource(String source) {
        return mentions(block, Pattern.compile("(^|\\{)" + source + ":").asPredicate());
    }

    private static boolean mentions(YamlNode node, Predicate<String> test) {
        return switch (node) {
            case YamlNode.Scalar scalar -> test.test(scalar.text());
            case YamlNode.Items items -> items.values().stream().anyMatch(item -> mentions(item, test));
            case YamlNode.Block child ->
                child.values().entrySet().stream()
                        .anyMatch(member -> test.test(member.getKey()) || mentions(member.getValue(), test));
        };
    }

    Optional<String> text(String key) {
        readKeys.add(key);
        return switch (block.values().get(key)) {
            case null -> Optional.empty();
            case YamlNode.Scalar scalar -> Optional.of(scalar.text());
            case YamlNode.Items _, YamlNode.Block _ -> {
                addError(key, "must be a string");
                yield Optional.empty();
            }
        };
    }

    String text(String key, String fallback) {
        return text(key).orElse(fallback);
    }

    String required(String key) {
        Optional<String> text = text(key);
        if (text.isEmpty() && !has(key)) {
            addError(key, "is missing");
        }
        return text.orElse("");
    }

    /** Reads a string or a list of strings. */
    List<String> texts(String key) {
        readKeys.add(key);
        return switch (block.values().get(key)) {
            case null -> List.of();
            case YamlNode.Scalar scalar -> List.of(scalar.text());
            case YamlNode.Items items -> {
                List<String> texts = new ArrayList<>();
                for (YamlNode node : items.values()) {
                    if (node instanceof YamlNode.Scalar scalar) {
                        texts.add(scalar.text());
                    } else {
                        addError(key, "must contain only strings");
                    }
                }
                yield texts;
            }
            case YamlNode.Block _ -> {
                addError(key, "must be a string or a list of strings");
                yield List.of();
            }
        };
    }

    Map<String, String> textMap(String key) {
        Map<String, String> map = new LinkedHashMap<>();
        section(key).ifPresent(section -> {
            for (String name : section.names()) {
                map.put(name, section.text(name, ""));
            }
        });
        return map;
    }

    Optional<Section> section(String key) {
        readKeys.add(key);
        return switch (block.values().get(key)) {
            case null -> Optional.empty();
            case YamlNode.Block child -> Optional.of(new Section(path(key), child, errors));
            case YamlNode.Scalar _, YamlNode.Items _ -> {
                addError(key, "must be a mapping");
                yield Optional.empty();
            }
        };
    }

    /** A mapping, or a list of mappings. */
    List<Section> sections(String key) {
        readKeys.add(key);
        return switch (block.values().get(key)) {
            case null -> List.of();
            case YamlNode.Block child -> List.of(new Section(path(key), child, errors));
            case YamlNode.Items items -> children(key, items);
            case YamlNode.Scalar _ -> {
                addError(key, "must be a mapping or a list of mappings");
                yield List.of();
            }
        };
    }

    private List<Section> children(String key, YamlNode.Items items) {
        List<Section> children = new ArrayList<>();
        for (int i = 0; i < items.values().size(); i++) {
            if (items.values().get(i) instanceof YamlNode.Block child) {
                children.add(new Section(path(key) + "[" + i + "]", child, errors));
            } else {
                addError(key, "must contain only mappings");
            }
        }
        return children;
    }

    /** The elements of a list, or the single value, each as a node: for values that may be a text or a mapping. */
    List<YamlNode> values(String key) {
        readKeys.add(key);
        return switch (block.values().get(key)) {
            case null -> List.of();
            case YamlNode.Items items -> items.values();
            case YamlNode.Scalar scalar -> List.of(scalar);
            case YamlNode.Block child -> List.of(child);
        };
    }

    Section child(String key, YamlNode.Block child) {
        return new Section(path(key), child, errors);
    }

    Set<String> names() {
        return block.values().sequencedKeySet();
    }

    boolean flag(String key) {
        String text = text(key, "false");
        if (!text.equals("true") && !text.equals("false")) {
            addError(key, "must be true or false");
        }
        return text.equals("true");
    }

    int number(String key, int fallback) {
        Optional<String> text = text(key);
        if (text.isEmpty()) {
            return fallback;
        }
        if (!text.get().matches("[0-9]{1,9}")) {
            addError(key, "must be a whole number, was '" + text.get() + "'");
            return fallback;
        }
        return Integer.parseInt(text.get());
    }

    Duration duration(String key, Duration fallback) {
        Optional<String> text = text(key);
        Optional<Duration> duration = text.flatMap(value -> Moments.duration(value, DURATION));
        if (text.isPresent() && duration.isEmpty()) {
            addError(key, "must be a duration such as 300s, was '" + text.get() + "'");
        }
        return duration.orElse(fallback);
    }

    /** Reads an enum constant, written in lower case with hyphens. */
    <E extends Enum<E>> E enumValue(String key, Class<E> type, E fallback) {
        allow(key, Stream.of(type.getEnumConstants()).map(Section::yamlName).toList());
        return text(key).map(text -> enumValue(key, type, fallback, text)).orElse(fallback);
    }

    private <E extends Enum<E>> E enumValue(String key, Class<E> type, E fallback, String text) {
        for (E constant : type.getEnumConstants()) {
            if (yamlName(constant).equals(text)) {
                return constant;
            }
        }
        List<String> words =
                Stream.of(type.getEnumConstants()).map(Section::yamlName).toList();
        addError(key, "must be one of " + String.join(", ", words) + ", was '" + text + "'");
        return fallback;
    }

    /** Records the words that a key takes, for the reference. */
    void allow(String key, List<String> words) {
        errors.noteKey(path(key), words);
    }

    static String yamlName(Enum<?> constant) {
        return LetterCase.lower(constant.name()).replace('_', '-');
    }

    /** Parses a value and records a failure as an error. */
    <T> Optional<T> parsed(String key, String text, Function<String, T> compiler) {
        try {
            return Optional.of(compiler.apply(text));
        } catch (IllegalArgumentException e) {
            addError(key, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Reports unread keys as unknown. Call it last. */
    void rejectUnknownKeys() {
        readKeys.forEach(key -> errors.noteKey(path(key), List.of()));
        for (String name : block.values().keySet()) {
            if (!readKeys.contains(name)) {
                addError(name, "is an unknown key; expected one of " + String.join(", ", readKeys));
            }
        }
    }
}
