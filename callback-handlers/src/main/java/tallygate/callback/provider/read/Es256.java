package tallygate.callback.provider.read;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import tallygate.signature.SigningKey;
import tallygate.signature.UnusableKeyException;

/** Signs a JWS with ECDSA on P-256. */
public final class Es256 {
    /** The JDK's name of the algorithm. */
    public static final String ALGORITHM = "SHA256withECDSAinP1363Format";

    private Es256() {}

    /**
     * Returns the JWS in compact form.
     *
     * @throws UnusableKeyException if the key is no elliptic-curve key
     */
    public static String sign(String header, String payload, SigningKey key) {
        String unsigned = CompactJws.unsigned(header, payload);
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key.pkcs8())));
            signature.update(unsigned.getBytes(StandardCharsets.US_ASCII));
            return unsigned + "." + CompactJws.encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new UnusableKeyException("the private key must be a P-256 key");
        }
    }
}
