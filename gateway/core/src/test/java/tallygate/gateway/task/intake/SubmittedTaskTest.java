package tallygate.gateway.task.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tallygate.gateway.task.MemoryRig;

class SubmittedTaskTest {
    private final MemoryRig rig = new MemoryRig();
    private final TaskSubmissionService shop =
            new TaskSubmissionService(rig.intake(), rig.ids()::next, () -> Set.of("orders", "mails"));

    @Test
    void reportsAllValidationErrorsAndStoresNothing() {
        var task = new SubmittedTask(
                "shop",
                "ordres",
                "",
                "",
                "x".repeat(33),
                "a\0b",
                OptionalLong.of(100),
                "eur",
                new byte[(1 << 20) + 1],
                Duration.ofDays(91));
        assertThat(shop.submit(task))
                .isInstanceOfSatisfying(
                        TaskSubmissionService.Result.Refused.class,
                        refused -> assertThat(refused.problems())
                                .extracting(SubmittedTask.Problem::toString)
                                .containsExactly(
                                        "eventId is missing",
                                        "bizType has at most 32 characters, had 33",
                                        "bizId contains a NUL or an unpaired surrogate",
                                        "currency must be three capital letters (ISO 4217), was eur",
                                        "payload has at most 1048576 bytes, had 1048577",
                                        "delaySeconds is 0..7776000, was 7862400",
                                        "route is not configured on this node; known: mails, orders"));
        assertThat(rig.rows()).isEmpty();
    }

    @Test
    void anAmountNeedsItsCurrency() {
        var task = new SubmittedTask(
                "shop", "orders", "e", "", "", "", OptionalLong.of(100), "", new byte[0], Duration.ZERO);
        assertThat(task.problems())
                .containsExactly(new SubmittedTask.Problem("currency", "is required with amountMinor"));
    }
}
