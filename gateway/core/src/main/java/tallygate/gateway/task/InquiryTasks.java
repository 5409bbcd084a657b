package tallygate.gateway.task;

import java.time.Duration;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;

/**
 * The names and errors of <em>inquiries</em>: internal tasks that query a provider's API about an unsigned
 * notification, or about a thin event, which only names its object. An inquiry that the provider refuses waits until an
 * operator corrects the API credentials. The alert follows from its stored error, so neither a restart nor the success
 * of another inquiry ends it.
 */
public final class InquiryTasks {
    /**
     * The prefix of all inquiries' routes. The route of exactly this name has the {@linkplain #FOLLOW_UP_TYPE
     * follow-ups}, so that they neither hold a checkout nor stand in line before a provider's new notifications.
     */
    public static final String ROUTE = "tallygate:confirm";

    /** The prefix of an inquiry's event id. For a thin event, that event's id follows. */
    public static final String ID_PREFIX = "hint:";

    /** The event type of a task that asks again about an id which the provider did not know. */
    public static final String FOLLOW_UP_TYPE = "unknown-id";

    /** Minimum delay between an inquiry's {@code created_at} and its query. */
    public static final Duration WINDOW = Duration.ofSeconds(2);

    private InquiryTasks() {}

    /** One route per provider, so that one provider's outage does not delay the others. */
    public static String route(String provider) {
        return ROUTE + ":" + provider;
    }

    public static Sentence refusal(Sentence why, boolean mayMoveMoney) {
        return mayMoveMoney
                ? Sentence.of("outcome.not-queried", why).causedBy(Cause.QUERY_REFUSED)
                : Sentence.of("outcome.not-queried-no-money", why).causedBy(Cause.QUERY_REFUSED_WITHOUT_MONEY);
    }

    public static boolean isRefused(TaskRow task) {
        return task.has(Cause.QUERY_REFUSED) || task.has(Cause.QUERY_REFUSED_WITHOUT_MONEY);
    }

    /** Whether the notification behind a failing inquiry may be about money, which makes its alert critical. */
    public static boolean mayMoveMoney(TaskRow refused) {
        return !refused.has(Cause.QUERY_REFUSED_WITHOUT_MONEY);
    }
}
