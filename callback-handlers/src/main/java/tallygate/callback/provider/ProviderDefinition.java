package tallygate.callback.provider;

import java.util.List;

/** A payment provider: the credentials it needs and how to build a verifier from them. */
public interface ProviderDefinition {
    /** The name that {@code provider:} takes: lower case, digits, hyphens. */
    String name();

    /** The display name. */
    String title();

    /**
     * The provider's configuration keys, in addition to the common ones ({@code public-url}, {@code merchant-id} and so
     * on).
     */
    List<CredentialKey> keys();

    /**
     * The configured values that a stranger cannot know. Keys that may be empty are left out, since such a key can be a
     * mere name, as Opayo's vendor is.
     */
    default List<String> secrets(Credentials credentials) {
        return keys().stream()
                .filter(key -> switch (key.kind()) {
                    case SECRET, SECRETS, SECRETS_BY_ID, TEST_PRIVATE_KEY -> true;
                    case PLAIN, SECRETS_MAYBE_EMPTY, PUBLIC_KEY, PUBLIC_KEYS_BY_ID, CERTIFICATE, CERTIFICATES_BY_ID ->
                        false;
                })
                .flatMap(key -> credentials.texts(key.name()).stream())
                .toList();
    }

    /** Whether no callback is signed, so that every notification needs confirmation. */
    boolean isUnsigned();

    /** Whether any callback may need confirmation by a query. */
    default boolean hasHints() {
        return isUnsigned();
    }

    /** Compiles the definition for one endpoint. Never throws for bad credentials; reports all problems at once. */
    Binding bind(Credentials credentials, EndpointOptions options);
}
