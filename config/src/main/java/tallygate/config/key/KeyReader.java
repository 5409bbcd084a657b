package tallygate.config.key;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tallygate.config.source.Node;
import tallygate.config.source.Origin;
import tallygate.config.source.Paths;
import tallygate.config.source.Problems;
import tallygate.config.source.YamlReader;
import tallygate.config.value.Secret;

/** Parses a section's keys and records each effective value with its origin. */
record KeyReader(Group group, String path, Node.Mapping node, Reading reading) {
    /** Returns empty if the key is omitted or invalid. An invalid value is reported. */
    <T> Optional<T> written(Key<T> key) {
        if (!group.keys().contains(key)) {
            throw new IllegalStateException("key " + key.name() + " is read but group " + group.name() + " lacks it");
        }
        reading.ask(key);
        Optional<Node> value =
                Optional.ofNullable(node.members().get(key.name())).map(Node.Member::value);
        return value.flatMap(written -> {
            Optional<T> read = key.kind().read(written, Paths.member(path, key.name()), reading.problems());
            read.ifPresent(v -> recordSetting(key, v, written.origin(), exact(key, v, written)));
            return read;
        });
    }

    /** Parses and records the default. */
    <T> T fallback(Key<T> key, String text) {
        var problems = new Problems();
        Node written = text.startsWith("[") ? YamlReader.read(text, problems) : Node.Scalar.of(text, Origin.NOWHERE);
        T value = key.kind()
                .read(written, key.name(), problems)
                .orElseThrow(() -> new IllegalStateException(
                        "default of " + key.name() + " is not allowed: " + problems.inOrder()));
        recordDefault(key, value);
        return value;
    }

    <T> void recordDefault(Key<T> key, T value) {
        if (!node.members().containsKey(key.name())) {
            recordSetting(key, value, Origin.NOWHERE, key.kind().whole(value));
        }
    }

    private <T> void recordSetting(Key<T> key, T value, Origin origin, String exact) {
        String place = Paths.member(path, key.name());
        String shown = key.kind().show(value);
        // A path is resolved against the node's own folders, and says nothing about the file's content.
        boolean isOfNode = key.isOfNode() || value instanceof Path;
        reading.add(new Setting(place, shown, new Secret(exact), origin, key.reload(), isOfNode));
    }

    private static <T> String exact(Key<T> key, T value, Node written) {
        return key.kind().isSecret() ? texts(written) : key.kind().whole(value);
    }

    private static String texts(Node node) {
        return switch (node) {
            case Node.Scalar scalar -> scalar.text();
            case Node.Sequence sequence -> {
                List<String> items =
                        sequence.items().stream().map(KeyReader::texts).toList();
                yield items.toString();
            }
            case Node.Mapping mapping ->
                mapping.members().entrySet().stream()
                        .map(member ->
                                member.getKey() + "=" + texts(member.getValue().value()))
                        .sorted()
                        .toList()
                        .toString();
            case Node.Broken _ -> "";
        };
    }
}
