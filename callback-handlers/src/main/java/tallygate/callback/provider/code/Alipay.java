package tallygate.callback.provider.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.read.AlipayCertificates;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.TrustedRoots;

/**
 * The settings of Alipay (China), whose forms are signed with RSA2. Its key is given as a public key or as a
 * certificate.
 */
final class Alipay {
    static final Responses RESPONSES =
            Responses.of("text/plain", "success", "failure").accepting("success"::equalsIgnoreCase);

    /** RSA2 only. {@code sign_type} is not signed, so accepting SHA-1 would allow a downgrade. */
    static final PublicKeyAlgorithm ALGORITHM = PublicKeyAlgorithm.RSA_SHA256;

    private static final String PUBLIC_KEY = "public-key";
    private static final String CERTIFICATE = "certificate";
    private static final String ROOT = "root-certificate";
    private static final String VERSION = "sign-content-version";

    static final ProviderDefinition DEFINITION = Definition.signed(
            "alipay",
            "Alipay (支付宝)",
            List.of(
                    CredentialKey.optional(
                            PUBLIC_KEY, Kind.PUBLIC_KEY, "Alipay's public key (支付宝公钥), not the application's own"),
                    CredentialKey.optional(
                            CERTIFICATE, Kind.CERTIFICATE, "Alipay's certificate (alipayCertPublicKey_RSA2.crt)"),
                    CredentialKey.optional(
                            ROOT,
                            Kind.CERTIFICATE,
                            "Alipay's root certificates (alipayRootCert.crt), used to validate the certificate"),
                    CredentialKey.optional(
                            VERSION,
                            Kind.PLAIN,
                            "V1 (default): sign_type is not signed. V2 (application gateway): it is signed"),
                    CredentialKey.optional(
                            KeyReader.TEST_PRIVATE_KEY,
                            Kind.TEST_PRIVATE_KEY,
                            "signs test callbacks; never use the application's real key")),
            Alipay::bindKeys);

    private Alipay() {}

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<KnownKey> publicKeys = reader.publicKeys(PUBLIC_KEY, ALGORITHM);
        List<AlipayScheme.Certificate> certified = certified(reader, options);
        boolean keepsSignType = reader.oneOf(VERSION, List.of("V1", "V2")).equals("V2");
        if (!reader.isSet(PUBLIC_KEY) && !reader.isSet(CERTIFICATE)) {
            reader.problem(PUBLIC_KEY, "is missing: set public-key, or certificate in certificate mode");
        }
        var scheme = new AlipayScheme(publicKeys, certified, keepsSignType, options);
        Optional<CallbackMaker> maker = reader.testKey(scheme.allKeys(), ALGORITHM)
                .map(key -> key.generator(new AlipayGenerator(keepsSignType, options)::generate)
                        .withBodyTampering(form -> TestRequests.withAlteredField("out_trade_no", form)));
        return () -> CodedProvider.of(scheme, RESPONSES, reader).generating(maker);
    }

    private static List<AlipayScheme.Certificate> certified(KeyReader reader, EndpointOptions options) {
        List<ProviderCertificate> roots = reader.certificates(ROOT);
        List<ProviderCertificate> certificates = reader.certificates(CERTIFICATE);
        List<AlipayScheme.Certificate> certified = new ArrayList<>();
        for (ProviderCertificate certificate : certificates) {
            // Sandbox certificates chain to none of the roots, but API calls still need the root bundle.
            if (!roots.isEmpty() && options.environment() != EndpointOptions.Environment.TEST) {
                reader.read(ROOT, () -> TrustedRoots.of(roots))
                        .flatMap(trusted -> trusted.objection(certificate, certificates, Optional.empty()))
                        .ifPresent(error ->
                                reader.problem(CERTIFICATE, error + "; for the sandbox, set environment: test"));
            }
            reader.certifiedKey(CERTIFICATE, certificate.serial(), certificate, ALGORITHM)
                    .ifPresent(key ->
                            certified.add(new AlipayScheme.Certificate(AlipayCertificates.number(certificate), key)));
        }
        return certified;
    }
}
