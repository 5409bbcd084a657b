package tallygate.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

class QueuedTaskTest {
    /** The rows of {@link QueuedTask#blocks}. Each column of words says how a task differs from a pending payment. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # this task                | the next | blocks | if failures block | may run before
        other-route                | ''       | false  | false             | false
        other-order other-id       | ''       | false  | false             | false
        no-order other-id          | no-order | false  | false             | false
        other-order                | ''       | true   | true              | true
        other-id                   | ''       | true   | true              | true
        PROCESSING later           | ''       | true   | true              | true
        PROCESSING refund retried  | ''       | true   | true              | true
        later                      | ''       | false  | false             | false
        SUCCESS                    | ''       | false  | false             | false
        COMPENSATED                | ''       | false  | false             | false
        FAILED                     | ''       | false  | true              | false
        HELD                       | ''       | false  | false             | true
        ignored                    | ''       | false  | false             | false
        recovered plugin           | ''       | false  | false             | true
        recovered                  | ''       | true   | true              | true
        plugin                     | ''       | true   | true              | true
        refund retried             | ''       | false  | false             | true
        dispute EARLY              | ''       | false  | false             | true
        refund retried             | refund   | true   | true              | true
        refund                     | ''       | true   | true              | true
        retried                    | ''       | true   | true              | true
        ''                         | ''       | true   | true              | true
        """)
    void blocks(String own, String other, boolean blocks, boolean ifFailuresBlock, boolean mayRunBefore) {
        QueuedTask task = task(own.contains("later") ? 3 : 1, own);
        QueuedTask next = task(2, other);

        assertThat(task.blocks(next, false)).isEqualTo(blocks);
        assertThat(task.blocks(next, true)).isEqualTo(ifFailuresBlock);
        assertThat(task.mayRunBefore(next)).isEqualTo(mayRunBefore);
        assertThat(task.blocks(task, true)).isFalse();
    }

    private static QueuedTask task(int place, String description) {
        List<String> words = List.of(description.split(" "));
        return new QueuedTask(
                new Arrival(Instant.ofEpochSecond(place), new TaskId(10 - place)),
                words.contains("other-route") ? "books" : "shop",
                words.contains("no-order") ? "" : words.contains("other-order") ? "B-2" : "A-1",
                List.of(words.contains("other-id") ? "pi_2" : "pi_1"),
                named(words, Stream.of("refund", "dispute"), "payment"),
                "type",
                Optional.empty(),
                PaymentInfo.NONE.withFlags(PaymentFlag.IGNORED.when(words.contains("ignored"))
                        | PaymentFlag.RECONSTRUCTED.when(words.contains("recovered"))
                        | PaymentFlag.ORIGINAL_FORMAT.when(words.contains("plugin"))),
                new QueuedTask.Progress(
                        named(words, Stream.of(TaskStatus.values()), TaskStatus.PENDING),
                        named(words, Stream.of(WaitReason.values()), WaitReason.NONE),
                        0,
                        words.contains("retried") ? 1 : 0,
                        true,
                        false,
                        Duration.ZERO));
    }

    private static <T> T named(List<String> words, Stream<T> values, T otherwise) {
        return values.filter(value -> words.contains(value.toString()))
                .findFirst()
                .orElse(otherwise);
    }
}
