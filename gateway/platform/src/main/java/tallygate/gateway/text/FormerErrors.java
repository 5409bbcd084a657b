package tallygate.gateway.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;

/**
 * Finds the causes of an error that is stored only as English text: by 0.12.0 or earlier, or by a shop that inserts its
 * tasks. No other class reads an error's words. These texts are those of released versions, so they never change.
 */
public final class FormerErrors {
    /** The audit log's reason for a withdrawal, in a task's history that has no {@code end_reason}. */
    public static final String WITHDRAWN = "withdrawn before the receiver had applied it";

    /** Likewise, the start of the reason for a task whose money was booked by hand. */
    public static final String BOOKED_BY_HAND = "booked by hand: ";

    private static final String EARLY = "too early";
    private static final String WAIT_HEADER = "the order does not exist yet: HTTP";

    /** The known error texts. The first that fits decides the error's cause. */
    private static final List<Form> FORMS = List.of(
            quoting(Cause.PERMANENT, "permanent: ", "outcome.permanent"),
            beginning(Cause.RATE_LIMITED, "HTTP 429"),
            beginning(Cause.TOO_EARLY, EARLY),
            beginning(Cause.TOO_EARLY, WAIT_HEADER),
            beginning(Cause.BOOKED_APART, "booked-apart: "),
            beginning(
                    Cause.QUERY_REFUSED_WITHOUT_MONEY,
                    "the provider cannot be queried for an event that moves no money"),
            beginning(Cause.QUERY_REFUSED, "the provider cannot be queried"),
            beginning(Cause.QUARANTINED, "quarantined: "),
            beginning(Cause.BOOKING_FAILED, "not booked: "),
            beginning(
                    Cause.COPY_LACKS_TYPE,
                    "recovered without its webhook's event type: release it if the route should get it"),
            beginning(
                    Cause.COPY_LACKS_WEBHOOK,
                    "recovered by reconciliation, but this route needs the original callback"),
            beginning(Cause.MAY_BE_BOOKED, "may be booked already: resolve it if it is, otherwise release it"),
            beginning(Cause.MAY_BE_DELIVERED, "an imported task may have booked it already"),
            beginning(Cause.MAY_BE_DELIVERED, "an earlier version delivered this transaction"),
            beginning(Cause.REVOKED_KEY, "received under a revoked key"),
            beginning(Cause.REVOKED_KEY, "on hold: key "),
            beginning(Cause.TOO_OLD, "older than the dedup memory: ask the provider"),
            beginning(Cause.TIMEOUT, "no complete answer within "),
            beginning(Cause.CERTIFICATE, "TLS handshake failed: the server's certificate "),
            beginning(Cause.PARTICIPANT_AWAY, "unavailable: "),
            whole(Cause.MONEY_BACK, "the payment was refunded or disputed"),
            whole(Cause.RESTORED_MONEY_BACK, "the money has gone back, but the goods may have left before the restore"),
            whole(
                    Cause.RESTORED_PAID_LATE,
                    "it was paid after its deadline, and may have been rolled back before the restore"),
            whole(Cause.REFUND_PENDING, "a pending refund would return all the money"),
            whole(Cause.ROUTE_PAUSED, "a route that feeds it is paused"),
            quoting(Cause.DOWNLOAD_MISCONFIGURED, "misconfigured: ", "outcome.download.misconfigured"),
            quoting(Cause.DOWNLOAD_FAILING, "failed repeatedly: ", "outcome.download.failing"),
            quoting(Cause.DOWNLOAD_REFUSED, "refused: ", "saga-error.refused"),
            quoting(Cause.NONE, "unpaid in the shop's database, although the delivery got ", "outcome.unpaid-after"),
            new Form(Cause.NONE, "unpaid in the shop's database", true, "outcome.unpaid"));

    /** Begins the code of any other fault, which is a hash of its first clause. */
    private static final String HASHED = "error-";

    private static final String CLOCK = "; the receiver's clock and the gateway's differ by ";
    private static final Pattern UNREACHABLE =
            Pattern.compile("no connection|no complete answer|no response|timed out|cannot be reached|did not respond"
                    + "|did not confirm the message|brokers are unreachable|HTTP 50[234]"
                    + "|connection (was )?(closed|lost|reset|broke)|CommunicationsException|message: TimeoutException"
                    + "|SQLState (08...|70100|null)\\)");
    private static final Pattern DATABASE_ERROR = Pattern.compile("\\(error (\\d{1,9}), SQLState \\w+\\)");
    private static final Pattern STATUS = Pattern.compile("HTTP (\\d{3})");

    /** An exception's class, or a sentence without its details. */
    private static final Pattern FIRST_CLAUSE = Pattern.compile("^(?:[\\w.-]+:\\d+: )?([^:;(]*).*", Pattern.DOTALL);

    /** @param key of the message whose argument is the rest of the error; empty if no reader takes the rest */
    private record Form(Cause cause, String text, boolean isWhole, String key) {
        boolean fits(String error) {
            return isWhole ? error.equals(text) : error.startsWith(text);
        }

        String condition(String column) {
            return column + " LIKE '" + text.replace("'", "''") + (isWhole ? "'" : "%'");
        }
    }

    private FormerErrors() {}

    private static Form beginning(Cause cause, String text) {
        return new Form(cause, text, false, "");
    }

    private static Form whole(Cause cause, String text) {
        return new Form(cause, text, true, "");
    }

    private static Form quoting(Cause cause, String text, String key) {
        return new Form(cause, text, false, key);
    }

    /** The error with its causes. It stays English. */
    public static Sentence read(String error) {
        if (error.isEmpty()) {
            return Sentence.EMPTY;
        }
        for (Form form : FORMS) {
            if (form.fits(error)) {
                if (form.key().isEmpty()) {
                    return SentenceJson.plain(error, form.cause(), quoted(error));
                }
                Sentence rest = read(error.substring(form.text().length()));
                // A failed task's alert has the whole error, and a download's only the rest.
                Sentence argument = form.cause().equals(Cause.PERMANENT)
                        ? SentenceJson.plain(rest.english(), rest.cause(), quoted(error))
                        : rest;
                return Sentence.of(form.key(), argument).causedBy(form.cause());
            }
        }
        return SentenceJson.plain(error, Cause.NONE, quoted(error));
    }

    /** The causes that the text mentions anywhere, such as an HTTP status. An unknown fault gets a hash. */
    private static List<Cause> quoted(String error) {
        List<Cause> causes = new ArrayList<>();
        if (error.contains(EARLY) || error.contains(WAIT_HEADER)) {
            causes.add(Cause.TOO_EARLY);
        }
        if (error.contains(CLOCK)) {
            causes.add(Cause.CLOCK);
        }
        Matcher database = DATABASE_ERROR.matcher(error);
        Matcher status = STATUS.matcher(error);
        if (UNREACHABLE.matcher(error).find()) {
            causes.add(Cause.UNREACHABLE);
        } else if (database.find()) {
            causes.add(Cause.sql(Integer.parseInt(database.group(1))));
        } else if (status.find()) {
            causes.add(Cause.http(Integer.parseInt(status.group(1))));
        } else {
            String clause = FIRST_CLAUSE.matcher(error).replaceFirst("$1").replaceAll("\\d+", "");
            causes.add(new Cause(HASHED + Integer.toHexString(clause.hashCode())));
        }
        return causes;
    }

    /** Whether the cause is a hash of a text. The same fault has a {@link Cause#other} once it is stored with its causes. */
    public static boolean isHashed(Cause cause) {
        return cause.code().startsWith(HASHED);
    }

    /**
     * Names a hold in a discrepancy's reference, which must not change when a message is reworded. If a released version
     * has stored its text there, the name is that text, so that an accepted discrepancy stays accepted.
     */
    public static String referenceOf(Sentence hold) {
        if (hold.key().isEmpty()) {
            return hold.english();
        }
        return FORMS.stream()
                .filter(form -> form.key().isEmpty() && hold.is(form.cause()))
                .map(Form::text)
                .findFirst()
                .orElse(hold.key());
    }

    /** An SQL condition that the column's text is a known form of this cause; NULL if the column is NULL. */
    public static String condition(String column, Cause cause) {
        return FORMS.stream()
                .filter(form -> form.cause().equals(cause))
                .map(form -> form.condition(column))
                .reduce((one, other) -> one + " OR " + other)
                .map(any -> "(" + any + ")")
                .orElse("FALSE");
    }

    /**
     * An SQL condition for the wording of {@link Cause#TOO_EARLY} that only an HTTP response gave, never a result that
     * was sent afterwards.
     */
    public static String isWaitHeader(String column) {
        return beginning(Cause.TOO_EARLY, WAIT_HEADER).condition(column);
    }
}
