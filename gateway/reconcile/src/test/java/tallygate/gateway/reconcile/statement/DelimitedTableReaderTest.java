package tallygate.gateway.reconcile.statement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class DelimitedTableReaderTest {
    private static final int MAX_CHARS = 100_000;

    @Test
    void quotedFieldsContinueOnTheNextLines() {
        assertThat(records("\"a\n\"\"b\"\"\nc\",5\" disk,\"d\n\ne\"\nf,g\n"))
                .containsExactly(List.of("a\n\"b\"\nc", "5\" disk", "d\n\ne"), List.of("f", "g"));
    }

    @Test
    void manyQuotedLineBreaksCostLinearMemory() {
        assertLinear(lines ->
                assertThat(records("\"a\nb\",".repeat(lines) + "c").getFirst()).hasSize(lines + 1));
    }

    @Test
    void aDamagedRecordCostsLinearMemory() {
        assertLinear(lines -> assertThatThrownBy(() -> records("a,".repeat(lines) + "\"b\"c\n" + "d\"\n".repeat(lines)))
                .hasCauseInstanceOf(BadStatementException.class));
    }

    private static void assertLinear(IntConsumer read) {
        read.accept(200);
        assertThat(allocated(read, 2_000)).isLessThan(15 * allocated(read, 200));
    }

    private static long allocated(IntConsumer read, int lines) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        read.accept(lines);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private static List<List<String>> records(String text) {
        try (var in = new BufferedInputStream(new ByteArrayInputStream(text.getBytes(UTF_8)))) {
            var reader = new DelimitedTableReader(new TextLines(in, UTF_8, MAX_CHARS), ',', MAX_CHARS);
            reader.markHeader(false);
            List<List<String>> records = new ArrayList<>();
            for (var row = reader.next(); row != null; row = reader.next()) {
                records.add(row.fields());
            }
            return records;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
