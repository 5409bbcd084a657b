package tallygate.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tallygate.config.source.Origin;
import tallygate.config.value.Secret;

/** A provider-specific endpoint setting. Never printed. */
public sealed interface Credential {

    /** A single string. */
    record Text(Secret secret, Origin origin) implements Credential {}

    /** Several strings that are all valid, as during a rotation. */
    record Texts(List<Text> texts, Origin origin) implements Credential {
        public Texts {
            texts = List.copyOf(texts);
        }
    }

    /** Strings by key id or serial, in file order. */
    record TextMap(Map<String, Text> texts, Origin origin) implements Credential {
        public TextMap {
            texts = Collections.unmodifiableMap(new LinkedHashMap<>(texts));
        }
    }
}
