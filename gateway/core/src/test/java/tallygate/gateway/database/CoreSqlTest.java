package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.gateway.jdbc.Codes;
import tallygate.gateway.schema.OwnTables;
import tallygate.project.Repository;

/** The SQL of the platform and the core names no table and no code of a later module. Migrations are one sequence, and are not checked. */
class CoreSqlTest {
    /** Every other table belongs to a later module. */
    private static final Set<String> CORE_TABLES = Set.of("""
        alert_open alert_teller async_task async_task_view audit_head audit_log balance_probe batch_request
        callback_conflict callback_copy duty endpoint_hour handler_pause history_writer incident lane live_account
        missed_webhook node node_run payload_key public_url
        rejected_callback rejected_tally result_key route_hour shop_reason tallygate_migration tallygate_schema task_attempt task_probe
        """.split("\\s+"));

    private static final Set<String> CORE_CODES =
            Set.of("answer", "cause", "end", "flag", "outcome", "suspicion", "task", "wait");

    /** The core's own data in a later module's table. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "MySqlOpenings.java names event_gap_mark",
            "intake needs an account's opening, which shares a row with the position of reconciliation's gap check",
            "MySqlPayloadVault.java names retention_mark",
            "the rows 'encrypt-TABLE' and 'reencrypt' are the positions of the core's encryption of stored rows");

    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(/\\*\\*|\\*|//).*");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
    /** A plain word such as "payment" counts only after a keyword. */
    private static final Pattern TABLE =
            Pattern.compile("(?:(?:FROM|JOIN|INTO|UPDATE|TABLE)\\s+`?|\\b(?=[a-z]+_))([a-z_]+)");

    private static final Pattern CODE = Pattern.compile("\\{([a-z]+)\\.[a-z_]+}");

    @Test
    void namesNoTableOfALaterModule() {
        Set<String> tables = OwnTables.names();
        Set<String> uses = new TreeSet<>();
        for (Path source : stores("gateway/(platform|core)")) {
            find(TABLE, source)
                    .map(name -> name.group(1))
                    .filter(name -> tables.contains(name) && !CORE_TABLES.contains(name))
                    .forEach(table -> uses.add(source.getFileName() + " names " + table));
        }
        assertThat(uses).hasSameElementsAs(EXCEPTIONS.keySet());
    }

    @Test
    void namesOnlyItsOwnCodes() {
        assertThat(codes("gateway/(platform|core)").map(code -> code.group(1)).distinct())
                .hasSameElementsAs(CORE_CODES);
    }

    /** The later modules are not on this test's class path, so the core could know their codes only from a copy. */
    @Test
    void knowsOnlyItsOwnCodes() {
        assertThat(codes("gateway")
                        .filter(code -> catchThrowable(() -> Codes.expand(code.group())) == null)
                        .map(code -> code.group(1))
                        .distinct())
                .hasSameElementsAs(CORE_CODES);
    }

    private static Stream<MatchResult> codes(String folder) {
        return stores(folder).stream().flatMap(source -> find(CODE, source));
    }

    private static Stream<MatchResult> find(Pattern pattern, Path source) {
        String code = COMMENT.matcher(Repository.text(source)).replaceAll("");
        return pattern.matcher(CONCATENATION.matcher(code).replaceAll("")).results();
    }

    private static List<Path> stores(String folder) {
        return Repository.applicationSources().stream()
                .filter(file -> file.toString().matches(folder + "/.*")
                        && Repository.text(file).contains("tallygate.gateway.jdbc"))
                .toList();
    }
}
