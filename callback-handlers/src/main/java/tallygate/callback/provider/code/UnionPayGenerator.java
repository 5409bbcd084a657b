package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.Times;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.RawRequest;
import tallygate.signature.SignatureMaker;
import tallygate.signature.WireText;

/** Generates signed UnionPay notifications. */
record UnionPayGenerator(EndpointOptions options) {
    RawRequest withSecureKey(SampleEvent event, String url, Instant at, Secret secureKey) {
        Map<String, String> fields = fields(event, at, "11");
        byte[] signature = UnionPay.secureKeyDigest(raw(fields), false, HashAlgorithm.SHA256, secureKey);
        fields.put(UnionPay.SIGNATURE, WireText.HEX.encode(signature));
        return TestRequests.form(url, fields);
    }

    CallbackGenerator.Build<SignatureMaker> withCertificate(ProviderCertificate certificate) {
        String pem = "-----BEGIN CERTIFICATE-----\r\n"
                + Base64.getMimeEncoder().encodeToString(certificate.der())
                + "\r\n-----END CERTIFICATE-----";
        return (event, url, at, key) -> {
            Map<String, String> fields = fields(event, at, "01");
            fields.put("signPubKeyCert", pem);
            byte[] signature = key.sign(UnionPay.message(raw(fields), false));
            fields.put(UnionPay.SIGNATURE, WireText.BASE64.encode(signature));
            return TestRequests.form(url, fields);
        };
    }

    /** The fields as the verifier sees them: their UTF-8 bytes read as ISO 8859-1. */
    private static FormFields raw(Map<String, String> fields) {
        return new FormFields(fields.entrySet().stream()
                .map(field -> new FormFields.Field(field.getKey(), asLatin1(field.getValue())))
                .toList());
    }

    private static String asLatin1(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private Map<String, String> fields(SampleEvent event, Instant at, String method) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("version", "5.1.0");
        fields.put("encoding", "UTF-8");
        fields.put("signMethod", method);
        fields.put("txnType", event.typeOr("01"));
        fields.put("merId", options.merchantId().orElse("777290058110048"));
        fields.put("orderId", event.orderId());
        fields.put("queryId", event.transactionId());
        fields.put("txnAmt", Long.toString(event.amountMinor().orElse(0)));
        fields.put("currencyCode", NumericCurrency.digits(event.currencyOr("CNY")));
        fields.put("txnTime", Times.text(at, Times.DENSE, Times.CHINA));
        fields.put("respCode", "00");
        fields.put("respMsg", "成功");
        fields.put("traceNo", TestRequests.nonce(event, "trace", 6));
        fields.putAll(TestRequests.overrides(event));
        return fields;
    }
}
