package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.callback.provider.Finding;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.text.SentenceJson;
import tallygate.project.Repository;
import tallygate.signature.Reason;

/** Every key that the console uses is in its bundle, and the reverse. */
class ConsoleMessagesTest {
    /** A call whose leading arguments, after a field name, are keys of the console bundle. */
    private static final Pattern LOOKUP = Pattern.compile(
            "(?:\\b(?:text|columns|whenEmpty|notFound|conflict|forbidden)\\(|Sentence\\.of\\(|badRequest\\([^,]+,)"
                    + "((?:\\s*\"[a-z-]+\\.[\\w-]+\",?)+)");

    private static final Pattern KEY = Pattern.compile("[a-z-]+\\.[\\w-]+");

    /** Groups whose keys are built from a code at run time. */
    private static final String CODED =
            "(action|answer|alert-kind|severity|discrepancy-kind|event|field|filter|finding|ledger-delivery|ledger-kind|object|payment-state|route-delivery|permission|problem|range|rejection|role|saga-outcome|saga-state|status|wait-reason)\\..*";

    private final Set<String> keys = ResourceBundle.getBundle("tallygate.messages.console", Language.ENGLISH.locale())
            .keySet();

    private static String sources() {
        return Stream.concat(
                        Repository.applicationSources().stream()
                                .filter(file -> file.toString()
                                        .matches(".*/src/main/(.*/)?(jte|admin|operations|approval)/.*")),
                        Repository.files("/Sentence.java").stream())
                .map(Repository::text)
                .collect(Collectors.joining());
    }

    @Test
    void everyProblemCodeHasATitle() {
        Pattern thrown = Pattern.compile("new ProblemException\\(\\s*\\d{3},\\s*\"([a-z-]+)\"");

        assertThat(Repository.files(".java").stream()
                        .filter(file -> file.toString().contains("/src/main/"))
                        .flatMap(file -> thrown.matcher(Repository.text(file)).results())
                        .map(code -> "problem." + code.group(1)))
                .hasSizeGreaterThan(10)
                .allMatch(Messages.of("console", Language.ENGLISH)::has);
    }

    @Test
    void everyKeyUsedExists() {
        assertThat(LOOKUP.matcher(sources())
                        .results()
                        .flatMap(call -> KEY.matcher(call.group(1)).results())
                        .map(MatchResult::group))
                .hasSizeGreaterThan(500)
                .filteredOn(key -> !keys.contains(key)
                        && !Sentence.isKnown(key)
                        && !Messages.of("outcomes", Language.ENGLISH).has(key))
                .isEmpty();
    }

    @Test
    void everyKeyIsUsed() {
        String sources = sources();
        assertThat(keys)
                .filteredOn(key ->
                        !key.matches(CODED) && !key.matches("todo\\..*-hint") && !sources.contains('"' + key + '"'))
                .isEmpty();
    }

    @Test
    void everyFieldThatCanBeRefusedHasALabel() {
        Set<String> ofApiOnly = Set.of("amountMinor", "bizId", "heads", "occurredAt", "outcome", "payload", "saga");

        assertThat(Pattern.compile("(?:badRequest|requiredField|InvalidArgumentException)\\(\\s*\"(\\w+)\"")
                        .matcher(sources())
                        .results()
                        .map(call -> call.group(1)))
                .hasSizeGreaterThan(80)
                .filteredOn(field -> !ofApiOnly.contains(field) && !keys.contains("field." + field))
                .isEmpty();
    }

    @Test
    void everyCodeHasALabel() {
        assertThat(Reason.values()).allMatch(reason -> keys.contains("rejection." + reason.code()));
        assertThat(Finding.Cause.values()).allMatch(cause -> keys.contains("finding." + cause.code()));
        assertThat(Permission.values()).allMatch(permission -> keys.contains("permission." + permission.word()));
        assertThat(Role.values()).allMatch(role -> keys.contains("role." + role.word()));
    }

    @Test
    void bothStoredFormsAreThoseOfEarlierVersions() {
        assertThat(Sentence.verbatim("a b")
                        .append(Sentence.of("filter.route", "shop"))
                        .encode())
                .isEqualTo("common.verbatim a+b\nfilter.route shop");
        assertThat(SentenceJson.write(Sentence.of("text.line", 7)))
                .hasToString("{\"key\":\"text.line\",\"arguments\":[{\"text\":\"7\"}]}");
    }

    @Test
    void storedTextIsTranslatedOnlyIfItMatchesTheAuditedEnglish() {
        var text = Sentence.of("selection.failed").append(Sentence.of("filter.error", "a b\n{0}%"));
        assertThat(Sentence.decode(text.encode(), text.english())).isEqualTo(text);
        for (String stored : new String[] {null, "no.such-key", "filter.error", "%", text.encode()}) {
            assertThat(Sentence.decode(stored, "audited")).isEqualTo(Sentence.verbatim("audited"));
        }
    }
}
