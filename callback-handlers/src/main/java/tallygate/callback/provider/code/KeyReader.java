package tallygate.callback.provider.code;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CertificateDownload;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Problem;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SigningKey;
import tallygate.signature.UnusableKeyException;
import tallygate.signature.VerificationKey;

/**
 * Reads an endpoint's credentials and collects all errors, to report them together. It also registers each key that it
 * reads as a {@link HeldKey}, for usage metrics and expiry alerts. A slot is a key's place in the configuration, such
 * as {@code secrets[1]}.
 */
final class KeyReader {
    /** The setting that holds the private key for test callbacks. */
    static final String TEST_PRIVATE_KEY = "test-private-key";

    static final CredentialKey TEST_KEY_SETTING =
            CredentialKey.optional(TEST_PRIVATE_KEY, CredentialKey.Kind.TEST_PRIVATE_KEY, "signs test callbacks");

    private final Credentials credentials;
    private final List<Problem> problems = new ArrayList<>();
    private final List<HeldKey> held = new ArrayList<>();

    KeyReader(Credentials credentials) {
        this.credentials = credentials;
    }

    boolean downloadsCertificates() {
        return CertificateDownload.isOn(credentials);
    }

    void problem(String key, String message) {
        problems.add(new Problem(key, message));
    }

    /** The stripped value of a setting; empty if unset. */
    String text(String key) {
        return credentials.text(key).map(String::strip).orElse("");
    }

    List<String> texts(String key) {
        return credentials.texts(key).stream().map(String::strip).toList();
    }

    /** Reads a single secret, whose text is empty if it is unset. */
    Secret secret(String key) {
        Secret secret = Secret.of(text(key));
        if (!secret.text().isEmpty()) {
            held.add(new HeldKey(secret.id(), key));
        }
        return secret;
    }

    /** Reads a setting with fixed values. The first value is the default. */
    String oneOf(String key, List<String> allowed) {
        String found = text(key);
        if (found.isEmpty() || allowed.contains(found)) {
            return found.isEmpty() ? allowed.getFirst() : found;
        }
        problem(key, "must be " + String.join(" or ", allowed) + ", was '" + Require.sanitized(found) + "'");
        return allowed.getFirst();
    }

    /** Reads a list of secrets and registers each under its derived id. */
    List<Secret> secrets(String key) {
        List<Secret> secrets = credentials.texts(key).stream().map(Secret::of).toList();
        for (int i = 0; i < secrets.size(); i++) {
            held.add(new HeldKey(secrets.get(i).id(), key + "[" + i + "]"));
        }
        return secrets;
    }

    /** Secrets by the id that the provider sends. */
    Map<String, Secret> secretsById(String key) {
        Map<String, Secret> secrets = new LinkedHashMap<>();
        credentials.byId(key).forEach((id, text) -> {
            secrets.put(id, new Secret(id, text));
            held.add(new HeldKey(id, key + "[" + id + "]"));
        });
        return secrets;
    }

    /** Whether the setting has a value, valid or not. */
    boolean isSet(String key) {
        return !credentials.texts(key).isEmpty();
    }

    List<KnownKey> publicKeys(String key, PublicKeyAlgorithm algorithm) {
        List<KnownKey> keys = new ArrayList<>();
        List<String> texts = credentials.texts(key);
        for (int i = 0; i < texts.size(); i++) {
            String slot = texts.size() == 1 ? key : key + "[" + i + "]";
            String text = texts.get(i);
            read(slot, () -> KnownKey.unnamed(VerificationKey.read(algorithm.family(), text), algorithm))
                    .ifPresent(known -> {
                        keys.add(known);
                        held.add(new HeldKey(known.id(), slot));
                    });
        }
        return keys;
    }

    Map<String, KnownKey> publicKeysById(String key, PublicKeyAlgorithm algorithm) {
        Map<String, KnownKey> keys = new LinkedHashMap<>();
        credentials.byId(key).forEach((id, text) -> {
            String slot = key + "[" + id + "]";
            read(slot, () -> KnownKey.of(id, VerificationKey.read(algorithm.family(), text), algorithm))
                    .ifPresent(known -> {
                        keys.put(id, known);
                        held.add(new HeldKey(id, slot));
                    });
        });
        return keys;
    }

    /** All certificates under a key, in the order of the text. */
    List<ProviderCertificate> certificates(String key) {
        List<ProviderCertificate> certificates = new ArrayList<>();
        for (String text : credentials.texts(key)) {
            read(key, () -> ProviderCertificate.readAll(text)).ifPresent(certificates::addAll);
        }
        return certificates;
    }

    Map<String, ProviderCertificate> certificatesById(String key) {
        Map<String, ProviderCertificate> certificates = new LinkedHashMap<>();
        credentials
                .byId(key)
                .forEach((id, text) -> read(key + "[" + id + "]", () -> ProviderCertificate.read(text))
                        .ifPresent(certificate -> certificates.put(id, certificate)));
        return certificates;
    }

    /** Extracts a certificate's key and registers it with the certificate's validity period. */
    Optional<KnownKey> certifiedKey(
            String slot, String id, ProviderCertificate certificate, PublicKeyAlgorithm algorithm) {
        Optional<KnownKey> known = read(slot, () -> KnownKey.of(id, certificate.key(algorithm.family()), algorithm));
        known.ifPresent(_ -> held.add(
                new HeldKey(id, slot, Optional.of(certificate.notBefore()), Optional.of(certificate.notAfter()))));
        return known;
    }

    /** Registers a certificate for expiry alerts. */
    void watchExpiry(String slot, ProviderCertificate certificate) {
        held.add(new HeldKey(
                certificate.serial(), slot, Optional.of(certificate.notBefore()), Optional.of(certificate.notAfter())));
    }

    /** The private key for test callbacks, with the id of its public key. */
    Optional<TestKey> testKey(Iterable<KnownKey> keys, PublicKeyAlgorithm algorithm) {
        String text = text(TEST_PRIVATE_KEY);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<SigningKey> privateKey = read(TEST_PRIVATE_KEY, () -> SigningKey.read(text));
        for (KnownKey key : keys) {
            if (privateKey.isPresent()
                    && read(TEST_PRIVATE_KEY, () -> key.pairsWith(privateKey.get(), algorithm))
                            .orElse(false)) {
                return Optional.of(new TestKey(key.id(), algorithm, algorithm.maker(privateKey.get())));
            }
        }
        if (privateKey.isPresent() && problems.isEmpty()) {
            problem(TEST_PRIVATE_KEY, "matches none of this endpoint's public keys");
        }
        return Optional.empty();
    }

    /** Runs a parser and records its failure as a problem of that slot. */
    <T> Optional<T> read(String slot, Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (UnusableKeyException e) {
            problem(slot, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    List<HeldKey> held() {
        return held;
    }

    /** Returns the provider, or the collected problems if there are any. */
    Binding bind(Supplier<BoundProvider> provider) {
        return problems.isEmpty() ? new Binding.Bound(provider.get()) : new Binding.Refused(problems);
    }
}
