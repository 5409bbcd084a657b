package tallygate.gateway.admin.console.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DayChartTest {
    private static DayChart oneDay(long... values) {
        List<DayChart.Part> parts = LongStream.of(values)
                .mapToObj(value -> new DayChart.Part("", value))
                .toList();
        return new DayChart("", List.of(new DayChart.Column(LocalDate.of(2026, 11, 30), "", parts)), Long::toString);
    }

    @Test
    void stacksPartsOnBothSidesOfARoundAxis() {
        DayChart chart = oneDay(550, -40, -120);
        assertThat(chart.valueTicks())
                .extracting(DayChart.Tick::text)
                .containsExactly("-200", "0", "200", "400", "600");
        assertThat(chart.bars())
                .extracting(DayChart.Bar::y, DayChart.Bar::height)
                .containsExactly(tuple("6.25%", "68.75%"), tuple("75.00%", "5.00%"), tuple("80.00%", "15.00%"));
        assertThat(chart.dayTicks()).containsExactly(new DayChart.Tick("11-30", "50.00%", false));
    }

    @Test
    void anEmptyChartStillHasAnAxis() {
        assertThat(oneDay(0).valueTicks()).extracting(DayChart.Tick::text).containsExactly("0", "1");
        assertThat(oneDay(0).bars()).isEmpty();
    }
}
