package tallygate.gateway.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.FailedCall;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.TaskTransition;

/** Stores the responses of failed attempts in {@code task_attempt}, under the same rules as payloads. */
public final class AttemptResponses {
    private static final Logger log = LoggerFactory.getLogger(AttemptResponses.class);
    private static final String OF_TASK = """
        SELECT task_id, lease_epoch, payload_key, response
          FROM task_attempt
         WHERE response IS NOT NULL AND task_id = ?
         ORDER BY lease_epoch DESC
         LIMIT 100
        """;

    public static final ContentColumn CONTENT =
            ContentColumn.of("task_attempt", "response", List.of("task_id", "lease_epoch"), row -> aad(attempt(row)));

    /** A card number cut off at the size limit would no longer be recognized by masking. */
    private static final Pattern TRAILING_DIGITS = Pattern.compile("[0-9][0-9 -]{0,36}\\z");

    private final PayloadCipher cipher;

    public AttemptResponses(PayloadCipher cipher) {
        this.cipher = cipher;
    }

    /** Binds {@code response} and {@code payload_key}. */
    public void bind(Params params, TaskTransition transition) throws SQLException {
        Optional<FailedCall> call = transition.call();
        if (call.isEmpty()) {
            params.addAll((byte[]) null, 0);
        } else {
            bind(params, transition.lease(), call.get());
        }
    }

    private void bind(Params params, Lease attempt, FailedCall call) throws SQLException {
        String body = call.isTruncated() ? TRAILING_DIGITS.matcher(call.body()).replaceFirst("") : call.body();
        String text = call.url() + "\n" + call.status() + "\n" + call.durationMillis() + "\n" + call.isTruncated()
                + "\n" + body;
        PayloadCipher.Ciphertext ciphertext =
                cipher.encrypt(CvvRedactor.redacted(text.getBytes(StandardCharsets.UTF_8)), aad(attempt));
        params.addAll(ciphertext.bytes(), ciphertext.key());
    }

    /** The last 100 responses of a task, newest first and masked. */
    public Map<Lease, FailedCall> read(JdbcSession session, TaskId task) throws SQLException {
        Map<Lease, FailedCall> calls = new LinkedHashMap<>();
        session.prepare(OF_TASK, task).forEach(row -> {
            Lease attempt = attempt(row);
            try {
                FailedCall call = parse(new String(CONTENT.read(row, cipher), StandardCharsets.UTF_8));
                calls.put(attempt, call.withBody(Masking.text(call.body())));
            } catch (UnreadableException | NumberFormatException _) {
                log.warn(
                        "task={} epoch={} the stored response is damaged or its key is missing",
                        attempt.id(),
                        attempt.epoch());
            }
        });
        return calls;
    }

    private static Lease attempt(Row row) throws SQLException {
        return new Lease(new TaskId(row.getLong("task_id")), row.getInt("lease_epoch"));
    }

    private static FailedCall parse(String text) throws UnreadableException {
        String[] fields = text.split("\n", 5);
        if (fields.length < 5) {
            throw new UnreadableException("fields are missing");
        }
        return new FailedCall(
                fields[0],
                Integer.parseInt(fields[1]),
                Long.parseLong(fields[2]),
                fields[4],
                Boolean.parseBoolean(fields[3]));
    }

    private static byte[] aad(Lease attempt) {
        return PayloadCipher.aad(
                "task_attempt",
                ByteBuffer.allocate(12)
                        .putLong(attempt.id().value())
                        .putInt(attempt.epoch())
                        .array());
    }
}
