package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.Reason;
import tallygate.signature.TrustedRoots;
import tallygate.signature.UnusableKeyException;

/** Validates UnionPay's signing certificates. Only accepted ones are cached, so forgeries cannot fill the cache. */
final class UnionPayTrust {
    private static final int CACHE_SIZE = 16;
    private static final int OWNER_PART = 2;

    /** The test CA. Its certificates are accepted without a root, for test events only. */
    private static final String TEST_ISSUER = "CN=CFCA TEST OCA1,";

    /**
     * The key that signed a notification.
     *
     * @param hold {@code test} if its events must not be delivered, otherwise empty
     */
    record Signer(String id, KnownKey key, String hold) {
        static Signer secret(String id) {
            return new Signer(id, KnownKey.NONE, "");
        }
    }

    private record Trusted(ProviderCertificate certificate, KnownKey key) {}

    private final Optional<TrustedRoots> roots;
    private final String rootId;
    private final List<ProviderCertificate> intermediates;
    private final String owner;
    private final Map<String, Trusted> cache = new LinkedHashMap<>();

    /** @param rootId the key id reported for verified requests, since only the root is configured */
    UnionPayTrust(Optional<TrustedRoots> roots, String rootId, List<ProviderCertificate> intermediates, String owner) {
        this.roots = roots;
        this.rootId = rootId;
        this.intermediates = List.copyOf(intermediates);
        this.owner = owner;
    }

    Signer signer(String text, Optional<Instant> at) throws VerificationException {
        if (text.isEmpty()) {
            throw new VerificationException(Reason.KEY_UNKNOWN, "field signPubKeyCert is missing");
        }
        Optional<Trusted> known = cached(text);
        Trusted trusted = known.isPresent() ? known.get() : validate(text, at);
        if (at.isPresent() && !trusted.certificate().isValidAt(at.get())) {
            throw untrusted(
                    "the certificate is valid from " + trusted.certificate().notBefore() + " to "
                            + trusted.certificate().notAfter());
        }
        return new Signer(rootId, trusted.key(), roots.isEmpty() ? "test" : "");
    }

    private Trusted validate(String text, Optional<Instant> at) throws VerificationException {
        Trusted trusted = read(text);
        String[] name = trusted.certificate().commonName().split("@", -1);
        if (name.length <= OWNER_PART || !name[OWNER_PART].equals(owner)) {
            throw untrusted("the certificate is not UnionPay's own: '"
                    + Require.sanitized(trusted.certificate().commonName()) + "'");
        }
        Optional<String> error = roots.isPresent()
                ? roots.get().objection(trusted.certificate(), intermediates, at)
                : withoutRoot(trusted.certificate());
        if (error.isPresent()) {
            throw untrusted(error.get());
        }
        addToCache(text, trusted);
        return trusted;
    }

    private static Optional<String> withoutRoot(ProviderCertificate certificate) {
        return certificate.issuer().contains(TEST_ISSUER)
                ? Optional.empty()
                : Optional.of("no root-certificate is configured to validate it");
    }

    private static Trusted read(String text) throws VerificationException {
        try {
            // Still decoded as ISO 8859-1, which is fine because PEM is ASCII.
            ProviderCertificate certificate = ProviderCertificate.read(Require.certificateText(text));
            PublicKeyAlgorithm algorithm = PublicKeyAlgorithm.RSA_SHA256;
            return new Trusted(
                    certificate, KnownKey.of(certificate.serial(), certificate.key(algorithm.family()), algorithm));
        } catch (UnusableKeyException e) {
            throw untrusted(String.valueOf(e.getMessage()));
        }
    }

    private static VerificationException untrusted(String detail) {
        return new VerificationException(Reason.CERTIFICATE_UNTRUSTED, detail);
    }

    private synchronized Optional<Trusted> cached(String text) {
        return Optional.ofNullable(cache.get(text));
    }

    private synchronized void addToCache(String text, Trusted trusted) {
        if (cache.size() >= CACHE_SIZE) {
            cache.remove(cache.keySet().iterator().next());
        }
        cache.put(text, trusted);
    }
}
