package tallygate.signature;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A thread-safe HMAC. The key is set up once and copied for each message, which also suits short-lived virtual threads.
 */
public final class Hmac {
    /** The hash under the HMAC. */
    public enum Hash {
        MD5("HmacMD5"),
        SHA1("HmacSHA1"),
        SHA256("HmacSHA256"),
        SHA384("HmacSHA384"),
        SHA512("HmacSHA512"),
        SHA3_256("HmacSHA3-256");

        private final String jcaName;

        Hash(String jcaName) {
            this.jcaName = jcaName;
        }

        /** @throws IllegalArgumentException when the key is empty: anybody could compute such an HMAC */
        public Hmac keyed(byte[] key) {
            return new Hmac(this, key);
        }
    }

    private final Mac prototype;

    private Hmac(Hash hash, byte[] key) {
        if (key.length == 0) {
            throw new IllegalArgumentException("an HMAC key must not be empty");
        }
        prototype = mac(hash, new SecretKeySpec(key, hash.jcaName));
        prototype.update(new byte[0]); // hashes the inner key pad once, for all copies
    }

    /** The HMAC over all parts, one after the other. */
    public byte[] of(byte[]... parts) {
        Mac mac;
        try {
            mac = (Mac) prototype.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JCA provider cannot copy " + prototype.getAlgorithm(), e);
        }
        for (byte[] part : parts) {
            mac.update(part);
        }
        return mac.doFinal();
    }

    /** Verifies the HMAC of the parts in constant time. */
    public boolean matches(byte[] signature, byte[]... parts) {
        return MessageDigest.isEqual(of(parts), signature);
    }

    /** Computes the HMAC once, however many signatures a request offers. */
    public boolean matchesAny(List<byte[]> signatures, byte[]... parts) {
        byte[] expected = of(parts);
        for (byte[] signature : signatures) {
            if (MessageDigest.isEqual(expected, signature)) {
                return true;
            }
        }
        return false;
    }

    private static Mac mac(Hash hash, SecretKeySpec key) {
        try {
            Mac mac = Mac.getInstance(hash.jcaName);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + hash.jcaName, e);
        }
    }

    @Override
    public String toString() {
        return "Hmac[***]";
    }
}
