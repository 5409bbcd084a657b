package tallygate.gateway.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MultiRowSqlTest {
    private final MultiRowSql fine = MultiRowSql.fineGrained("VALUES (…)", "?");

    @Test
    void leavesAtMostANinthOfRowsForNextStatement() {
        for (int rows = 1; rows <= MultiRowSql.MAX; rows++) {
            int size = fine.fit(rows);
            assertThat(size).as("of %d rows", rows).isBetween(rows - rows / 9, rows);
            assertThat(fine.exactly(size).chars().filter(c -> c == '?').count()).isEqualTo(size);
        }
    }

    @Test
    void boundsPreparedStatementsPerWriter() {
        int[] sizes = IntStream.rangeClosed(1, MultiRowSql.MAX)
                .filter(rows -> fine.fit(rows) == rows)
                .toArray();
        assertThat(sizes).hasSize(48).startsWith(1, 2, 3).contains(16, 18, 32, 36, 256);
        assertThat(IntStream.of(sizes).sum()).isLessThan(3_500);
    }

    @Test
    void capsSizeAndRejectsUnsupportedSizes() {
        assertThat(fine.fit(1_000)).isEqualTo(MultiRowSql.MAX);
        assertThatIllegalArgumentException().isThrownBy(() -> fine.exactly(17)).withMessageContaining("17 rows");
        assertThatIllegalArgumentException().isThrownBy(() -> fine.exactly(257));
    }
}
