package tallygate.callback.provider.code;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.Finding.Cause;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * Verifies and parses Alipay's asynchronous notifications (opendocs.alipay.com). The signature covers the bytes of the
 * body's fields in whatever charset they are, so it is checked on the {@code raw} form, decoded as ISO 8859-1. Query
 * parameters are ignored.
 *
 * @param keepsSignType whether {@code sign_type} is among the signed fields
 */
record AlipayScheme(
        List<KnownKey> publicKeys,
        List<AlipayScheme.Certificate> certified,
        boolean keepsSignType,
        EndpointOptions options)
        implements Scheme {
    private static final String SIGN = "sign";
    private static final String SIGN_TYPE = "sign_type";
    private static final String CERTIFICATE_NUMBER = "alipay_cert_sn";

    /** The key of an Alipay certificate, and the number by which notifications name it. */
    record Certificate(String number, KnownKey key) {}

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields raw = Forms.parseLatin1(request);
        KnownKey key = verifySignature(raw);
        return new VerificationResult.Genuine(read(request, raw), "", key.id(), Alipay.RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return read(request, Forms.parseLatin1(request));
    }

    private List<PaymentEvent> read(RawRequest request, FormFields raw)
            throws VerificationException, UnreadableException {
        FormFields fields = decoded(request.body(), raw);
        Require.identity("seller_id", options.merchantIds(), fields.text("seller_id"));
        Require.identity("app_id", options.appIds(), fields.text("app_id"));
        byte[] content = isUtf8(raw) ? request.body() : Forms.encode(fields.toMap());
        return List.of(AlipayEvents.read(fields, content));
    }

    private KnownKey verifySignature(FormFields raw) throws VerificationException {
        String sign = Forms.signature(raw, SIGN);
        String type = raw.text(SIGN_TYPE);
        if (!type.isEmpty() && !type.equals("RSA2")) {
            throw new VerificationException(
                    Reason.ALGORITHM_NOT_ALLOWED, "sign_type is '" + Require.sanitized(type) + "', RSA2 is required");
        }
        List<KnownKey> keys = keysFor(raw.text(CERTIFICATE_NUMBER));
        byte[] signature = Require.decoded(WireText.BASE64, sign, "field sign");
        byte[] signed = signedText(raw, keepsSignType, false);
        Optional<KnownKey> key = KnownKey.matching(keys, signed, signature);
        if (key.isEmpty() && raw.fields().stream().anyMatch(f -> f.value().isEmpty())) {
            // Alipay's SDKs disagree whether empty values are signed (alipay-sdk-java: no, easysdk: yes).
            key = KnownKey.matching(keys, signedText(raw, keepsSignType, true), signature);
        }
        return key.orElseThrow(() -> new VerificationException(
                Reason.SIGNATURE_MISMATCH,
                "none of " + keys.size() + " keys signed these " + signed.length + " bytes"));
    }

    /** The certificate that the notification names, or all keys when it names none. */
    private List<KnownKey> keysFor(String number) throws VerificationException {
        if (number.isEmpty() || certified.isEmpty()) {
            return allKeys();
        }
        List<KnownKey> named = certified.stream()
                .filter(certificate -> certificate.number().equals(number))
                .map(Certificate::key)
                .toList();
        if (named.isEmpty()) {
            throw new VerificationException(
                    Reason.KEY_UNKNOWN, "no certificate with number '" + Require.sanitized(number) + "' is configured");
        }
        return named;
    }

    List<KnownKey> allKeys() {
        return Stream.concat(publicKeys.stream(), certified.stream().map(Certificate::key))
                .toList();
    }

    /** All fields but the signature, sorted by name, {@code name=value} joined with {@code &}, decoded. */
    static byte[] signedText(FormFields raw, boolean keepsSignType, boolean keepsEmpty) {
        Set<String> unsigned = keepsSignType ? Set.of(SIGN) : Set.of(SIGN, SIGN_TYPE);
        return Forms.sortedPairs(
                        raw,
                        field -> !unsigned.contains(field.name())
                                && (keepsEmpty || !field.value().isEmpty()))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The fields as text, in the charset that the signed field names. */
    private static FormFields decoded(byte[] body, FormFields raw) {
        try {
            return FormFields.decodeBy(body, "charset", StandardCharsets.UTF_8);
        } catch (UnreadableException _) {
            return raw; // The declared charset is wrong, but the fields we need are ASCII.
        }
    }

    private static boolean isUtf8(FormFields raw) {
        String charset = raw.text("charset");
        try {
            return charset.isEmpty() || Charset.forName(charset).equals(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return true;
        }
    }

    @Override
    public List<Finding> explain(RawRequest request, Optional<Instant> at) {
        FormFields raw;
        try {
            raw = FormFields.decode(request.body(), StandardCharsets.ISO_8859_1);
        } catch (UnreadableException e) {
            return List.of(new Finding(Cause.BODY_ALTERED, "the form cannot be parsed: " + e.getMessage()));
        }
        List<Finding> findings = new ArrayList<>();
        WireText.BASE64.decode(raw.text(SIGN)).ifPresent(signature -> {
            KnownKey.matching(allKeys(), signedText(raw, !keepsSignType, false), signature)
                    .ifPresent(key -> findings.add(new Finding(
                            Cause.WRONG_MODE,
                            "signed by " + key.id() + " with the other sign-content-version: "
                                    + (keepsSignType ? "V1" : "V2") + " would accept it")));
            KnownKey.matching(allKeys(), signedText(htmlUnescaped(raw), keepsSignType, false), signature)
                    .ifPresent(key -> findings.add(new Finding(
                            Cause.BODY_ALTERED, "signed by " + key.id() + " before it was HTML-escaped in transit")));
        });
        return List.copyOf(findings);
    }

    private static FormFields htmlUnescaped(FormFields raw) {
        return new FormFields(raw.fields().stream()
                .map(field -> new FormFields.Field(
                        field.name(),
                        field.value()
                                .replace("&quot;", "\"")
                                .replace("&#39;", "'")
                                .replace("&lt;", "<")
                                .replace("&gt;", ">")
                                .replace("&amp;", "&")))
                .toList());
    }
}
