package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Problem;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SignatureMaker;
import tallygate.signature.SigningKey;
import tallygate.signature.UnusableKeyException;
import tallygate.signature.VerificationKey;

/**
 * Decodes an endpoint's keys once, for each signing scheme ({@link Mode}) of a provider's YAML definition. It creates
 * their verifiers, and the signers of test callbacks. An unusable key is added to the caller's list of problems.
 */
final class KeyBinder {
    static final String TEST_KEY = "test-private-key";

    private final Credentials credentials;
    private final List<Problem> problems;
    private final Set<String> certificateKeys;

    KeyBinder(List<CredentialKey> keys, Credentials credentials, List<Problem> problems) {
        this.certificateKeys = keys.stream()
                .filter(key -> key.kind() == CredentialKey.Kind.CERTIFICATE)
                .map(CredentialKey::name)
                .collect(Collectors.toSet());
        this.credentials = credentials;
        this.problems = problems;
    }

    /** The verifiers of one mode; empty if the endpoint has no key for it. */
    List<KeyVerifier> verifiers(Mode mode) {
        List<KeyVerifier> verifiers = new ArrayList<>();
        for (KeyRule.Entry entry : mode.keys().entries(credentials)) {
            switch (mode.algorithm().byDefault()) {
                case Algorithm.Keyed keyed -> addHmac(verifiers, mode.keys(), keyed, entry);
                case Algorithm.Public scheme -> addPublicKey(verifiers, scheme.scheme(), entry);
                case Algorithm.Plain _, Algorithm.Equal _ ->
                    verifiers.add(new KeyVerifier(
                            heldKey(entry, HeldKey.idOf(entry.text())), entry.text(), KeyVerifier.UNKEYED));
            }
        }
        return verifiers;
    }

    private void addHmac(List<KeyVerifier> verifiers, KeyRule rule, Algorithm.Keyed algorithm, KeyRule.Entry entry) {
        HeldKey key = heldKey(entry, HeldKey.idOf(entry.text()));
        List<KeyVerifier> decoded = rule.decodings().stream()
                .flatMap(decoding -> KeyVerifier.hmac(key, entry.text(), decoding, algorithm).stream())
                .toList();
        verifiers.addAll(decoded);
        if (decoded.isEmpty()) {
            problems.add(new Problem(
                    entry.slot(), "must be " + rule.decodings().getFirst().form()));
        }
    }

    private void addPublicKey(List<KeyVerifier> verifiers, PublicKeyAlgorithm scheme, KeyRule.Entry entry) {
        try {
            VerificationKey key = certificateKeys.contains(entry.slot().replaceFirst("\\[.*", ""))
                            && entry.text().contains("CERTIFICATE")
                    ? ProviderCertificate.read(entry.text()).key(scheme.family())
                    : VerificationKey.read(scheme.family(), entry.text());
            String id = HeldKey.idOf(key);
            verifiers.add(new KeyVerifier(heldKey(entry, id), "", KeyVerifier.verifying(scheme.verifier(key))));
        } catch (UnusableKeyException e) {
            problems.add(new Problem(entry.slot(), String.valueOf(e.getMessage())));
        }
    }

    private static HeldKey heldKey(KeyRule.Entry entry, String derivedId) {
        return new HeldKey(entry.id().isEmpty() ? derivedId : entry.id(), entry.slot());
    }

    /** The test signers of a mode; empty for a public-key scheme without a test private key. */
    Optional<Signers> signers(BoundMode bound) {
        Mode mode = bound.mode();
        String keyId = bound.verifiers().getFirst().key().id();
        if (mode.algorithm().byDefault() instanceof Algorithm.Public scheme) {
            return credentials.text(TEST_KEY).flatMap(text -> asymmetric(scheme.scheme(), text, keyId));
        }
        SecretDecoding decoding = mode.keys().decodings().getFirst();
        String secret = mode.keys().entries(credentials).getFirst().text();
        return Optional.of(new Signers(
                Signer.symmetric(secret, decoding), Signer.symmetric(decoding.other(secret), decoding), keyId));
    }

    private Optional<Signers> asymmetric(PublicKeyAlgorithm scheme, String text, String keyId) {
        try {
            SignatureMaker maker = scheme.maker(SigningKey.read(text));
            Signer forger = Signer.asymmetric(message -> corrupted(maker.sign(message)));
            return Optional.of(new Signers(Signer.asymmetric(maker), forger, keyId));
        } catch (UnusableKeyException e) {
            problems.add(new Problem(TEST_KEY, String.valueOf(e.getMessage())));
            return Optional.empty();
        }
    }

    /** There is no second private key, so flip one bit to forge a signature. */
    private static byte[] corrupted(byte[] signature) {
        byte[] other = signature.clone();
        other[other.length / 2] ^= 1;
        return other;
    }
}
