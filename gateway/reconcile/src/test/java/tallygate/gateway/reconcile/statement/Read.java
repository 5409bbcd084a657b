package tallygate.gateway.reconcile.statement;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.AbstractThrowableAssert;
import tallygate.gateway.reconcile.SampleAccounts;

/** Reads whole files in tests. */
public final class Read {
    private Read() {}

    public static ExpectedStatement expected(String day, String... merchants) {
        return new ExpectedStatement(LocalDate.parse(day), Set.of(merchants), "");
    }

    public static List<StatementRow> rows(StatementFormat format, byte[] file, ExpectedStatement expected) {
        List<StatementRow> rows = new ArrayList<>();
        try {
            SampleAccounts.statementReader().read(format, new ByteArrayInputStream(file), expected, rows::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }

    public static List<StatementRow> rows(StatementFormat format, String file, ExpectedStatement expected) {
        return rows(format, file.getBytes(StandardCharsets.UTF_8), expected);
    }

    public static AbstractThrowableAssert<?, ? extends Throwable> refusal(
            StatementFormat format, byte[] file, ExpectedStatement expected) {
        return assertThatThrownBy(() -> SampleAccounts.statementReader()
                        .read(format, new ByteArrayInputStream(file), expected, _ -> {}))
                .isInstanceOf(BadStatementException.class);
    }

    public static AbstractThrowableAssert<?, ? extends Throwable> refusal(
            StatementFormat format, String file, ExpectedStatement expected) {
        return refusal(format, file.getBytes(StandardCharsets.UTF_8), expected);
    }
}
