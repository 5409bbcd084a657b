package tallygate.gateway.reconcile.statement;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.reconcile.SampleAccounts;

/** Readers stream: they never consume much more input than they have emitted. */
@Tag("slow")
class LargeBillTest {
    private static final int ROWS = 20_000;
    /** Allowance for buffers. */
    private static final long AHEAD_MAX = 512 << 10;

    /** Generates lines on demand and counts the bytes consumed. */
    private static final class Written extends InputStream {
        private final String first;
        private final String row;
        private final String last;
        private final Charset charset;
        private byte[] line = new byte[0];
        private int at;
        private int lines;
        private long bytes;

        Written(Format of) {
            this.first = of.first();
            this.row = of.row();
            this.last = of.last();
            this.charset = of.charset();
        }

        private boolean isOver() {
            if (at < line.length) {
                return false;
            }
            if (lines > ROWS + 1) {
                return true;
            }
            String text = lines == 0 ? first : lines <= ROWS ? row.replace("#", Integer.toString(lines)) : last;
            line = text.getBytes(charset);
            at = 0;
            lines++;
            return line.length == 0;
        }

        @Override
        public int read() {
            if (isOver()) {
                return -1;
            }
            bytes++;
            return line[at++] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length > 0 && isOver()) {
                return -1;
            }
            int leased = Math.min(length, line.length - at);
            System.arraycopy(line, at, into, offset, leased);
            at += leased;
            bytes += leased;
            return leased;
        }
    }

    record Format(StatementFormat format, String first, String row, String last) {
        /** Fixed-width records use one character per byte. */
        Charset charset() {
            return format == ProviderFormat.UNIONPAY ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;
        }

        @Override
        public String toString() {
            return format.code();
        }
    }

    static Stream<Format> formats() {
        String paid = StatementFixtures.wechatPaid("2026-05-02 09:12:44", "4200#", "PG-#", "1.00", "1.00");
        String moved = StatementFixtures.wechatMoved("2026-05-02 09:12:45", "4200#", "F#", "交易", "收入", "1.00 1.00");
        return Stream.of(
                new Format(
                        ProviderFormat.WECHAT,
                        StatementFixtures.WECHAT_HEADER + "\n",
                        paid + "\n",
                        StatementFixtures.WECHAT_SUMMARY
                                + "\n`20000,`20000.00,`0.00,`0.00,`1200.00000,`20000.00,`0.00\n"),
                new Format(
                        ProviderFormat.WECHAT_FUND,
                        "记账时间,微信支付业务单号,资金流水单号,业务名称,业务类型,收支类型,收支金额(元),账户结余(元),资金变更提交申请人,备注,业务凭证号\n",
                        moved + "\n",
                        "资金流水总笔数,收入笔数,收入金额,支出笔数,支出金额\n`20000,`20000,`20000.00,`0,`0.00\n"),
                new Format(
                        ProviderFormat.STRIPE,
                        "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n",
                        "txn_#,2026-05-02 09:00:12,eur,20.00,0.85,19.15,charge,ch_#\n",
                        ""),
                new Format(
                        ProviderFormat.UNIONPAY,
                        StatementFixtures.unionPay("01", "0502101530", "000000012345", "q0", "PG-0", "") + "\n",
                        StatementFixtures.unionPay("01", "0502101530", "000000012345", "q0000000", "PG-1", "") + "\n",
                        ""));
    }

    @ParameterizedTest
    @MethodSource("formats")
    void emitsRowsWhileReading(Format of) throws Exception {
        Written bill = new Written(of);
        long lineBytes = of.row().getBytes(of.charset()).length;
        long[] max = new long[2];
        // An upload goes through a file on disk first, for the charset's detector.
        var day = LocalDate.of(2026, 5, 2);
        var fetched = new ExpectedStatement(Optional.of(Period.of(day)), Set.of(), "", ReadOptions.DEFAULT, day, true);
        long rows = SampleAccounts.statementReader().read(of.format(), bill, fetched, _ -> {
            max[0] = Math.max(max[0], bill.bytes - max[1] * lineBytes);
            max[1]++;
        });
        assertThat(rows).isGreaterThanOrEqualTo(ROWS);
        assertThat(bill.bytes)
                .as("the bill is much longer than what may be ahead")
                .isGreaterThan(2 * AHEAD_MAX);
        assertThat(max[0]).as("bytes ahead of the rows").isLessThan(AHEAD_MAX);
    }
}
