package tallygate.gateway.cli.support;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.catalog.Providers;

/**
 * Generated stand-ins for the credentials that a provider issues, so that an endpoint can be tried with {@code sign}
 * first. Providers do not declare their key formats, so the common ones are tried until the provider accepts one.
 *
 * @param values blank if none was accepted, for the user to fill in
 */
public record TrialCredentials(Map<CredentialKey, String> values) {
    public static final String KEY_ID = "PUB_KEY_ID_0000000000000000000000000001";

    public static TrialCredentials generate(Providers providers, ProviderDefinition definition, SecureRandom random) {
        return generate(providers, definition, random, () -> CommonKeyPairs.ALL);
    }

    /** Quicker, because it tries only RSA for a provider that needs a key pair. */
    public static TrialCredentials generateWithRsa(
            Providers providers, ProviderDefinition definition, SecureRandom random) {
        return generate(providers, definition, random, () -> List.of(RsaKeyPair.PAIR));
    }

    private static TrialCredentials generate(
            Providers providers,
            ProviderDefinition definition,
            SecureRandom random,
            Supplier<List<KeyPairs.PemPair>> common) {
        List<List<CredentialKey>> keySets = keySets(definition.keys());
        List<String> secrets = List.of(
                Secrets.hex(random, 16),
                Secrets.hex(random, 32),
                Secrets.hex(random, 8),
                Base64.getEncoder().encodeToString(HexFormat.of().parseHex(Secrets.hex(random, 32))),
                // WeChat's EncodingAESKey.
                Secrets.hex(random, 22).substring(1));
        List<KeyPairs.PemPair> pairs = keyPairs(definition, random, common);
        for (List<CredentialKey> keys : keySets) {
            for (KeyPairs.PemPair pair : pairs) {
                for (String secret : secrets) {
                    Map<CredentialKey, String> values = new LinkedHashMap<>();
                    keys.forEach(key -> values.put(key, value(key, secret, pair)));
                    if (providers.bind(definition.name(), definition.name(), credentials(values, Map.of()))
                            instanceof Binding.Bound) {
                        return new TrialCredentials(values);
                    }
                }
            }
        }
        Map<CredentialKey, String> blank = new LinkedHashMap<>();
        definition.keys().stream().filter(CredentialKey::isRequired).forEach(key -> blank.put(key, ""));
        return new TrialCredentials(blank);
    }

    private static List<KeyPairs.PemPair> keyPairs(
            ProviderDefinition definition, SecureRandom random, Supplier<List<KeyPairs.PemPair>> common) {
        if (definition.keys().stream().noneMatch(TrialCredentials::isPublicKey)) {
            return List.of(new KeyPairs.PemPair("", ""));
        }
        if (definition.name().equals("paypal")) {
            // The endpoint accepts only certificates with the name of PayPal's signer.
            return List.of(KeyPairs.selfSigned(random, "messageverificationcerts.sandbox.paypal.com", Instant.now()));
        }
        if (definition.name().equals("app-store")) {
            // One certificate serves as root, intermediate and signer, so it has the extensions of both of Apple's.
            return List.of(KeyPairs.selfSignedAuthority(
                    random,
                    "App Store trial",
                    List.of("1.2.840.113635.100.6.11.1", "1.2.840.113635.100.6.2.1"),
                    Instant.now()));
        }
        return common.get();
    }

    /** Generated once for all endpoints of a command, because an RSA key takes about a second. */
    private static final class RsaKeyPair {
        static final KeyPairs.PemPair PAIR = KeyPairs.keyPair(new SecureRandom(), "RSA", 2048);
    }

    private static final class CommonKeyPairs {
        private static final SecureRandom RANDOM = new SecureRandom();
        static final List<KeyPairs.PemPair> ALL = List.of(
                RsaKeyPair.PAIR,
                KeyPairs.keyPair(RANDOM, "EC", 256),
                KeyPairs.keyPair(RANDOM, "Ed25519", 255),
                KeyPairs.sm2KeyPair(RANDOM));
    }

    /**
     * The required keys alone, then with each optional credential in turn. A public key comes with its test private
     * key.
     */
    private static List<List<CredentialKey>> keySets(List<CredentialKey> keys) {
        List<List<CredentialKey>> sets = new ArrayList<>();
        sets.add(new ArrayList<>(keys.stream().filter(CredentialKey::isRequired).toList()));
        keys.stream()
                .filter(extra ->
                        !extra.isRequired() && extra.kind() != Kind.PLAIN && extra.kind() != Kind.TEST_PRIVATE_KEY)
                .forEach(extra -> sets.add(new ArrayList<>(keys.stream()
                        .filter(key -> key.isRequired() || key.equals(extra))
                        .toList())));
        for (List<CredentialKey> set : sets) {
            if (set.stream().anyMatch(TrialCredentials::isPublicKey)) {
                keys.stream().filter(key -> key.kind() == Kind.TEST_PRIVATE_KEY).forEach(set::add);
            }
        }
        return sets;
    }

    public static boolean isPublicKey(CredentialKey key) {
        return key.kind() == Kind.PUBLIC_KEY || key.kind() == Kind.PUBLIC_KEYS_BY_ID || key.kind() == Kind.CERTIFICATE;
    }

    private static String value(CredentialKey key, String secret, KeyPairs.PemPair pair) {
        return switch (key.kind()) {
            case PLAIN -> "1000000001";
            case SECRET, SECRETS, SECRETS_MAYBE_EMPTY, SECRETS_BY_ID ->
                key.meaning().contains("whsec_") ? "whsec_" + secret : secret;
            case PUBLIC_KEY, PUBLIC_KEYS_BY_ID, CERTIFICATE -> pair.publicKey();
            case TEST_PRIVATE_KEY -> pair.privateKey();
            case CERTIFICATES_BY_ID -> "";
        };
    }

    public static Credentials credentials(Map<CredentialKey, String> values, Map<CredentialKey, String> ids) {
        Map<String, Credentials.Value> byName = new HashMap<>();
        values.forEach((key, text) -> byName.put(
                key.name(),
                key.kind().isById()
                        ? new Credentials.Value.TextMap(Map.of(ids.getOrDefault(key, KEY_ID), text))
                        : new Credentials.Value.Text(text)));
        return new Credentials(byName);
    }

    @Override
    public String toString() {
        return "TrialCredentials" + values.keySet();
    }
}
