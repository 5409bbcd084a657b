package tallygate.callback.provider.catalog;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.signature.Hmac;
import tallygate.signature.RawRequest;

/**
 * Marks a webhook that the gateway has generated (a <em>sample</em>) as a test, also in a format that has no field for
 * that. The mark is a header with a MAC under the endpoint's secrets. Otherwise a payer who relays a genuine
 * notification could add the header and keep the payment out of the live totals. An endpoint without a secret, such as
 * one with only Alipay's public key, neither makes nor accepts a mark.
 */
final class SampleMark {
    private static final String HEADER = "Tallygate-Sample";
    private static final byte[] PURPOSE = "tallygate sample\n".getBytes(StandardCharsets.UTF_8);

    private final List<String> secrets;

    SampleMark(ProviderDefinition definition, Credentials credentials) {
        secrets = definition.secrets(credentials).stream()
                .filter(secret -> !secret.isEmpty())
                .toList();
    }

    boolean hasSecret() {
        return !secrets.isEmpty();
    }

    RawRequest addTo(RawRequest request) {
        if (!hasSecret()) {
            return request;
        }
        return request.withHeader(
                HEADER, secrets.stream().map(secret -> mac(secret, request)).collect(Collectors.joining(" ")));
    }

    boolean isOn(RawRequest request) {
        List<String> headers = request.headerValues(HEADER);
        if (headers.isEmpty()) {
            return false;
        }
        for (String secret : secrets) {
            byte[] expected = mac(secret, request).getBytes(StandardCharsets.UTF_8);
            if (Stream.of(String.join(" ", headers).split(" "))
                    .anyMatch(given -> MessageDigest.isEqual(expected, given.getBytes(StandardCharsets.UTF_8)))) {
                return true;
            }
        }
        return false;
    }

    private static String mac(String secret, RawRequest request) {
        byte[] query = (request.query() + "\n").getBytes(StandardCharsets.UTF_8);
        return HexFormat.of()
                .formatHex(Hmac.Hash.SHA256
                        .keyed(secret.getBytes(StandardCharsets.UTF_8))
                        .of(PURPOSE, query, request.body()));
    }
}
