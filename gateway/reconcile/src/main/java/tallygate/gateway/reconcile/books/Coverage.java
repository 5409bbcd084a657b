package tallygate.gateway.reconcile.books;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;

/**
 * How far an account is reconciled, and whether a lost webhook would be found without anybody acting.
 *
 * @param zone of its statement days; empty if it has no statement settings
 */
public record Coverage(
        String account, Optional<ZoneId> zone, LostWebhooks lostWebhooks, Optional<LocalDate> lastCompleteDay) {

    /** What finds a lost webhook by itself. */
    public enum Detection {
        /** The provider's event list, within minutes. */
        EVENT_LIST,
        /** Statements that are downloaded or put into a folder, on the next day. */
        STATEMENTS,
        NONE;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public boolean hasStatements() {
        return zone.isPresent();
    }

    public Detection detection() {
        return lostWebhooks.detection();
    }

    /** The latest day whose statement must exist, since providers publish it during the following day. */
    public static LocalDate dueDay(LocalDate today) {
        return today.minusDays(2);
    }

    /** Whether the latest complete day is no older than {@link #dueDay}. Earlier days may still be incomplete. */
    public boolean isCurrent(LocalDate today) {
        return lastCompleteDay.filter(day -> !day.isBefore(dueDay(today))).isPresent();
    }

    /**
     * How long a payment may stay unreconciled before an alert is raised. If lost webhooks are found anyway, that lasts
     * until the month's end has passed.
     */
    public Duration allowance() {
        return Duration.ofDays(detection() == Detection.NONE ? 3 : 40);
    }
}
