package tallygate.gateway.saga.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadCipher.Ciphertext;

/** A saga's input and the responses of its steps, which are encrypted like payloads. */
public final class SagaContent {
    public static final ContentColumn INPUT =
            ContentColumn.of("saga_instance", "payload", List.of("id"), row -> inputAad(row.getString("saga_id")));

    /** Goes by the sagas, whose rows are locked before those of their requests. */
    public static final ContentColumn RESPONSE = ContentColumn.of(
                    "saga_log", "response", List.of("request_id"), row -> responseAad(row.getString("request_id")))
            .with(new ContentColumn.Scan(
                    "t.*", "saga_instance s STRAIGHT_JOIN saga_log t ON t.saga_id = s.saga_id", "s.id"));

    private SagaContent() {}

    public static Ciphertext input(PayloadCipher cipher, String sagaId, byte[] input) {
        return cipher.encryptUnlessEmpty(input, inputAad(sagaId));
    }

    static Ciphertext response(PayloadCipher cipher, String requestId, String response) {
        return cipher.encryptUnlessEmpty(response.getBytes(UTF_8), responseAad(requestId));
    }

    private static byte[] inputAad(String sagaId) {
        return PayloadCipher.aad("saga_instance", sagaId.getBytes(UTF_8));
    }

    private static byte[] responseAad(String requestId) {
        return PayloadCipher.aad("saga_log", requestId.getBytes(UTF_8));
    }
}
