package tallygate.callback.provider;

/**
 * Describes one provider-specific configuration key of an endpoint.
 *
 * @param isRequired whether the key is mandatory; a definition checks alternatives between optional keys itself
 * @param meaning one line for the provider's page: what to put there and where the provider shows it
 */
public record CredentialKey(String name, Kind kind, boolean isRequired, String meaning) {
    /** The type of the key's value. */
    public enum Kind {
        /** A value that is not secret. */
        PLAIN,
        /** One secret. */
        SECRET,
        /** One secret, or a list of secrets that are all valid. */
        SECRETS,
        /**
         * As {@link #SECRETS}, for a provider that signs without a secret until the merchant sets one: an entry may be
         * empty.
         */
        SECRETS_MAYBE_EMPTY,
        /** Secrets by the id that the provider sends. */
        SECRETS_BY_ID,
        /** A public key: PEM or bare base64; several are valid at once. */
        PUBLIC_KEY,
        /** Public keys by the id that the provider sends. */
        PUBLIC_KEYS_BY_ID,
        /** An X.509 certificate in PEM. */
        CERTIFICATE,
        /** Certificates by serial. */
        CERTIFICATES_BY_ID,
        /** A private key, for making test callbacks only. */
        TEST_PRIVATE_KEY;

        /** Whether the value is a map from key id to key. */
        public boolean isById() {
            return this == SECRETS_BY_ID || this == PUBLIC_KEYS_BY_ID || this == CERTIFICATES_BY_ID;
        }
    }

    /** Whether an empty value is valid. */
    public boolean mayBeEmpty() {
        return kind == Kind.SECRETS_MAYBE_EMPTY;
    }

    public static CredentialKey required(String name, Kind kind, String meaning) {
        return new CredentialKey(name, kind, true, meaning);
    }

    public static CredentialKey optional(String name, Kind kind, String meaning) {
        return new CredentialKey(name, kind, false, meaning);
    }
}
