package tallygate.gateway.cli.support;

import java.time.Clock;
import java.util.List;
import tallygate.config.GatewayConfig;
import tallygate.config.Mode;
import tallygate.config.text.Language;
import tallygate.gateway.database.Database;
import tallygate.gateway.schema.Finding;

/** Runs the database checks and formats their findings. */
public final class DatabaseReport {
    private DatabaseReport() {}

    /** Runs the read-only checks and applies {@code database.accept-findings}. */
    public static List<Finding> check(Database database, GatewayConfig config, Clock clock, Language language) {
        return database.check(clock, language).stream()
                .map(finding -> finding.accepting(config.database().acceptedFindings()))
                .toList();
    }

    /** The findings that prevent a start in this mode. */
    public static List<Finding> blocking(List<Finding> findings, Mode mode) {
        return findings.stream()
                .filter(finding ->
                        finding.isFatal() || (mode == Mode.PRODUCTION && finding.level() == Finding.Level.UNSAFE))
                .toList();
    }

    public static String line(Finding finding) {
        String advice = finding.advice().isEmpty() ? "" : ": " + finding.advice();
        return "database " + finding.what() + " = " + finding.value() + " ("
                + finding.level().name().toLowerCase(java.util.Locale.ROOT) + ")" + advice;
    }
}
