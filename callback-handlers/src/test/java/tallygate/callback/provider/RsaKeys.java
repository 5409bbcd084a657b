package tallygate.callback.provider;

import static java.math.BigInteger.ONE;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** RSA keys of 2,048 bits for tests. They pair known primes, because finding new ones takes about a second a key. */
public final class RsaKeys {
    /** The first primes above 3 × 2^1022. */
    private static final List<BigInteger> PRIMES =
            new ArrayList<>(IntStream.of(1037, 1697, 1937, 2087, 2197, 3031, 3727, 5111, 5209, 8329)
                    .mapToObj(offset -> BigInteger.valueOf(3).shiftLeft(1022).add(BigInteger.valueOf(offset)))
                    .toList());

    private static int larger = 1;
    private static int smaller;

    private RsaKeys() {}

    /** Returns a key that differs from all earlier ones. */
    public static synchronized KeyPair next() {
        if (smaller == larger) {
            smaller = 0;
            larger++;
        }
        if (larger == PRIMES.size()) {
            PRIMES.add(PRIMES.getLast().nextProbablePrime());
        }
        return of(PRIMES.get(larger), PRIMES.get(smaller++));
    }

    private static KeyPair of(BigInteger p, BigInteger q) {
        BigInteger n = p.multiply(q);
        BigInteger e = RSAKeyGenParameterSpec.F4;
        BigInteger d = e.modInverse(p.subtract(ONE).multiply(q.subtract(ONE)));
        var secret = new RSAPrivateCrtKeySpec(
                n, e, d, p, q, d.mod(p.subtract(ONE)), d.mod(q.subtract(ONE)), q.modInverse(p));
        try {
            KeyFactory factory = KeyFactory.getInstance("RSA");
            return new KeyPair(factory.generatePublic(new RSAPublicKeySpec(n, e)), factory.generatePrivate(secret));
        } catch (GeneralSecurityException failure) {
            throw new AssertionError(failure);
        }
    }
}
