package tallygate.callback.provider;

import java.util.List;

/** A payment provider: the credentials it needs and how to build a verifier from them. */
public interface ProviderDefinition {
    /** The name that {@code provider:} takes: lower case, digits, hyphens. */
    String name();

    /** The display name. */
    String title();

    /** The provider's configuration keys, in addition to the common ones ({@code public-url}, {@code merchant-id} and so on). */
    List<CredentialKey> keys();

    /** Whether no callback is signed, so that every notification needs confirmation. */
    boolean isUnsigned();

    /** Whether any callback may need confirmation by a query. */
    default boolean hasHints() {
        return isUnsigned();
    }

    /** Compiles the definition for one endpoint. Never throws for bad credentials; reports all problems at once. */
    Binding bind(Credentials credentials, EndpointOptions options);
}
