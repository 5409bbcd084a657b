package tallygate.gateway.cli.support;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/** Text for the person at the terminal: messages in their language, and commands they can paste. */
public final class Terminal {
    private static final Pattern SHELL_SAFE = Pattern.compile("[\\w@%+=:,./-]+");

    private Terminal() {}

    public static Language language() {
        return Language.fromEnvironment(System.getenv());
    }

    public static String message(String key, Object... arguments) {
        return Messages.of("cli", language()).get(key, arguments);
    }

    /** The console's Chinese word for a code. English keeps the code, which scripts may look for. */
    public static String label(String group, String code) {
        return language() == Language.CHINESE ? words(group, code) : code;
    }

    /** What the console says for a code, or the code itself if the console has no words for it. */
    public static String words(String group, String code) {
        Messages console = Messages.of("console", language());
        return console.has(group + "." + code) ? console.get(group + "." + code) : code;
    }

    /** A shell command that calls the launcher the way this process was called, so it works from the current folder. */
    public static String command(Object... arguments) {
        return Stream.concat(Stream.of(System.getProperty("tallygate.command", "tallygate")), Stream.of(arguments))
                .map(word -> quote(word.toString()))
                .collect(Collectors.joining(" "));
    }

    public static String quote(String word) {
        return SHELL_SAFE.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Prints an error under the program's name and returns the exit code. */
    public static int fail(PrintWriter err, int exit, @Nullable String message) {
        err.println("tallygate: " + message);
        err.flush();
        return exit;
    }

    /** Reports an input file that is missing or unreadable, and returns the exit code. */
    public static int failToRead(PrintWriter err, IOException cause) {
        return fail(err, Exit.NO_INPUT, FileErrors.cannotRead(cause));
    }
}
