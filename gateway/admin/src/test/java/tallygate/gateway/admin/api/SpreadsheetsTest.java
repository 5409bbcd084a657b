package tallygate.gateway.admin.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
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
}
