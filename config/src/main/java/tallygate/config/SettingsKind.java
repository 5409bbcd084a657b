package tallygate.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.source.Node;
import tallygate.config.source.Paths;
import tallygate.config.source.Problems;
import tallygate.config.value.Secret;

/** A local handler's own settings. The values are treated as secrets, since any of them may be an API key. */
record SettingsKind() implements Kind<Map<String, Secret>> {
    @Override
    public Optional<Map<String, Secret>> read(Node node, String path, Problems problems) {
        if (!(node instanceof Node.Mapping mapping)) {
            problems.add(path, node.origin(), "must be " + allowed().english());
            return Optional.empty();
        }
        Map<String, Secret> settings = new HashMap<>();
        mapping.members()
                .forEach((name, member) -> Kinds.secretOrEmpty()
                        .read(member.value(), Paths.member(path, name), problems)
                        .ifPresent(value -> settings.put(name, value)));
        return Optional.of(Map.copyOf(settings));
    }

    @Override
    public String show(Map<String, Secret> settings) {
        return "***";
    }

    @Override
    public BilingualText allowed() {
        return BilingualText.of("local-handler.settings.format");
    }

    @Override
    public Map<String, Object> schema() {
        return Map.of("type", "object", "additionalProperties", Map.of("type", List.of("string", "number", "boolean")));
    }

    @Override
    public boolean isSecret() {
        return true;
    }
}
