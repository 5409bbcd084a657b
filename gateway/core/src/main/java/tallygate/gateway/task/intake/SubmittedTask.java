package tallygate.gateway.task.intake;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import tallygate.gateway.privacy.CvvRedactor;

/**
 * A task that the merchant submits directly, such as an SMS, a refund or a shipment.
 *
 * @param source scope of the event id; {@code shop} unless the caller says otherwise
 * @param eventId the merchant's idempotency key
 * @param payload what the handler gets, byte for byte
 * @param in delay before the first attempt
 */
public record SubmittedTask(
        String source,
        String route,
        String eventId,
        String eventType,
        String bizType,
        String bizId,
        OptionalLong amountMinor,
        String currency,
        byte[] payload,
        Duration in) {
    /** The default account. */
    public static final String SHOP = "shop";

    /**
     * Stored instead of {@link #SHOP} where a provider's account has that name, so that the task shares neither event
     * ids nor idempotency keys with the account. No account's name has a colon. Receivers still see {@code shop}.
     */
    public static final String SHOP_APART = "shop:tasks";

    public SubmittedTask {
        payload = CvvRedactor.redacted(payload);
    }

    private static final int ID_MAX = 1_000;
    private static final int PAYLOAD_MAX = 1 << 20;
    private static final Duration IN_MAX = Duration.ofDays(90);

    /** An invalid field. */
    public record Problem(String field, String text) {
        @Override
        public String toString() {
            return field + " " + text;
        }
    }

    /** All validation errors, in field order. */
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        length(problems, "source", source, 1, 255);
        length(problems, "route", route, 1, 64);
        length(problems, "eventId", eventId, 1, ID_MAX);
        length(problems, "eventType", eventType, 0, ID_MAX);
        length(problems, "bizType", bizType, 0, 32);
        length(problems, "bizId", bizId, 0, ID_MAX);
        if (!currency.isEmpty() && !currency.matches("[A-Z]{3}")) {
            problems.add(
                    new Problem("currency", "must be three capital letters (ISO 4217), was " + abbreviated(currency)));
        }
        if (amountMinor.isPresent() && currency.isEmpty()) {
            problems.add(new Problem("currency", "is required with amountMinor"));
        }
        if (payload.length > PAYLOAD_MAX) {
            problems.add(new Problem("payload", "has at most " + PAYLOAD_MAX + " bytes, had " + payload.length));
        }
        if (in.isNegative() || in.compareTo(IN_MAX) > 0) {
            problems.add(new Problem("delaySeconds", "is 0.." + IN_MAX.toSeconds() + ", was " + in.toSeconds()));
        }
        return problems;
    }

    private static void length(List<Problem> problems, String field, String text, int min, int max) {
        if (text.length() < min) {
            problems.add(new Problem(field, "is missing"));
        } else if (text.length() > max) {
            problems.add(new Problem(field, "has at most " + max + " characters, had " + text.length()));
        } else if (!isWellFormed(text)) {
            problems.add(new Problem(field, "contains a NUL or an unpaired surrogate"));
        }
    }

    private static boolean isWellFormed(String text) {
        return text.indexOf(0) < 0
                && text.codePoints()
                        .noneMatch(point -> point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE);
    }

    private static String abbreviated(String text) {
        return text.length() <= 20 ? text : text.substring(0, 20) + "…";
    }
}
