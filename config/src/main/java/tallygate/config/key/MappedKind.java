package tallygate.config.key;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tallygate.config.source.Node;
import tallygate.config.source.Problems;

/** A type that is parsed as another and then converted. */
record MappedKind<S, T>(Kind<S> from, Function<S, T> to, Function<T, String> formatter) implements Kind<T> {
    @Override
    public Optional<T> read(Node node, String path, Problems problems) {
        return from.read(node, path, problems).map(to);
    }

    @Override
    public String show(T value) {
        return formatter.apply(value);
    }

    @Override
    public BilingualText allowed() {
        return from.allowed();
    }

    @Override
    public Map<String, Object> schema() {
        return from.schema();
    }

    @Override
    public boolean isSecret() {
        return from.isSecret();
    }
}
