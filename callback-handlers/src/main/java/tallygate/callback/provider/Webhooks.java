package tallygate.callback.provider;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import tallygate.callback.Sentence;

/** The webhooks that are registered in a provider account. */
public sealed interface Webhooks {

    /** All of them, also those that lead elsewhere. */
    record Listed(List<Webhook> webhooks) implements Webhooks {
        public Listed {
            webhooks = List.copyOf(webhooks);
        }
    }

    /**
     * The provider has no such list, or it could not be read.
     *
     * @param isRefused the credentials may not read it
     */
    record Unknown(Sentence why, boolean isRefused) implements Webhooks {
        public Unknown(Sentence why) {
            this(why, false);
        }
    }

    /**
     * One registered URL.
     *
     * @param types the event types that it is subscribed to; a trailing {@code *} matches any ending
     * @param version the API version that it is pinned to; empty if it has that of the event list
     */
    record Webhook(String url, boolean isEnabled, Set<String> types, String version) {
        public Webhook {
            types = Set.copyOf(types);
        }

        public Webhook(String url, boolean isEnabled, Set<String> types) {
            this(url, isEnabled, types, "");
        }

        /** Those of the given types that it is not subscribed to. */
        public List<String> missing(List<String> wanted) {
            return wanted.stream().filter(type -> !matches(types, type)).toList();
        }
    }

    /** Whether a type is in a list whose entries may end in {@code *}. */
    static boolean matches(Collection<String> patterns, String type) {
        return patterns.stream()
                .anyMatch(pattern -> pattern.endsWith("*")
                        ? type.startsWith(pattern.substring(0, pattern.length() - 1))
                        : type.equals(pattern));
    }
}
