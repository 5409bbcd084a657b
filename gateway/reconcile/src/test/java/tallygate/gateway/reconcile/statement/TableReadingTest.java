package tallygate.gateway.reconcile.statement;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.reconcile.SampleAccounts;

/** Re-saved files give the same rows as the original, or a refusal that names the cause. */
class TableReadingTest {
    private static final StatementFormat STRIPE = ProviderFormat.STRIPE;
    private static final ExpectedStatement DAY = Read.expected("2026-05-21");
    private static final String HEADER =
            "created_utc,currency,gross,reporting_category,source_id,payment_metadata[order_id]\n";
    private static final String ROW = "2026-05-21 18:00:00,eur,1234.50,charge,ch_1,Thé-1\n";
    private static final String PARSED = "PAY ch_1 Thé-1 123450 EUR 2026-05-21T18:00:00Z";

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<String> read(StatementFormat format, byte[] file) {
        return Read.rows(format, file, DAY).stream()
                .map(row -> "%s %s %s %d %s %s"
                        .formatted(
                                row.kind(),
                                row.ids().transaction(),
                                row.ids().order(),
                                row.grossMinor(),
                                row.currency(),
                                row.occurredAt()))
                .toList();
    }

    static Stream<byte[]> resavedFiles() {
        String clean = HEADER + ROW;
        return Stream.of(
                utf8("\uFEFF" + clean.replace('\n', '\r')),
                clean.replace(',', '\t').getBytes(StandardCharsets.UTF_16),
                clean.replace(',', ';').replace("1234.50", "1.234,5").getBytes(Charset.forName("windows-1252")),
                (HEADER + ",,,,,\n".repeat(20_000) + ROW).getBytes(Charset.forName("windows-1252")),
                utf8("May report\n\n" + HEADER.toUpperCase(Locale.ROOT).replace('_', ' ') + ROW + "Total,,1234.5,,,\n"),
                StatementFixtures.zip(
                        StatementFixtures.GBK,
                        "may.csv.gz",
                        StatementFixtures.gzip(utf8(clean)),
                        "__MACOSX/._may.csv.gz",
                        utf8("x")),
                workbook(false, HEADER + "46163.75,eur,1234.4999999999998,charge,ch_1,Thé-1"),
                workbook(true, HEADER + "44701.75,eur,1234.5,charge,ch_1,Thé-1"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("resavedFiles")
    void readsResavedFilesLikeTheOriginal(byte[] file) {
        assertThat(read(STRIPE, file)).containsExactly(PARSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "21.05.2026 18:00",
                "21/5/26 18:00",
                "5/21/2026 6:00:00 PM",
                "2026/05/21 20:00:00 CEST",
                "21 May 2026 19:00 BST",
                "2026-05-21T11:00:00.000-0700",
                "2026年5月22日 02:00:00 GMT+8"
            })
    void readsCommonTimeSpellings(String time) {
        assertThat(read(STRIPE, utf8(HEADER + ROW.replace("2026-05-21 18:00:00", time))))
                .containsExactly(PARSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-05-21 | 03/04/2026 | line 2: created_utc is '03/04/2026 18:00:00': ambiguous date; set date-order
        2026-05-21 | 2026-02-30 | not a date
        2026-05-21 | 2026-05-11 | the statement day is 2026-05-21
        18:00:00   | 18:00 IST  | ambiguous time zone; set zone
        1234.50    | "1,234"    | gross is '1,234': ambiguous number; set decimal-separator
        1234.50    | "12,34.5"  | not an amount
        ch_1       | "4,2E+27"  | source_id is '4,2E+27': a spreadsheet
        Thé-1      | 8.8E+15    | a spreadsheet
        """)
    void refusesAmbiguousAndDamagedValues(String value, String replacement, String message) {
        Read.refusal(STRIPE, HEADER + ROW.replace(value, replacement), DAY).hasMessageContaining(message);
    }

    private static ExpectedStatement may(Optional<Charset> charset) {
        var options = new ReadOptions(Optional.empty(), Notation.AUTO, List.of(), "", List.of(), "", charset);
        var month = new Period(DAY.lastDay().withDayOfMonth(1), DAY.lastDay().withDayOfMonth(31));
        return new ExpectedStatement(Optional.of(month), Set.of(), "", options, month.last(), false);
    }

    private static String rowsOn(String... days) {
        return HEADER
                + Stream.of(days)
                        .map(day -> day + ",eur,5,charge,ch_" + day.hashCode() + ",A\n")
                        .collect(Collectors.joining());
    }

    /** The 3rd and the 21st of May, after a spreadsheet that expects the day first. */
    @Test
    void refusesSwappedDaysAndMonths() {
        var anyDays = new ExpectedStatement(Optional.empty(), Set.of(), "", ReadOptions.DEFAULT, DAY.lastDay(), false);
        for (byte[] file : List.of(
                workbook(false, rowsOn("46086", "05/21/2026")),
                utf8(rowsOn("05.03.2026", "05/21/2026")),
                utf8(rowsOn("2026-03-05", "05/21/2026")))) {
            Read.refusal(STRIPE, file, anyDays).hasMessageContaining("day and month swapped");
        }
        assertThat(Read.rows(STRIPE, rowsOn("2026-05-03", "2026-05-20", "05/21/2026"), anyDays))
                .hasSize(3);
    }

    @Test
    void refusesAMonthWhoseFirstDaysAreSpreadOverTheYear() {
        var anyDays = new ExpectedStatement(Optional.empty(), Set.of(), "", ReadOptions.DEFAULT, DAY.lastDay(), false);

        Read.refusal(STRIPE, rowsOn("2026-01-05", "2026-02-05", "2026-05-13", "2026-05-21"), anyDays)
                .hasMessageContaining("day and month swapped");
        assertThat(Read.rows(STRIPE, rowsOn("2026-01-05", "2026-02-07", "2026-05-13", "2026-05-21"), anyDays))
                .hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"windows-1254, Sipariş-1", "windows-1250, Objednávka-č1", "windows-1251, А-1001", "windows-1251, Б-1001"
    })
    void refusesALetterThatDiffersBetweenCodePages(Charset charset, String order) {
        Read.refusal(STRIPE, (HEADER + ROW.replace("Thé-1", order)).getBytes(charset), DAY)
                .hasMessageContaining("set the account's charset");
    }

    @ParameterizedTest
    @CsvSource({"GBK, 订单-1", "windows-1251, Заказ-1"})
    void anAccountsCharsetLeavesUtf8AsItIs(Charset charset, String order) {
        assertThat(Read.rows(STRIPE, HEADER + ROW.replace("Thé-1", order), may(Optional.of(charset))))
                .extracting(row -> row.ids().order())
                .containsExactly(order);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GBK", "UTF-8"})
    void readsAFetchedAlipayBill(Charset charset) {
        var fetched = new ExpectedStatement(DAY.period(), Set.of(), "", ReadOptions.DEFAULT, DAY.lastDay(), true);
        String bill = """
            #支付宝业务明细查询
            #业务明细列表
            支付宝交易号,商户订单号,业务类型,完成时间,订单金额（元）,商家实收（元）,退款批次号/请求号
            T1,订单1,交易,2026-05-21 10:00:00,10.00,10.00,
            #业务明细列表结束
            """;

        assertThat(Read.rows(ProviderFormat.ALIPAY, bill.getBytes(charset), fetched))
                .extracting(row -> row.ids().order())
                .containsExactly("订单1");
    }

    @Test
    void refusesARowFarOutsideTheNamedPeriod() {
        Read.refusal(STRIPE, rowsOn("2026-03-05", "2026-05-05"), may(Optional.empty()))
                .hasMessageContaining("2026-03-05, far outside the named period");
        assertThat(Read.rows(STRIPE, rowsOn("2026-04-29", "2026-05-05"), may(Optional.empty())))
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1251, Анна Попова",
        "GBK, 陆平",
        "GBK, 订",
        "Shift_JIS, 注文",
        "TIS-620, สมชาย",
        "windows-1253, Γιώργος"
    })
    void aCodePageMattersOnlyInAColumnThatIsRead(Charset charset, String text) {
        String header = HEADER.strip() + ",customer_name\n";
        String row = "2026-05-21 18:00:00,eur,5,charge,ch_1,%s,%s\n";
        byte[] inOrder = (header + row.formatted("A-" + text, "Ann")).getBytes(charset);

        assertThat(read(STRIPE, (header + row.formatted("A-1", text)).getBytes(charset)))
                .hasSize(1);
        // These two characters are also valid UTF-8, which nothing can tell.
        if (!text.equals("陆平")) {
            assertThat(Read.rows(STRIPE, inOrder, may(Optional.of(charset)))
                            .getFirst()
                            .ids()
                            .order())
                    .isEqualTo("A-" + text);
            Read.refusal(STRIPE, inOrder, DAY).hasMessageContaining("set the account's charset");
        }
    }

    @ParameterizedTest
    @CsvSource({"GBK, 订单号商品支付会员充值", "Shift_JIS, 注文番号の商品です", "EUC-KR, 주문번호상품회원"})
    void detectsAnEastAsianCharsetFromEnoughText(Charset charset, String order) {
        byte[] file = (HEADER + ROW.replace("Thé-1", order).repeat(4)).getBytes(charset);

        assertThat(Read.rows(STRIPE, file, DAY))
                .extracting(row -> row.ids().order())
                .containsOnly(order);
    }

    @Test
    void refusesRowsAboveTheHeaderAndWrongTotals() {
        Read.refusal(STRIPE, ROW + HEADER, DAY).hasMessageContaining("above the header");
        Read.refusal(STRIPE, HEADER + ROW + "Total,,1300,,,", DAY).hasMessageContaining("the rows sum to 1234.50");
    }

    @Test
    void refusesWorkbooksThatLostDigitsOrExpandTooFar() {
        Read.refusal(STRIPE, workbook(false, HEADER + "46163,eur,1,charge,ch_1,8815632112345670"), DAY)
                .hasMessageContaining("a spreadsheet");
        Read.refusal(STRIPE, workbook(false, "x".repeat(5 << 20)), DAY).hasMessageContaining("unpacks to more than");
        Read.refusal(STRIPE, workbook(false, HEADER + "<"), DAY).hasMessageContaining("workbook is damaged");
    }

    @Test
    void namesAnotherReportOfTheProvider() {
        Read.refusal(ProviderFormat.ADYEN, "Psp Reference,Main Amount,Record Type\n", DAY)
                .hasMessageContainingAll("payment accounting report", "upload Adyen's settlement details report");
    }

    @Test
    void readsTheOrderFromTheEndpointsOrderField() {
        var options = new ReadOptions(
                Optional.empty(), Notation.AUTO, List.of("metadata.cart"), "", List.of(), "", Optional.empty());
        String file = HEADER.strip() + ",payment_metadata[cart]\n" + ROW.strip() + ",C-7";
        assertThat(Read.rows(
                        STRIPE,
                        file,
                        new ExpectedStatement(
                                Optional.of(Period.of(DAY.lastDay())), Set.of(), "", options, DAY.lastDay(), false)))
                .extracting(row -> row.ids().order())
                .containsExactly("C-7");
    }

    @Test
    void countsOnlyCompletedIncomingPayPalActivityAsPayments() {
        assertThat(read(ProviderFormat.PAYPAL, utf8("""
            Date,Time,TimeZone,Type,Status,Currency,Gross,Transaction ID,Invoice Number
            05/21/2026,08:00:00,PDT,Express Checkout Payment,Completed,USD,"1,084.00",4E123456789012345,A
            05/21/2026,08:00:00,PDT,Website Payment,Pending,USD,5.00,T2,B
            05/21/2026,08:00:00,PDT,General Payment,Completed,USD,-5.00,T3,C
            05/21/2026,08:00:00,PDT,Payment Refund,Completed,USD,-4.00,T4,A
            05/21/2026,08:00:00,PDT,Something New,Completed,USD,9.00,T5,D
            """)))
                .containsExactly(
                        "PAY 4E123456789012345 A 108400 USD 2026-05-21T15:00:00Z",
                        "OTHER T2 B 500 USD 2026-05-21T15:00:00Z",
                        "OTHER T3 C 500 USD 2026-05-21T15:00:00Z",
                        "REFUND T4 A 400 USD 2026-05-21T15:00:00Z",
                        "UNKNOWN T5 D 900 USD 2026-05-21T15:00:00Z");
        assertThat(read(ProviderFormat.PAYPAL, utf8("""
            Datum;Uhrzeit;Zeitzone;Typ;Status;Währung;Brutto;Transaktionscode;Rechnungsnummer
            21.05.2026;08:00:00;CEST;Website-Zahlung;Abgeschlossen;EUR;1.084,00;T1;A
            """))).containsExactly("PAY T1 A 108400 EUR 2026-05-21T06:00:00Z");
    }

    @Test
    void refusesRandomDamageWithoutCrashing() throws IOException {
        SplittableRandom random = new SplittableRandom(5);
        int refused = 0;
        for (byte[] original :
                resavedFiles().filter(file -> file.length < 10_000).toList()) {
            for (int i = 0; i < 150; i++) {
                byte[] file = original.clone();
                file[random.nextInt(file.length)] = (byte) random.nextInt();
                try {
                    SampleAccounts.statementReader().read(STRIPE, new ByteArrayInputStream(file), DAY, _ -> {});
                } catch (BadStatementException _) {
                    refused++;
                }
            }
        }
        assertThat(refused).isGreaterThan(500);
    }

    /** A minimal xlsx file in which numbers are numeric cells. */
    private static byte[] workbook(boolean date1904, String csv) {
        StringBuilder sheet = new StringBuilder("<worksheet><sheetData>");
        int number = 0;
        for (String line : csv.lines().toList()) {
            sheet.append("<row r='").append(++number).append("'>");
            char column = 'A';
            for (String cell : line.split(",", -1)) {
                sheet.append((cell.matches("[\\d.]+")
                                ? "<c r='%c%d'><v>%s</v></c>"
                                : "<c r='%c%d' t='inlineStr'><is><t>%s</t></is></c>")
                        .formatted(column++, number, cell));
            }
            sheet.append("</row>");
        }
        return StatementFixtures.zip(
                StandardCharsets.UTF_8,
                "[Content_Types].xml",
                utf8("""
                    <Types><Override PartName='/xl/workbook.xml'
                    ContentType='application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml'/></Types>\
                    """),
                "xl/workbook.xml",
                utf8("""
                    <workbook xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'><workbookPr date1904='%d'/>
                    <sheets><sheet name='May' sheetId='1' r:id='r1'/></sheets></workbook>\
                    """.formatted(date1904 ? 1 : 0)),
                "xl/_rels/workbook.xml.rels",
                utf8("<Relationships><Relationship Id='r1' Target='worksheets/sheet1.xml'/></Relationships>"),
                "xl/worksheets/sheet1.xml",
                utf8(sheet + "</sheetData></worksheet>"));
    }

    @Test
    void storedRowKindsKeepTheirCodes() {
        assertThat(IntStream.rangeClosed(0, 12)
                        .mapToObj(code -> RowKind.of(code).label()))
                .containsExactly(
                        "pay",
                        "refund",
                        "reversed",
                        "chargeback",
                        "chargeback-reversed",
                        "fee",
                        "payout",
                        "other",
                        "not-captured",
                        "test",
                        "refund-reversed",
                        "unknown",
                        "unread-file");
    }
}
