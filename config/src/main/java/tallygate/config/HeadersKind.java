package tallygate.config;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.source.Node;
import tallygate.config.source.Paths;
import tallygate.config.source.Problems;
import tallygate.config.value.Secret;
import tallygate.config.value.UnfitException;

/** HTTP request headers by name. The values are treated as secrets, since most are API keys. */
record HeadersKind() implements Kind<Map<String, Secret>> {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]{1,128}");
    private static final Pattern RESERVED = Pattern.compile(
            "content-length|transfer-encoding|connection|upgrade|expect|te|trailer|proxy-authorization"
                    + "|idempotency-key|traceparent|webhook-(id|timestamp|signature)|tallygate-.*",
            Pattern.CASE_INSENSITIVE);

    static final Kind<Secret> VALUE = Kinds.secret(
            Kinds.text(HeadersKind::value, Secret::toString, BilingualText.of("headers-kind.value.format"), "^.+$"));

    private static Secret value(String text) {
        if (!text.matches("[ -~]{1,8192}")) {
            throw new UnfitException("is not a valid header value");
        }
        return new Secret(text);
    }

    @Override
    public Optional<Map<String, Secret>> read(Node node, String path, Problems problems) {
        if (!(node instanceof Node.Mapping mapping)) {
            problems.add(path, node.origin(), "must be " + allowed().english());
            return Optional.empty();
        }
        Map<String, Secret> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        mapping.members().forEach((name, member) -> {
            if (!NAME.matcher(name).matches()) {
                problems.add(path, member.keyOrigin(), "has a key that is not a valid header name");
            } else if (RESERVED.matcher(name).matches()) {
                problems.add(path, member.keyOrigin(), "cannot set " + name + ", which the gateway controls");
            } else if (headers.containsKey(name)) {
                problems.add(path, member.keyOrigin(), "sets " + name + " twice");
            } else {
                VALUE.read(member.value(), Paths.member(path, name), problems)
                        .ifPresent(value -> headers.put(name, value));
            }
        });
        return Optional.of(Collections.unmodifiableMap(headers));
    }

    @Override
    public String show(Map<String, Secret> headers) {
        return "***";
    }

    @Override
    public BilingualText allowed() {
        return BilingualText.of("headers-kind.allowed.format");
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
