package tallygate.callback.provider.code;

import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Builds form requests in any charset, as Chinese providers send them. */
final class EncodedForms {
    private EncodedForms() {}

    static RawRequest request(String url, Map<String, String> fields, Charset charset) {
        Header type = new Header("Content-Type", "application/x-www-form-urlencoded; charset=" + charset.name());
        return TestRequests.post(url, List.of(type), text(fields, charset).getBytes(StandardCharsets.US_ASCII));
    }

    static String text(Map<String, String> fields, Charset charset) {
        return fields.entrySet().stream()
                .map(f -> URLEncoder.encode(f.getKey(), charset) + "=" + URLEncoder.encode(f.getValue(), charset))
                .collect(Collectors.joining("&"));
    }
}
