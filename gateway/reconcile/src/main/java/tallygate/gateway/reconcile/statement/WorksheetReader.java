package tallygate.gateway.reconcile.statement;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Sheet;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;

/** Streams one sheet of an xlsx workbook. Dates come out as serial numbers, which {@link TimeParser} reads. */
public final class WorksheetReader implements TableReader {
    /** Spreadsheets keep 15 significant digits. Anything beyond is binary noise, or the lost end of an id. */
    private static final MathContext PRECISION = new MathContext(15);

    private final Iterator<org.dhatim.fastexcel.reader.Row> rows;
    private final boolean date1904;
    private boolean headerFound;
    private int width;

    private WorksheetReader(Iterator<org.dhatim.fastexcel.reader.Row> rows, boolean date1904) {
        this.date1904 = date1904;
        this.rows = rows;
    }

    /** Visits every sheet, hidden ones included. The caller has checked the workbook's size. */
    static void readAll(String name, Path file, Archives.Visitor visitor) throws IOException {
        try (ReadableWorkbook workbook = guarded(() -> new ReadableWorkbook(file.toFile()))) {

            for (Sheet sheet : workbook.getSheets().toList()) {
                try (var rows = guarded(sheet::openStream)) {
                    visitor.sheet(
                            (name + " [" + sheet.getName() + "]").strip(),
                            new WorksheetReader(rows.iterator(), workbook.isDate1904()));
                }
            }
        }
    }

    @Override
    public void markHeader(boolean unquoted) {
        headerFound = true;
    }

    @Override
    public boolean impliesDecimalPoint() {
        return false;
    }

    @Override
    public @Nullable Row next() throws IOException {
        while (guarded(rows::hasNext)) {
            Row row = guarded(this::read);
            if (!row.label().isEmpty()) {
                return row;
            }
        }
        return null;
    }

    @Override
    public boolean uses1904Dates() {
        return date1904;
    }

    private Row read() {
        var row = rows.next();
        List<String> fields = new ArrayList<>();
        row.forEach(cell -> fields.add(text(cell)));
        if (!headerFound) {
            width = fields.size();
        }
        while (fields.size() < width) {
            fields.add("");
        }
        return new Row(row.getRowNum(), fields);
    }

    private static String text(@Nullable Cell cell) {
        if (cell == null) {
            return "";
        }
        if (!(cell.getValue() instanceof BigDecimal value)) {
            return cell.getType() == CellType.ERROR ? "#VALUE!" : cell.getText();
        }
        BigDecimal number = value.round(PRECISION).stripTrailingZeros();
        if (Math.abs(number.precision() - number.scale()) > PRECISION.getPrecision()) {
            return number.toString();
        }
        // A fourth decimal keeps 1.234 from looking like a number with a thousands separator.
        return (number.scale() == 3 ? number.setScale(4) : number).toPlainString();
    }

    private interface LibraryCall<T> {
        T call() throws IOException;
    }

    /** The library reports malformed content with a variety of unchecked exceptions. */
    private static <T> T guarded(LibraryCall<T> call) throws BadStatementException {
        try {
            return call.call();
        } catch (IOException | RuntimeException e) {
            throw new BadStatementException(Sentence.of("file.workbook-damaged"), e);
        }
    }
}
