package tallygate.gateway.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;

class SubmissionTest {
    /** Rows beyond the events belong to additional routes. A step commits the row with that number, or fails one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # events | rows | steps | answers
        1 | 1 | 0         | ACK [100]
        2 | 2 | 1         | ''
        2 | 2 | 1 0       | ACK [100, 101]
        1 | 2 | 0         | ''
        1 | 2 | 1         | ''
        1 | 2 | 0 1       | ACK [100]
        1 | 2 | 0 fail    | 503
        1 | 2 | fail 0    | 503
        2 | 2 | fail fail | 503
        1 | 1 | 0 fail    | ACK [100]
        """)
    void answersOnceAndAcknowledgesOnlyWhenEveryRowIsCommitted(int events, int rows, String steps, String expected) {
        List<String> answers = new ArrayList<>();
        var submission = new Submission(events) {
            @Override
            protected void stored(List<Receipt> all) {
                answers.add("ACK "
                        + all.stream().map(receipt -> receipt.task().value()).toList());
            }

            @Override
            protected void unavailable(ShedReason why) {
                answers.add("503");
            }
        };
        submission.expectRows(rows);
        for (String step : steps.split(" ")) {
            if (step.equals("fail")) {
                submission.notStored(ShedReason.DEADLINE);
            } else {
                int row = Integer.parseInt(step);
                submission.committed(row, Receipt.of(new Insertion.Fresh(new TaskId(100L + row))));
            }
        }
        assertThat(String.join("; ", answers)).isEqualTo(expected);
    }
}
