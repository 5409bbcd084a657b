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
import org.jspecify.annotations.Nullable;
import tallygate.callback.provider.read.Moments;
import tallygate.config.source.Node;
import tallygate.config.source.Origin;
import tallygate.config.source.Problem;
import tallygate.config.source.Problems;
import tallygate.config.source.YamlReader;
import tallygate.signature.LetterCase;

/** Reads one mapping of a definition file. Unread keys are errors, and every error has a path and line. */
final class Section {
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})(ms|s|m|h|d)");

    private final String path;
    private final Node.Mapping block;
    private final DefinitionErrors errors;
    private final Set<String> readKeys = new LinkedHashSet<>();

    Section(String path, Node.Mapping block, DefinitionErrors errors) {
        this.path = path;
        this.block = block;
        this.errors = errors;
    }

    /** @throws RecipeException with the first problem, if the text is not a YAML mapping */
    static Section root(String yaml, DefinitionErrors errors) {
        Problems problems = new Problems();
        Node root = YamlReader.read(yaml, problems);
        if (!problems.isEmpty()) {
            Problem first = problems.inOrder().getFirst();
            throw new RecipeException(Math.max(1, first.line()), (first.path() + " " + first.text()).strip());
        }
        if (root instanceof Node.Mapping mapping) {
            return new Section("", mapping, errors);
        }
        throw new RecipeException(Origin.lineOf(root.origin()), "a definition is a mapping of keys to values");
    }

    /** YAML's null is the empty text. */
    static String text(Node.Scalar scalar) {
        return scalar.isNothing() ? "" : scalar.text();
    }

    private @Nullable Node node(String key) {
        Node.Member member = block.members().get(key);
        return member == null ? null : member.value();
    }

    void addError(String key, String message) {
        Node node = node(key);
        errors.add(Origin.lineOf((node == null ? block : node).origin()), path(key), message);
    }

    private String path(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    boolean has(String key) {
        return block.members().containsKey(key);
    }

    /** Whether any key or value below reads a source such as {@code form:NAME}. */
    boolean mentionsSource(String source) {
        return mentions(block, Pattern.compile("(^|\\{)" + source + ":").asPredicate());
    }

    private static boolean mentions(Node node, Predicate<String> test) {
        return switch (node) {
            case Node.Broken _ -> false;
            case Node.Scalar scalar -> test.test(scalar.text());
            case Node.Sequence items -> items.items().stream().anyMatch(item -> mentions(item, test));
            case Node.Mapping child ->
                child.members().entrySet().stream()
                        .anyMatch(member -> test.test(member.getKey())
                                || mentions(member.getValue().value(), test));
        };
    }

    Optional<String> text(String key) {
        readKeys.add(key);
        return switch (node(key)) {
            case null -> Optional.empty();
            case Node.Scalar scalar -> Optional.of(text(scalar));
            default -> {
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
        return switch (node(key)) {
            case null -> List.of();
            case Node.Scalar scalar -> List.of(text(scalar));
            case Node.Sequence items -> {
                List<String> texts = new ArrayList<>();
                for (Node node : items.items()) {
                    if (node instanceof Node.Scalar scalar) {
                        texts.add(text(scalar));
                    } else {
                        addError(key, "must contain only strings");
                    }
                }
                yield texts;
            }
            default -> {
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
        return switch (node(key)) {
            case null -> Optional.empty();
            case Node.Mapping child -> Optional.of(new Section(path(key), child, errors));
            default -> {
                addError(key, "must be a mapping");
                yield Optional.empty();
            }
        };
    }

    /** A mapping, or a list of mappings. */
    List<Section> sections(String key) {
        readKeys.add(key);
        return switch (node(key)) {
            case null -> List.of();
            case Node.Mapping child -> List.of(new Section(path(key), child, errors));
            case Node.Sequence items -> children(key, items);
            default -> {
                addError(key, "must be a mapping or a list of mappings");
                yield List.of();
            }
        };
    }

    private List<Section> children(String key, Node.Sequence items) {
        List<Section> children = new ArrayList<>();
        for (int i = 0; i < items.items().size(); i++) {
            if (items.items().get(i) instanceof Node.Mapping child) {
                children.add(new Section(path(key) + "[" + i + "]", child, errors));
            } else {
                addError(key, "must contain only mappings");
            }
        }
        return children;
    }

    /** The elements of a list, or the single value, each as a node: for values that may be a text or a mapping. */
    List<Node> values(String key) {
        readKeys.add(key);
        return switch (node(key)) {
            case null -> List.of();
            case Node.Sequence items -> items.items();
            case Node single -> List.of(single);
        };
    }

    Section child(String key, Node.Mapping child) {
        return new Section(path(key), child, errors);
    }

    Set<String> names() {
        return block.members().keySet();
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
        for (String name : block.members().keySet()) {
            if (!readKeys.contains(name)) {
                addError(name, "is an unknown key; expected one of " + String.join(", ", readKeys));
            }
        }
    }
}
