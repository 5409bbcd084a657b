package tallygate.config.key;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The schema of a section: its keys and subsections.
 *
 * @param hints advice for commonly mistaken keys
 * @param isOpen whether unknown keys are allowed, to be validated elsewhere
 */
public record Group(
        String name,
        BilingualText words,
        List<Key<?>> keys,
        List<Branch> branches,
        Map<String, String> hints,
        boolean isOpen) {
    public Group {
        keys = List.copyOf(keys);
        branches = List.copyOf(branches);
        hints = Map.copyOf(hints);
    }

    /** @param message the key of its description in the {@code config} bundle */
    public static Group of(String name, String message, Key<?>... keys) {
        return new Group(name, BilingualText.of(message), List.of(keys), List.of(), Map.of(), false);
    }

    /** Adds keys that another section shares. */
    public Group plus(List<? extends Key<?>> more) {
        return new Group(
                name, words, Stream.<Key<?>>concat(keys.stream(), more.stream()).toList(), branches, hints, isOpen);
    }

    /** Adds subsections. */
    public Group with(Branch... more) {
        return with(List.of(more));
    }

    public Group with(List<Branch> more) {
        return new Group(
                name,
                words,
                keys,
                Stream.concat(branches.stream(), more.stream()).toList(),
                hints,
                isOpen);
    }

    public Group hint(String key, String text) {
        Map<String, String> all = new LinkedHashMap<>(hints);
        all.put(key, text);
        return new Group(name, words, keys, branches, all, isOpen);
    }

    public Group open() {
        return new Group(name, words, keys, branches, hints, true);
    }

    /** The names of all keys and subsections. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        keys.forEach(key -> names.add(key.name()));
        branches.forEach(branch -> names.add(branch.name()));
        return names;
    }

    Optional<Branch> branch(String branchName) {
        return branches.stream().filter(b -> b.name().equals(branchName)).findFirst();
    }

    /** The structure of a subsection. */
    public enum Shape {
        ONE,
        LIST,
        /** Sections under user-defined names. */
        MAP,
        /** One of several schemas, selected by a discriminator key. */
        VARIANT
    }

    /**
     * A subsection.
     *
     * @param groups its schema, or the alternatives of a {@link Shape#VARIANT}, named by discriminator value
     * @param variantKey the discriminator key; empty for other shapes
     */
    public record Branch(String name, Shape shape, List<Group> groups, String variantKey, boolean isRequired) {
        public Branch {
            groups = List.copyOf(groups);
        }

        public static Branch one(String name, Group group) {
            return new Branch(name, Shape.ONE, List.of(group), "", false);
        }

        public static Branch list(String name, Group group) {
            return new Branch(name, Shape.LIST, List.of(group), "", false);
        }

        public static Branch map(String name, Group group) {
            return new Branch(name, Shape.MAP, List.of(group), "", false);
        }

        public static Branch variant(String name, String key, List<Group> groups) {
            return new Branch(name, Shape.VARIANT, groups, key, true);
        }
    }
}
