package tallygate.gateway.admin.console.view;

import java.security.SecureRandom;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.Amounts;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ShownText;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.IncidentWording;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.User;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.privacy.DisplayText;

/**
 * The reader's language, time zone, theme and permissions, with formatting helpers for templates.
 *
 * @param isChinese Simplified Chinese instead of English
 * @param formToken what the page's forms must carry; empty when nobody is signed in
 * @param path of this page, for the menu
 * @param address the path and query that the page's forms return to
 * @param notice what the last form has done
 * @param onlyRoute the configuration's route if it has just one, whose name then says nothing; otherwise empty
 * @param attention counts what needs attention; only a page with the menu asks
 */
public record PageContext(
        boolean isChinese,
        Reader reader,
        OperationsStore.Waiting waiting,
        String formToken,
        String path,
        String address,
        Optional<Notice> notice,
        String onlyRoute,
        Instant now,
        ToIntFunction<PageContext> attention) {
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
    private static final DateTimeFormatter MINUTES = DateTimeFormatter.ofPattern("HH:mm");

    /**
     * The current user.
     *
     * @param name empty if not signed in
     */
    public record Reader(String name, Role role, User.Preferences preferences, ZoneId zone) {
        static final Reader NOBODY = nobody(User.Preferences.STANDARD.theme());

        static Reader nobody(String theme) {
            var preferences = new User.Preferences("", theme, User.Preferences.BROWSER_ZONE, true);
            return new Reader("", Role.VIEWER, preferences, ZoneId.of("UTC"));
        }
    }

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Makes a form that is sent twice act once. */
    public String formKey() {
        return HexFormat.of().toHexDigits(RANDOM.nextLong()) + HexFormat.of().toHexDigits(RANDOM.nextLong());
    }

    /** A message of the console's bundle in the reader's language. */
    public String text(String key, Object... arguments) {
        return messages("console").get(key, arguments);
    }

    public String text(Sentence text) {
        return ShownText.of(text, isChinese ? Language.CHINESE : Language.ENGLISH);
    }

    /** The message {@code group.code}, or the code itself if it is unknown, as a newer node's may be. */
    public String label(String group, String code) {
        String key = group + "." + code;
        return messages("console").has(key) ? text(key) : code;
    }

    public AlertWording alertWording() {
        return new AlertWording(isChinese ? Language.CHINESE : Language.ENGLISH);
    }

    public IncidentWording incidentWording() {
        return new IncidentWording(alertWording().language());
    }

    /** A short name if the kind has one, otherwise its meaning. */
    public String alertTitle(String kind) {
        String label = label("alert-kind", kind);
        return label.equals(kind) ? alertWording().title(kind) : label;
    }

    public Messages messages(String bundle) {
        return Messages.of(bundle, isChinese ? Language.CHINESE : Language.ENGLISH);
    }

    public String language() {
        return isChinese ? "zh-Hans" : "en";
    }

    public boolean may(String permission) {
        return reader.role().may(Permission.of(permission));
    }

    public ZoneId zone() {
        return reader.zone();
    }

    /** In the reader's zone, which the footer names. */
    public String time(Instant at) {
        return SECONDS.format(at.atZone(zone()));
    }

    /** What becomes of a task next, and when. */
    public String next(TaskView task) {
        if (task.holdReason().isPresent()) {
            return text("format.needs-action");
        }
        return switch (task.status()) {
            case "pending" -> task.nextAt().isAfter(now) ? ago(task.nextAt()) : text("format.due-now");
            case "processing" -> text("format.lease-expires", ago(task.nextAt()));
            case "failed" -> text("format.needs-action");
            default -> ago(task.nextAt());
        };
    }

    /** The label of a time range code. */
    public String range(String code) {
        return label("range", code);
    }

    /** How long ago or ahead. */
    public String ago(Instant at) {
        Duration gone = Duration.between(at, now);
        return gone.isNegative()
                ? text("format.time-ahead", span(gone.negated()))
                : text("format.time-ago", span(gone));
    }

    /** A duration in its two largest units. */
    public String span(Duration time) {
        long seconds = time.toSeconds();
        if (seconds < 60) {
            return text("duration.seconds", seconds);
        }
        if (seconds < 3_600) {
            return seconds < 600
                    ? text("duration.minutes-seconds", seconds / 60, seconds % 60)
                    : text("duration.minutes", seconds / 60);
        }
        if (seconds < 172_800) {
            return text("duration.hours-minutes", seconds / 3_600, seconds / 60 % 60);
        }
        return text("duration.days", seconds / 86_400);
    }

    public String minute(Instant at) {
        return MINUTES.format(at.atZone(zone()));
    }

    /** A number with its sign. */
    public String signed(long number) {
        return (number < 0 ? "\u2212" : "+") + number(Math.abs(number));
    }

    public String number(long number) {
        return new DecimalFormat("#,##0", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(number);
    }

    /** The code, then the amount with that currency's digits; unknown currencies stay in minor units and say so. */
    public String money(OptionalLong minor, String currency) {
        return minor.isEmpty() ? "–" : money(minor.getAsLong(), currency);
    }

    public String money(long minor, String currency) {
        return Amounts.isoDecimals(currency).isEmpty()
                ? text("format.minor-units", currency, number(minor))
                : new Money(minor, currency).text().replace('-', '\u2212');
    }

    /** For the axis of a chart, such as 1.5K. */
    public String compact(double number) {
        NumberFormat format = NumberFormat.getCompactNumberInstance(
                isChinese ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH, NumberFormat.Style.SHORT);
        format.setMaximumFractionDigits(3);
        return format.format(number).replace('-', '\u2212');
    }

    /** An amount for the axis of a chart, without its currency. */
    public String compact(long minor, String currency) {
        return compact(minor / Math.pow(10, Amounts.isoDecimals(currency).orElse(0)));
    }

    /** Abbreviates a long untrusted id in the middle. */
    public String shortened(String id) {
        int length = id.codePointCount(0, id.length());
        return length <= 28
                ? DisplayText.text(id)
                : DisplayText.text(id.substring(0, id.offsetByCodePoints(0, 16))) + "…"
                        + DisplayText.text(id.substring(id.offsetByCodePoints(0, length - 8)));
    }

    /** Truncates untrusted text and escapes invisible characters. */
    public String truncate(String text, int max) {
        return text.length() <= max || text.codePointCount(0, text.length()) <= max
                ? DisplayText.text(text)
                : DisplayText.text(text.substring(0, text.offsetByCodePoints(0, max))) + "…";
    }

    public String status(String word) {
        return label("status", word);
    }

    public String waits(String word) {
        return label("wait-reason", word);
    }

    public String roleName(String word) {
        return label("role", word);
    }

    /** For the menu: this page or one below it. */
    public boolean isAt(String place) {
        return place.equals("/") ? path.equals("/") : path.equals(place) || path.startsWith(place + "/");
    }
}
