package tallygate.config.key;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tallygate.config.source.Node;

/** Reads a subsection whose schema is selected by a discriminator key. */
record Variant(Section parent, Group.Branch branch) {
    <R> Optional<R> read(Map<String, Function<Section, Optional<R>>> readers) {
        String discriminator = branch.variantKey();
        Optional<Node> below = parent.child(branch.name());
        if (below.isEmpty()) {
            parent.problem(branch.name(), "is missing; write { " + discriminator + ": " + kinds(readers) + ", … }");
            return Optional.empty();
        }
        if (below.get() instanceof Node.Broken) {
            return Optional.empty();
        }
        String path = parent.at(branch.name());
        if (!(below.get() instanceof Node.Mapping mapping)) {
            parent.problem(branch.name(), "must be a map that includes " + discriminator);
            return Optional.empty();
        }
        Node.Member member = mapping.members().get(discriminator);
        if (member == null) {
            parent.reading()
                    .problems()
                    .add(path + "." + discriminator, mapping.origin(), "is missing; allowed: " + kinds(readers));
            return Optional.empty();
        }
        Optional<String> name = Kinds.choice(readers.keySet().stream().sorted().toList())
                .read(
                        member.value(),
                        path + "." + discriminator,
                        parent.reading().problems());
        return name.flatMap(chosen -> Section.below(
                group(chosen), path, mapping, parent.reading(), readers.getOrDefault(chosen, _ -> Optional.empty())));
    }

    private Group group(String name) {
        return branch.groups().stream()
                .filter(g -> g.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no group for " + branch.variantKey() + " " + name));
    }

    private static String kinds(Map<String, ?> readers) {
        return String.join(", ", readers.keySet().stream().sorted().toList());
    }
}
