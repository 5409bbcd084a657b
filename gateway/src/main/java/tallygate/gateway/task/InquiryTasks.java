package tallygate.gateway.task;

import java.time.Duration;

/**
 * How the tasks that query a provider about a notification are stored. One that is refused waits until an operator
 * corrects the API credentials. The alert follows from its stored error, so neither a restart nor the success of
 * another inquiry ends it.
 */
public final class InquiryTasks {
    /** How the name of each of their routes begins. */
    public static final String ROUTE = "tallygate:confirm";

    /** How their event id begins. For a thin event, that event's id follows. */
    public static final String ID_PREFIX = "hint:";

    /** Minimum delay between an inquiry's {@code created_at} and its query. */
    public static final Duration WINDOW = Duration.ofSeconds(2);

    /** How the error of a refused inquiry begins. */
    public static final String REFUSED = "the provider cannot be queried";

    /** How it begins if the event is known to move no money. */
    public static final String REFUSED_WITHOUT_MONEY = REFUSED + " for an event that moves no money";

    private InquiryTasks() {}

    /** One route per provider, so that one provider's outage does not delay the others. */
    public static String route(String provider) {
        return ROUTE + ":" + provider;
    }

    public static String refusal(String why, boolean mayMoveMoney) {
        return (mayMoveMoney ? REFUSED : REFUSED_WITHOUT_MONEY) + ": " + why;
    }

    public static boolean isRefused(TaskRow task) {
        return task.lastError().startsWith(REFUSED);
    }

    public static boolean mayMoveMoney(TaskRow refused) {
        return !refused.lastError().startsWith(REFUSED_WITHOUT_MONEY);
    }
}
