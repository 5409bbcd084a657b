package tallygate.callback.provider.read;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import tallygate.signature.AeadCipher;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.LetterCase;
import tallygate.signature.Sm4Gcm;

/** The rules of WeChat Pay API v3 that apply to both callbacks and API responses. */
public final class WechatSigning {
    private static final int SM4_KEY_BYTES = 16;

    private WechatSigning() {}

    /** The bytes that WeChat Pay signs: timestamp, nonce and body, each followed by a line feed. */
    public static byte[] signedText(String timestamp, String nonce, byte[] body) {
        byte[] head = (timestamp + "\n" + nonce + "\n").getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(head.length + body.length + 1)
                .put(head)
                .put(body)
                .put((byte) '\n')
                .array();
    }

    /** Ignores case and leading zeros in a hexadecimal certificate serial. A public key id is unchanged. */
    public static String normalizeKeyId(String id) {
        boolean isSerial = !id.isEmpty() && id.chars().allMatch(HexFormat::isHexDigit);
        return isSerial ? LetterCase.upper(id).replaceFirst("^0+(?=.)", "") : id;
    }

    /** The cipher of the SM variant. Its key is the first half of the API key's SM3 digest. */
    public static AeadCipher sm4Cipher(byte[] apiKey) {
        return new Sm4Gcm(Arrays.copyOf(HashAlgorithm.SM3.of(apiKey), SM4_KEY_BYTES));
    }
}
