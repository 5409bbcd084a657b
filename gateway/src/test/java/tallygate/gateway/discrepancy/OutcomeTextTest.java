package tallygate.gateway.discrepancy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Outcome;
import tallygate.config.text.Language;
import tallygate.gateway.task.InquiryTasks;
import tallygate.project.Repository;

class OutcomeTextTest {
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");
    private static final Pattern STORED_OUTCOME = Pattern.compile(
            "(?:new (?:Outcome|Reply|Called|TaskTransition)\\.(?!Done)\\w+|ErrorText\\.of(?=\\(\"))\\((?s:.*?);\\n");

    /** Their writers put them together from smaller pieces. Other tests translate what those writers produce. */
    private static final Set<String> ASSEMBLED = Set.of(
            "outcome.empty-response",
            "outcome.response",
            "outcome.long-response",
            "outcome.early",
            "outcome.not-queried",
            "outcome.not-queried-no-money",
            "saga-error.simulated");

    /** The main sources, with adjacent literals joined. */
    private static final List<String> SOURCES = Repository.files(".java").stream()
            .filter(file -> file.toString().matches("(gateway|callback-handlers)/src/main/(?!.*/cli/).*"))
            .map(file -> Repository.text(file).replaceAll("\"\\s+\\+ \"", ""))
            .toList();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        step stock failed: HTTP 409 sold out {0}                                  | 步骤 stock 失败：HTTP 409 sold out {0}
        step stock exhausted its retries (4): no complete answer within PT1M30S   | 步骤 stock 的重试已用尽（4 次）：90s 内没有收到完整响应
        step pay failed: USD 0.00 of USD 50.00 was paid within 30m                | 步骤 pay 失败：应付 USD 50.00，30m 内实付 USD 0.00
        PT99999999999999999999H                                                   | PT99999999999999999999H
        PT                                                                        | PT
        retries exhausted (3): HTTP 502 (empty)                                   | 重试已用尽（3 次）：HTTP 502（空响应）
        HTTP 200 (4 bytes text/plain), which does not match success-when          | HTTP 200（4 字节 text/plain），不符合 success-when
        HTTP 500 (more than 8192 bytes text/html)                                 | HTTP 500（超过 8192 字节 text/html）
        the broker did not confirm the message: timed out after 5s                | 消息代理没有确认消息：5s 后超时
        the handler refused: the call was cancelled                               | 处理器拒绝：the call was cancelled
        tries used up (8): Redis did not answer: Read timed out                   | 重试已用尽（8 次）：Redis 没有响应：Read timed out
        out of stock (3 bytes)                                                    | out of stock (3 bytes)
        """)
    void translatesOnlyTheGatewaysOwnWords(String stored, String chinese) {
        assertThat(OutcomeText.read(stored).in(Language.CHINESE)).isEqualTo(chinese);
        assertThat(OutcomeText.read(stored).english()).isEqualTo(stored.replace("PT1M30S", "90s"));
    }

    @Test
    void translatesWhatAnEarlyOutcomeStores() {
        String stored = Outcome.Park.early("HTTP 425 (empty)", Duration.ZERO).reason();

        assertThat(OutcomeText.read(stored).in(Language.CHINESE)).isEqualTo("为时过早：HTTP 425（空响应）");
    }

    @Test
    void translatesWhatARefusedInquiryStores() {
        assertThat(OutcomeText.read(InquiryTasks.refusal("HTTP 403", true)).in(Language.CHINESE))
                .isEqualTo("无法查询渠道：HTTP 403");
        assertThat(OutcomeText.read(InquiryTasks.refusal("HTTP 403", false)).in(Language.CHINESE))
                .isEqualTo("无法向渠道查询一个不涉及资金的事件：HTTP 403");
    }

    @Test
    void noWordingHidesAnother() {
        assertThat(OutcomeText.WORDINGS)
                .allSatisfy(wording -> assertThat(
                                OutcomeText.read(wording.english().replace("{}", "503"))
                                        .key())
                        .isEqualTo(wording.key()));
    }

    @Test
    void everyCurrentWordingIsStillWritten() {
        Set<String> literals =
                SOURCES.stream().flatMap(OutcomeTextTest::literals).collect(Collectors.toSet());

        assertThat(OutcomeText.WORDINGS)
                .filteredOn(
                        wording -> !wording.key().startsWith("outcome.former.") && !ASSEMBLED.contains(wording.key()))
                .filteredOn(wording -> !fixedParts(wording).allMatch(literals::contains))
                .map(OutcomeText.Wording::key)
                .as("reworded: keep the old wording as outcome.former.NAME in the outcomes bundles, and add the"
                        + " new one")
                .isEmpty();
    }

    @Test
    void everySentenceOfAnOutcomeHasAWording() {
        Set<String> known = OutcomeText.WORDINGS.stream()
                .flatMap(OutcomeTextTest::fixedParts)
                .collect(Collectors.toSet());

        assertThat(SOURCES.stream()
                        .flatMap(source -> STORED_OUTCOME.matcher(source).results())
                        .flatMap(statement -> literals(statement.group()))
                        .filter(literal -> literal.matches(".*([a-z] [a-z]|[a-z]: ).*")))
                .hasSizeGreaterThan(50)
                .filteredOn(literal -> !known.contains(literal))
                .as("not translated: add them to the outcomes bundles")
                .isEmpty();
    }

    private static Stream<String> fixedParts(OutcomeText.Wording wording) {
        return Stream.of(wording.english().split("\\{}")).filter(part -> !part.isEmpty());
    }

    private static Stream<String> literals(String source) {
        return LITERAL.matcher(source).results().map(found -> found.group(1));
    }
}
