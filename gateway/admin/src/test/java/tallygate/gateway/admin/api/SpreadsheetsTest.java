package tallygate.gateway.admin.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.junit.jupiter.api.Test;
import tallygate.gateway.admin.web.AdminResponse;

class SpreadsheetsTest {
    @Test
    void marksTextThatASpreadsheetWouldInterpretAndKeepsNumbers() {
        List<Object> row = List.of(
                "20261226123456789001",
                "007",
                "4E12",
                "=1+1",
                "-2",
                "a,\"b\"",
                "A-1",
                "",
                new BigDecimal("-2.50"),
                123456789012345L);
        var response = (AdminResponse.Chunked) Spreadsheets.csv("rows", "a,b", Stream.of(row, List.of("x", 1)));
        var text = new ByteArrayOutputStream();
        response.chunks().forEachRemaining(text::writeBytes);

        assertThat(text.toString(StandardCharsets.UTF_8))
                .isEqualTo("\uFEFFa,b\r\n"
                        + "'20261226123456789001,'007,'4E12,'=1+1,'-2,\"a,\"\"b\"\"\",A-1,,-2.50,123456789012345\r\n"
                        + "x,1\r\n");
    }

    @Test
    void everyCellOfAWorkbookHasTheFormatOfItsOwnValue() throws IOException {
        List<Object> values = List.of(new BigDecimal("1.50"), new BigDecimal("7"), LocalDate.of(2026, 3, 1), "text");
        List<String> formats = Arrays.asList("#,##0.00", "#,##0", "yyyy-mm-dd", null);
        List<Integer> kinds =
                IntStream.range(0, 2500).mapToObj(row -> row / 7 % 4).toList();
        var sheet = new Spreadsheets.Sheet(
                "a",
                "A",
                List.of("value"),
                List.of(10),
                () -> kinds.stream().map(kind -> List.of(values.get(kind))).iterator());
        var file = new ByteArrayOutputStream();
        ((AdminResponse.Chunked) Spreadsheets.xlsx("book", List.of(sheet)))
                .chunks()
                .forEachRemaining(file::writeBytes);

        try (var book =
                new ReadableWorkbook(new ByteArrayInputStream(file.toByteArray()), new ReadingOptions(true, false))) {
            assertThat(book.getFirstSheet().read().stream()
                            .skip(1)
                            .map(row -> row.getCell(0).getDataFormatString()))
                    .containsExactlyElementsOf(kinds.stream().map(formats::get).toList());
        }
    }
}
