package tallygate.gateway.http.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;

/** Reads the private key of a certificate: unencrypted PKCS#8, or the older PKCS#1 and SEC1 forms. */
public final class PemKey {

    private PemKey() {}

    /** @throws TlsFilesException when the file holds no key, or one of another certificate */
    public static PrivateKey read(Path file, PublicKey certified) {
        PrivateKeyInfo parsed = parse(file);
        try {
            PrivateKey key = KeyFactory.getInstance(certified.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(parsed.getEncoded()));
            if (belongs(key, certified)) {
                return key;
            }
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsFilesException(
                    file + " holds no " + certified.getAlgorithm() + " key, which its certificate needs", e);
        }
        throw new TlsFilesException(file + " holds the key of another certificate");
    }

    private static boolean belongs(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        String algorithm = switch (certified.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> certified.getAlgorithm();
        };
        byte[] sample = {1, 2, 3};
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(key);
        signer.update(sample);
        byte[] signature = signer.sign();
        signer.initVerify(certified);
        signer.update(sample);
        return signer.verify(signature);
    }

    private static PrivateKeyInfo parse(Path file) {
        try (var pem = new PEMParser(Files.newBufferedReader(file, StandardCharsets.ISO_8859_1))) {
            for (Object block = pem.readObject(); block != null; block = pem.readObject()) {
                if (block instanceof PEMKeyPair pair) {
                    return pair.getPrivateKeyInfo();
                }
                if (block instanceof PrivateKeyInfo key) {
                    return key;
                }
            }
        } catch (IOException | DecoderException e) {
            throw new TlsFilesException("cannot read " + file + ": " + e, e);
        }
        throw new TlsFilesException(
                file + " is no unencrypted private key in PEM form: convert it with 'openssl pkcs8 -topk8 -nocrypt'");
    }
}
