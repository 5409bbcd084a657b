package tallygate.gateway.rendering;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.discrepancy.DiscrepancyFinding;

/**
 * After a test of {@link KindTable} has passed, checks that the product raised the kinds listed for it, and renders
 * them. Each test answers for its own rows, so it does not matter in which fork or tier it runs.
 */
public final class KindRendering implements BeforeEachCallback, AfterTestExecutionCallback {
    /** Rendering takes about 0.2 s per test, so {@code mvn verify} leaves it to {@code -Pci}. */
    private static final boolean IS_SKIPPED =
            System.getProperty("tallygate.test.tags", "").startsWith("!slow");

    @Override
    public void beforeEach(ExtensionContext test) {
        if (!rowsOf(test).isEmpty()) {
            Raised.start();
        }
    }

    @Override
    public void afterTestExecution(ExtensionContext test) throws Exception {
        List<KindTable.Row> rows = rowsOf(test);
        if (rows.isEmpty()) {
            return;
        }
        Raised.stop();
        if (test.getExecutionException().isPresent()) {
            return;
        }
        try (var reader = new KindReader(TestDatabases.latest())) {
            Raised.findings(DiscrepancyFinding.class).forEach(reader::store);
            for (KindTable.Row row : rows) {
                String claim =
                        "%s that the product raised, as %s says of this test".formatted(row.kind(), KindTable.FILE);
                switch (row.type()) {
                    case ALERT -> {
                        List<Alert> alerts = Raised.alerts().stream()
                                .filter(alert -> alert.kind().equals(row.kind()))
                                .toList();
                        assertThat(alerts).as(claim).isNotEmpty();
                        reader.read(alerts.getLast());
                    }
                    case DISCREPANCY -> {
                        var stored = reader.stored(row.kind());
                        assertThat(stored).as(claim).isNotEmpty();
                        reader.read(stored.getFirst());
                        reader.accept(Raised.findings(DiscrepancyFinding.class).stream()
                                .filter(found -> found.kind().equals(row.kind()))
                                .findFirst()
                                .orElse(stored.getFirst().finding()));
                    }
                }
            }
        }
    }

    private static List<KindTable.Row> rowsOf(ExtensionContext test) {
        return KindTable.ROWS.stream()
                .filter(row -> !IS_SKIPPED && row.names(test.getRequiredTestClass(), test.getRequiredTestMethod()))
                .toList();
    }
}
