package tallygate.gateway.cli.support;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Generates key pairs. Apart from {@link Secrets}, so that a start need not verify the signed jars of Bouncy Castle.
 */
public final class KeyPairs {
    private KeyPairs() {}

    public record PemPair(String privateKey, String publicKey) {
        @Override
        public String toString() {
            return "PemPair";
        }
    }

    public static PemPair keyPair(SecureRandom random, String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits, random);
            return pem(generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks " + algorithm, e);
        }
    }

    public static PemPair sm2KeyPair(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
            generator.initialize(new ECGenParameterSpec("sm2p256v1"), random);
            return pem(generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot generate an SM2 key", e);
        }
    }

    /** An RSA key whose public half is a self-signed certificate, valid for a year. */
    public static PemPair selfSigned(SecureRandom random, String commonName, Instant now) {
        return selfSigned(random, true, commonName, List.of(), now);
    }

    /** A P-256 key whose public half is a self-signed CA certificate with these marker extensions, valid for a year. */
    public static PemPair selfSignedAuthority(SecureRandom random, String commonName, List<String> oids, Instant now) {
        return selfSigned(random, false, commonName, oids, now);
    }

    private static PemPair selfSigned(
            SecureRandom random, boolean isRsa, String commonName, List<String> oids, Instant now) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(isRsa ? "RSA" : "EC");
            generator.initialize(isRsa ? 2048 : 256, random);
            KeyPair pair = generator.generateKeyPair();
            var name = new X500Principal("CN=" + commonName + ", O=Tallygate trial");
            var builder = new JcaX509v3CertificateBuilder(
                    name,
                    new BigInteger(127, random),
                    Date.from(now.minus(Duration.ofDays(1))),
                    Date.from(now.plus(Duration.ofDays(365))),
                    name,
                    pair.getPublic());
            if (!oids.isEmpty()) {
                builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            }
            for (String oid : oids) {
                builder.addExtension(new ASN1ObjectIdentifier(oid), false, DERNull.INSTANCE);
            }
            byte[] certificate = builder.build(new JcaContentSignerBuilder(isRsa ? "SHA256withRSA" : "SHA256withECDSA")
                            .build(pair.getPrivate()))
                    .getEncoded();
            return new PemPair(pem(pair).privateKey(), pem("CERTIFICATE", certificate));
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("cannot generate a certificate", e);
        }
    }

    private static String pem(String type, byte[] der) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + type + "-----\n";
    }

    private static PemPair pem(KeyPair pair) {
        return new PemPair(
                pem("PRIVATE KEY", pair.getPrivate().getEncoded()),
                pem("PUBLIC KEY", pair.getPublic().getEncoded()));
    }
}
