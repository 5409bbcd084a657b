package tallygate.callback.provider.query;

import java.util.ArrayList;
import java.util.List;
import tallygate.callback.provider.CertificateDownload;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;

/**
 * Defines the API client of one provider.
 *
 * @param ownKeys its settings besides {@code api-url}
 */
record QueryDefinition(String provider, List<CredentialKey> ownKeys, Binder binder) {
    private static final CredentialKey API_URL = CredentialKey.optional(
            ApiKeys.API_URL, Kind.PLAIN, "overrides the provider's API address; may be an internal host");

    /** {@code on}: the certificates that callbacks are signed with are fetched, and need not be configured. */
    static final CredentialKey DOWNLOAD = CredentialKey.optional(
            CertificateDownload.KEY,
            Kind.PLAIN,
            "on: the provider's certificates are fetched, verified, kept and renewed, besides those given here");

    /** Creates the clients from an endpoint's API credentials, or returns {@link Queries#NONE} if it has none. */
    @FunctionalInterface
    interface Binder {
        Queries bind(ApiKeys keys);
    }

    QueryDefinition {
        ownKeys = List.copyOf(ownKeys);
    }

    static CredentialKey secret(String name, String meaning) {
        return CredentialKey.optional(name, Kind.SECRET, meaning);
    }

    static CredentialKey plain(String name, String meaning) {
        return CredentialKey.optional(name, Kind.PLAIN, meaning);
    }

    List<CredentialKey> keys() {
        List<CredentialKey> all = new ArrayList<>(ownKeys);
        all.add(API_URL);
        return all;
    }
}
