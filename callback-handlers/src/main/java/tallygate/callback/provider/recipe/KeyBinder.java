package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Problem;
import tallygate.signature.Hmac;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SigningKey;
import tallygate.signature.UnusableKeyException;
import tallygate.signature.VerificationKey;

/** Decodes an endpoint's keys once and creates their verifiers and test signers. */
final class KeyBinder {
    static final String TEST_KEY = "test-private-key";
    private static final int FINGERPRINT_DIGITS = 8;

    private final Credentials credentials;
    private final List<Problem> problems;

    KeyBinder(Credentials credentials, List<Problem> problems) {
        this.credentials = credentials;
        this.problems = problems;
    }

    /** The verifiers of one mode; empty if the endpoint has no key for it. */
    List<KeyVerifier> checks(Mode mode) {
        List<KeyVerifier> checks = new ArrayList<>();
        for (KeyRule.Entry entry : mode.keys().entries(credentials)) {
            switch (mode.algorithm().byDefault()) {
                case Algorithm.Keyed keyed -> keyed(checks, mode.keys(), keyed, entry);
                case Algorithm.Public scheme -> verifying(checks, scheme.scheme(), entry);
                case Algorithm.Plain _, Algorithm.Equal _ ->
                    checks.add(new KeyVerifier(
                            heldKey(entry, KeyVerifier.idOf(entry.text())), entry.text(), KeyVerifier.UNKEYED));
            }
        }
        return checks;
    }

    private void keyed(List<KeyVerifier> checks, KeyRule rule, Algorithm.Keyed algorithm, KeyRule.Entry entry) {
        boolean isUsable = false;
        for (SecretDecoding decoding : rule.decodings()) {
            Optional<byte[]> key = decoding.decode(entry.text()).filter(bytes -> bytes.length > 0);
            if (key.isPresent()) {
                Hmac hmac = algorithm.hash().keyed(key.get());
                isUsable = true;
                checks.add(new KeyVerifier(
                        heldKey(entry, KeyVerifier.idOf(entry.text())),
                        entry.text(),
                        (_, signature, content) -> hmac.matches(signature, content)));
            }
        }
        if (!isUsable) {
            problems.add(KeyRule.badForm(entry, rule.decodings().getFirst()));
        }
    }

    private void verifying(List<KeyVerifier> checks, PublicKeyAlgorithm scheme, KeyRule.Entry entry) {
        try {
            VerificationKey key = VerificationKey.read(scheme.family(), entry.text());
            String id = "key:" + key.fingerprint().substring(0, FINGERPRINT_DIGITS);
            checks.add(new KeyVerifier(heldKey(entry, id), "", KeyVerifier.verifying(scheme.verifier(key))));
        } catch (UnusableKeyException e) {
            problems.add(new Problem(entry.slot(), String.valueOf(e.getMessage())));
        }
    }

    private static HeldKey heldKey(KeyRule.Entry entry, String derivedId) {
        String id = entry.id().isEmpty() ? derivedId : entry.id();
        return new HeldKey(id, entry.slot(), Optional.empty(), Optional.empty());
    }

    /** The test signers of a mode; empty for a public-key scheme without a test private key. */
    Optional<Signers> signers(BoundMode bound) {
        Mode mode = bound.mode();
        String keyId = bound.checks().getFirst().key().id();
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
            Signer genuine = Signer.asymmetric(scheme.maker(SigningKey.read(text)));
            Signer forger = Signer.asymmetric(
                    message -> corrupted(genuine.sign(new Algorithm.Public(scheme), new byte[][] {message})));
            return Optional.of(new Signers(genuine, forger, keyId));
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
