package tallygate.config.key;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.config.source.Node;
import tallygate.config.source.Origin;
import tallygate.config.source.Problems;

/** A list, or {@code off} for an empty one. */
record ListOrOffKind<T>(Kind<List<T>> list) implements Kind<List<T>> {
    private static final String OFF = "off";

    @Override
    public Optional<List<T>> read(Node node, String path, Problems problems) {
        // Tools that read YAML 1.1, such as Helm, turn an unquoted off into false.
        if (node instanceof Node.Scalar scalar && List.of(OFF, "false").contains(scalar.text())) {
            return Optional.of(List.of());
        }
        if (node instanceof Node.Scalar scalar && !(scalar.origin() instanceof Origin.Variable)) {
            problems.add(
                    path, node.origin(), "is not a list; allowed: " + allowed().english());
            return Optional.empty();
        }
        return list.read(node, path, problems);
    }

    @Override
    public String show(List<T> values) {
        return values.isEmpty() ? OFF : list.show(values);
    }

    @Override
    public BilingualText allowed() {
        return BilingualText.of("list-or-off-kind.allowed.format", list.allowed());
    }

    @Override
    public Map<String, Object> schema() {
        return Map.of("anyOf", List.of(Map.of("enum", List.of(OFF, false)), list.schema()));
    }
}
