package tallygate.gateway.cli.restore;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A byte offset in a binary log, written {@code FILE:OFFSET}. */
record LogPosition(String file, long offset) {
    private static final Pattern TEXT = Pattern.compile("(?:.*/)?([^/]+\\.\\d{6,18}):(\\d{1,18})");

    static Optional<LogPosition> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new LogPosition(parts.group(1), Long.parseLong(parts.group(2))))
                : Optional.empty();
    }

    static boolean isLogFile(Path file) {
        return parse(file.getFileName() + ":0").isPresent();
    }

    /** The start of the following file. */
    LogPosition nextFile() {
        int digits = file.lastIndexOf('.') + 1;
        String number = Long.toString(Long.parseLong(file.substring(digits)) + 1);
        return new LogPosition(
                file.substring(0, digits) + "0".repeat(Math.max(0, file.length() - digits - number.length())) + number,
                0);
    }

    /** Whether the other file belongs to the same log and is this one or a later one. */
    boolean isAtOrBefore(String otherFile) {
        int digits = file.lastIndexOf('.') + 1;
        return otherFile.matches(Pattern.quote(file.substring(0, digits)) + "\\d{6,18}")
                && Long.parseLong(otherFile.substring(digits)) >= Long.parseLong(file.substring(digits));
    }

    @Override
    public String toString() {
        return file + ":" + offset;
    }
}
