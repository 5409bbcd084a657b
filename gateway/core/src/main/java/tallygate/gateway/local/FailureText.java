package tallygate.gateway.local;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Cause;
import tallygate.callback.FailedCall;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.value.Secret;
import tallygate.gateway.privacy.Masking;

/**
 * Describes what a local handler threw. An exception's message may quote a payload or a secret. So it appears only in
 * the details, which are encrypted and masked like a receiver's response, and never in the logged summary. The
 * innermost cause comes first, since frameworks wrap it many times.
 */
record FailureText(LocalHandlerConfig config) {
    /** Ends a chain whose getCause makes a new exception each time. */
    private static final int DEPTH_MAX = 10_000;

    private static final int WRAPPERS_SHOWN_MAX = 8;
    private static final int FRAMES_MAX = 5;
    private static final int MESSAGE_CHARS_MAX = 500;
    /** A setting this long is taken for a secret, whatever its name. */
    private static final int SECRET_CHARS_MIN = 12;

    private static final Pattern SECRET_NAME = Pattern.compile("(?i)auth|token|secret|key|passw");
    private static final Pattern BREAKS = Pattern.compile("[\\s\\p{Cc}]+");

    /** The innermost cause's class, the user's line, and the class of what was thrown. */
    String summary(Throwable failure) {
        return headline(failure, _ -> "");
    }

    /** A lost connection or a timeout is an outage. Any other failure is known by its SQLState, or by its innermost class. */
    static Cause cause(Throwable failure) {
        List<Throwable> causes = innermostFirst(failure);
        if (causes.stream().anyMatch(FailureText::isOutage)) {
            return Cause.UNREACHABLE;
        }
        Throwable innermost = causes.getFirst();
        return Cause.other(
                innermost.getClass().getName() + (innermost instanceof SQLException sql ? sql.getSQLState() : ""));
    }

    private static boolean isOutage(Throwable failure) {
        return failure instanceof SQLTimeoutException
                || failure instanceof SQLTransientConnectionException
                || (failure instanceof SQLException sql
                        && String.valueOf(sql.getSQLState()).startsWith("08"));
    }

    /** The summary with its masked messages, on one line. Only for code that has seen no payload, such as open. */
    String summaryWithMessages(Throwable failure) {
        return headline(failure, cause -> {
            String line = BREAKS.matcher(message(cause)).replaceAll(" ").strip();
            return line.isEmpty() ? "" : ": " + line;
        });
    }

    private String headline(Throwable failure, Function<Throwable, String> suffix) {
        List<Throwable> causes = innermostFirst(failure);
        String line = causes.stream()
                .flatMap(cause -> ownFrame(cause).stream())
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
        Throwable innermost = causes.getFirst();
        return innermost.getClass().getName()
                + line
                + suffix.apply(innermost)
                + (causes.size() == 1
                        ? ""
                        : "; wrapped by " + failure.getClass().getName() + suffix.apply(failure));
    }

    /** The message of a refusal or of a failed connection, fit for the log. */
    String reason(Throwable failure) {
        return message(failure).lines().findFirst().orElse("");
    }

    FailedCall details(Throwable failure, Duration took) {
        List<Throwable> causes = innermostFirst(failure);
        var text = new StringBuilder(describe(causes.getFirst()));
        int firstShown = Math.max(1, causes.size() - WRAPPERS_SHOWN_MAX);
        if (firstShown > 1) {
            text.append("\n… ").append(firstShown - 1).append(" more");
        }
        for (Throwable wrapper : causes.subList(firstShown, causes.size())) {
            text.append("\nWrapped by: ")
                    .append(wrapper.getClass().getName())
                    .append(": ")
                    .append(message(wrapper));
            ownFrame(wrapper).ifPresent(frame -> text.append("\n  at ").append(frame));
        }
        int length = Math.min(text.length(), FailedCall.BODY_BYTES_MAX);
        return new FailedCall(
                config.className(), 0, took.toMillis(), text.substring(0, length), length < text.length());
    }

    private String describe(Throwable failure) {
        return failure.getClass().getName() + ": " + message(failure)
                + Stream.concat(
                                Stream.of(failure.getStackTrace()).limit(FRAMES_MAX),
                                new HandlerClass(config.className())
                                        .ownFrames(failure.getStackTrace())
                                        .limit(FRAMES_MAX))
                        .distinct()
                        .filter(frame -> !frame.getClassName().startsWith(FailureText.class.getPackageName()))
                        .map(frame -> "\n  at " + frame)
                        .collect(Collectors.joining());
    }

    private Optional<StackTraceElement> ownFrame(Throwable failure) {
        return new HandlerClass(config.className()).ownFrame(failure.getStackTrace());
    }

    private static List<Throwable> innermostFirst(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable cause = failure;
                cause != null && causes.size() < DEPTH_MAX && seen.add(cause);
                cause = cause.getCause()) {
            causes.add(cause);
        }
        return causes.reversed();
    }

    /** Masked before it is cut, since half a secret or card number would not be recognized. */
    private String message(Throwable failure) {
        String text = Objects.toString(failure.getMessage(), "");
        for (String secret : secrets()) {
            text = text.replace(secret, "•••");
        }
        text = Masking.text(text);
        return text.length() > MESSAGE_CHARS_MAX ? text.substring(0, MESSAGE_CHARS_MAX) + "…" : text;
    }

    private List<String> secrets() {
        Stream<Secret> settings = config.settings().entrySet().stream()
                .filter(setting -> setting.getValue().reveal().length() >= SECRET_CHARS_MIN
                        || SECRET_NAME.matcher(setting.getKey()).find())
                .map(Map.Entry::getValue);
        Stream<Secret> database =
                config.database().stream().flatMap(one -> Stream.concat(one.url().stream(), one.password().stream()));
        // A very short value would match ordinary text.
        return Stream.concat(settings, database)
                .map(Secret::reveal)
                .filter(secret -> secret.length() > 4)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }
}
