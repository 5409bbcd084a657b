package tallygate.gateway.encryption;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/** AES-256-GCM with a random nonce before the ciphertext. Associated data binds each ciphertext to its row. */
public final class Gcm {
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Gcm() {}

    public static byte[] encrypt(SecretKey key, byte[] plain, byte[] aad) {
        byte[] nonce = new byte[NONCE];
        RANDOM.nextBytes(nonce);
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, key, nonce, aad);
            byte[] ciphertext = new byte[NONCE + cipher.getOutputSize(plain.length)];
            System.arraycopy(nonce, 0, ciphertext, 0, NONCE);
            cipher.doFinal(plain, 0, plain.length, ciphertext, NONCE);
            return ciphertext;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM encryption is unavailable", e);
        }
    }

    /** @throws UnreadableException if the key, ciphertext or associated data does not match */
    static byte[] decrypt(SecretKey key, byte[] ciphertext, byte[] aad) throws UnreadableException {
        if (ciphertext.length < NONCE) {
            throw new UnreadableException("is too short to be a ciphertext");
        }
        try {

            Cipher cipher = cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(ciphertext, NONCE), aad);
            return cipher.doFinal(ciphertext, NONCE, ciphertext.length - NONCE);
        } catch (AEADBadTagException e) {
            throw new UnreadableException(
                    "cannot be decrypted: it was changed, belongs to another row, or the key is wrong");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM decryption is unavailable", e);
        }
    }

    private static Cipher cipher(int mode, SecretKey key, byte[] nonce, byte[] aad) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(aad);
        return cipher;
    }
}
