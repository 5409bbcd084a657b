package tallygate.gateway.alert;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.signature.HashAlgorithm;

/** Tells whether two openings of an alert have the same cause. One outage shows as many different errors. */
final class FaultIdentity {
    /** How the error of a call begins that got no response in time. */
    static final String TIMEOUT = "no complete answer within ";

    private static final Pattern DATABASE_ERROR = Pattern.compile("\\(error (\\d+), SQLState (\\w+)\\)");

    /** The SQLStates of a connection that is refused, lost or killed. */
    private static final Pattern LOST_CONNECTION = Pattern.compile("08...|70100|null");

    /** How our clients say that something is away or does not respond. */
    private static final Pattern UNAVAILABLE = Pattern.compile(
            "HTTP 50[234]|no connection|no complete answer|no response|timed out|cannot be reached|connection (was"
                    + " )?(closed|lost|reset|broke)|CommunicationsException|did not respond|did not confirm the message"
                    + "|brokers are unreachable|message: TimeoutException");

    private static final Pattern STATUS = Pattern.compile("HTTP \\d{3}");

    /** An exception's class, or a sentence without its details. */
    private static final Pattern FIRST_CLAUSE = Pattern.compile("^(?:[\\w.-]+:\\d+: )?([^:;(]*).*", Pattern.DOTALL);

    /** These facts name the money that an alert is about. */
    private static final List<String> MONEY = List.of("task", "biz_id", "discrepancy", "request");

    private static final String WRONG_CLOCK = "clock";
    private static final int DIGEST_CHARS = 8;

    private FaultIdentity() {}

    /** A short digest, or one word for all that a wrong clock causes. */
    static String of(Alert alert) {
        if (Incidents.isOfWrongClock(alert)) {
            return WRONG_CLOCK;
        }
        String reason = alert.fact(AlertWording.REASON).replace(AlertWording.SOME_FAIL, "");
        String money = isEndedByHand(alert)
                ? Stream.concat(Stream.of(alert.summary()), MONEY.stream().map(alert::fact))
                        .collect(Collectors.joining("\n"))
                : "";
        return HashAlgorithm.SHA256
                .hex(String.join("\n", reason, kindOf(alert.fact(AlertWording.ERROR)), money))
                .substring(0, DIGEST_CHARS);
    }

    /** When such an alert returns about other money, that money needs a person too. */
    private static boolean isEndedByHand(Alert alert) {
        return switch (AlertKind.of(alert.kind()).orElse(null)) {
            case TASK_FAILED,
                    WEBHOOKS_LOST,
                    DISCREPANCIES_OPEN,
                    EVENT_CONFLICT,
                    OWN_MERCHANT_REJECTED,
                    SAGA_HELD,
                    SAGA_DEAD_LETTER,
                    SAGA_ROLLED_BACK -> true;
            case null, default -> false;
        };
    }

    static boolean isUnavailable(Alert alert) {
        return UNAVAILABLE.matcher(alert.fact(AlertWording.ERROR)).find();
    }

    static boolean isTimeout(Alert alert) {
        return alert.fact(AlertWording.ERROR).startsWith(TIMEOUT);
    }

    static boolean isErrorResponse(Alert alert) {
        return STATUS.matcher(kindOf(alert.fact(AlertWording.ERROR))).matches();
    }

    /** Empty for anything that is merely away. */
    private static String kindOf(String error) {
        Matcher database = DATABASE_ERROR.matcher(error);
        if (database.find()) {
            return LOST_CONNECTION.matcher(database.group(2)).matches() ? "" : database.group(1);
        }
        if (UNAVAILABLE.matcher(error).find()) {
            return "";
        }
        Matcher status = STATUS.matcher(error);
        return status.find()
                ? status.group()
                : FIRST_CLAUSE.matcher(error).replaceFirst("$1").replaceAll("\\d+", "");
    }
}
