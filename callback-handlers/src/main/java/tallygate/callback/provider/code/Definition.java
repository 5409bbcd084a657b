package tallygate.callback.provider.code;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;

/**
 * The definition of a provider that is implemented in Java instead of YAML. Most such providers declare one, with the
 * settings that they take and the function that builds their verifier.
 *
 * @param isUnsigned whether no callback is signed, so that a query to the provider must confirm each one
 * @param hasHints whether some callbacks are unsigned and need confirmation
 * @param binder validates the keys and builds the provider
 */
record Definition(
        String name, String title, boolean isUnsigned, boolean hasHints, List<CredentialKey> keys, Binder binder)
        implements ProviderDefinition {
    /** Reads an endpoint's keys. The returned supplier is called only if the reader has found no problem. */
    @FunctionalInterface
    interface Binder {
        Supplier<BoundProvider> bind(KeyReader keys, EndpointOptions options);
    }

    Definition {
        keys = List.copyOf(keys);
    }

    static Definition signed(String name, String title, List<CredentialKey> keys, Binder binder) {
        return new Definition(name, title, false, false, keys, binder);
    }

    static Definition partlySigned(String name, String title, List<CredentialKey> keys, Binder binder) {
        return new Definition(name, title, false, true, keys, binder);
    }

    static Definition unsigned(
            String name, String title, Responses responses, Function<EndpointOptions, Scheme> scheme) {
        Binder binder = (reader, options) -> () -> CodedProvider.of(scheme.apply(options), responses, reader);
        return new Definition(name, title, true, true, List.of(), binder);
    }

    @Override
    public Binding bind(Credentials credentials, EndpointOptions options) {
        KeyReader reader = new KeyReader(credentials);
        Supplier<BoundProvider> provider = binder.bind(reader, options);
        return reader.bind(provider);
    }
}
