package tallygate.signature;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.bouncycastle.crypto.digests.SM3Digest;

/** The plain digests that payment providers use. Some providers still require MD5 or SHA-1. */
public enum HashAlgorithm {
    MD5("MD5"),
    SHA1("SHA-1"),
    SHA256("SHA-256"),
    SHA384("SHA-384"),
    SHA512("SHA-512"),
    /** GB/T 32905-2016. */
    SM3("");

    private static final int SM3_BYTES = 32;

    private final String jcaName;

    HashAlgorithm(String jcaName) {
        this.jcaName = jcaName;
    }

    /** The digest of all parts, one after the other. */
    public byte[] of(byte[]... parts) {
        if (this == SM3) {
            return sm3(parts);
        }
        MessageDigest digest = newDigest();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return digest.digest();
    }

    /** The digest of the text in UTF-8. */
    public byte[] of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** For input that arrives in pieces. Not available for SM3. */
    public MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance(jcaName);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support " + this, e);
        }
    }

    /** The digest in lower-case hexadecimal, always of full length. */
    public String hex(byte[]... parts) {
        return HexFormat.of().formatHex(of(parts));
    }

    /** The digest of the text in UTF-8, in lower-case hexadecimal. */
    public String hex(String text) {
        return hex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] sm3(byte[]... parts) {
        SM3Digest digest = new SM3Digest();
        for (byte[] part : parts) {
            digest.update(part, 0, part.length);
        }
        byte[] out = new byte[SM3_BYTES];
        digest.doFinal(out, 0);
        return out;
    }
}
