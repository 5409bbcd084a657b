package tallygate.gateway.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.BulkJob;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.StepStatus;
import tallygate.project.Repository;

class CodesTest {
    @Test
    void namesBecomeNumbersAndOtherBracesStay() {
        assertThat(Codes.expand("SET payload = '{}' WHERE status = {task.failed} AND wait_reason = {wait.held}"))
                .isEqualTo("SET payload = '{}' WHERE status = 3 AND wait_reason = 5");
    }

    @Test
    void anUnknownNameIsRefused() {
        assertThatThrownBy(() -> Codes.expand("status = {task.faild}")).hasMessage("unknown code {task.faild}");
    }

    @Test
    void theListsAgreeWithTheTypesOfOtherModules() {
        assertCodes("saga", SagaStatus.values(), SagaStatus::code);
        assertCodes("step", StepStatus.values(), StepStatus::code);
        assertCodes("discrepancy", DiscrepancyStatus.values(), DiscrepancyStatus::code);
        assertCodes("delivery", DiscrepancyFinding.Delivery.values(), Enum::ordinal);
        assertCodes("approval", Approval.State.values(), Enum::ordinal);
        assertCodes("job", BulkJob.State.values(), Enum::ordinal);
        assertCodes("row", RowKind.values(), RowKind::code);
    }

    private static <E extends Enum<E>> void assertCodes(String group, E[] values, ToIntFunction<E> code) {
        for (E value : values) {
            String name = "{" + group + "." + value.name().toLowerCase(Locale.ROOT) + "}";
            assertThat(Codes.expand(name)).as(name).isEqualTo(Integer.toString(code.applyAsInt(value)));
        }
    }

    /** Names are replaced when a statement is prepared, so a typo in a rare statement would otherwise go unnoticed. */
    @Test
    void everyNameInTheStoresIsKnown() {
        List<Path> sources = Repository.applicationSources().stream()
                .filter(file -> Repository.text(file).contains("import tallygate.gateway.jdbc."))
                .toList();
        assertThat(sources).isNotEmpty();
        for (Path source : sources) {
            assertThat(Codes.expand(Repository.text(source)))
                    .as(source.toString())
                    .doesNotContain("{task.");
        }
    }
}
