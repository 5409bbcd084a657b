package tallygate.gateway.local;

import java.nio.file.Path;
import java.util.Map;
import tallygate.config.source.Origin;
import tallygate.config.source.Problem;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;

/**
 * Two jars hold different versions of the user's code.
 *
 * @param running the jar that comes first on the class path
 * @param entry one of the files that differ
 */
public record JarConflict(Path running, Path ignored, String entry) {
    /** No error, because the gateway must still accept payments. */
    public Problem warning() {
        return new Problem("", new Origin.Default(), text());
    }

    public Alert alert() {
        return new Alert(
                AlertKind.JAR_CONFLICT,
                String.valueOf(ignored.getFileName()),
                Alert.Severity.WARNING,
                text(),
                Map.of("running_jar", running.toString(), "ignored_jar", ignored.toString(), "file", entry));
    }

    private String text() {
        return entry + " differs between two jars: the one in " + running + " runs, and the one in " + ignored
                + " is ignored. Remove the outdated jar, and restart.";
    }
}
