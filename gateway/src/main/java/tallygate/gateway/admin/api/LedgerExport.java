package tallygate.gateway.admin.api;

import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.gateway.payment.LedgerRow;
import tallygate.gateway.payment.LedgerStore;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.task.TaskId;

/** Ledger entries as CSV for spreadsheets, a page at a time. */
final class LedgerExport implements Iterator<byte[]> {
    private static final int PAGE_SIZE = 2_000;
    private static final String HEADER =
            "\uFEFFoccurred_at,account,provider,order_id,payment_id,kind,amount,currency,effect_key,delivery,corrects,task_id\r\n";
    private static final ObjectWriter CSV = CsvMapper.builder()
            .enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
            .build()
            .writer(CsvSchema.emptySchema().withLineSeparator("\r\n"));

    /** What a spreadsheet would run as a formula, or change by reading it as a number. */
    private static final Pattern NOT_TEXT =
            Pattern.compile("[=+\\-@\\t\\r].*|0\\d+|\\d{12,}|\\d+[eE][+-]?\\d+", Pattern.DOTALL);

    private final LedgerStore ledger;
    private final LedgerStore.Filter filter;
    private final ZoneId zone;
    private List<LedgerRow> page;
    private String header = HEADER;
    private boolean hasEnded;

    /** Reads the first page at once, so that a failure can still be reported by the status code. */
    LedgerExport(LedgerStore ledger, LedgerStore.Filter filter, ZoneId zone) {
        this.ledger = ledger;
        this.filter = filter;
        this.zone = zone;
        this.page = ledger.page(filter, Optional.empty(), PAGE_SIZE);
    }

    @Override
    public boolean hasNext() {
        return !hasEnded;
    }

    @Override
    public byte[] next() {
        if (hasEnded) {
            throw new NoSuchElementException("the export has ended");
        }
        if (header.isEmpty()) {
            page = ledger.page(filter, Optional.of(LedgerStore.Cursor.after(page.getLast())), PAGE_SIZE);
        }
        var text = new StringWriter().append(header);
        try (SequenceWriter rows = CSV.writeValues(text)) {
            for (LedgerRow entry : page) {
                rows.write(cells(entry));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        header = "";
        hasEnded = page.size() < PAGE_SIZE;
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private String[] cells(LedgerRow entry) {
        String currency = entry.amount().currency();
        return new String[] {
            DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(entry.time().atZone(zone)),
            text(entry.account()),
            entry.provider(),
            text(entry.order()),
            text(entry.paymentId()),
            entry.kind().code(),
            Amounts.major(entry.amount().minor(), currency).toPlainString(),
            text(currency),
            text(entry.effectKey()),
            entry.delivery().code(),
            text(entry.corrects()),
            text(entry.task().map(TaskId::toString).orElse(""))
        };
    }

    private static String text(String value) {
        return NOT_TEXT.matcher(value).matches() ? "'" + value : value;
    }
}
