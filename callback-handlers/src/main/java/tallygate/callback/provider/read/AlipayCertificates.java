package tallygate.callback.provider.read;

import java.math.BigInteger;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.ProviderCertificate;

/** Computes the numbers by which Alipay's notifications and API requests name certificates. */
public final class AlipayCertificates {
    private AlipayCertificates() {}

    /** The MD5 of issuer and decimal serial (alipay-sdk-java, AntCertificationUtil). */
    public static String number(ProviderCertificate certificate) {
        return HashAlgorithm.MD5.hex(certificate.issuer() + new BigInteger(certificate.serial(), 16));
    }
}
