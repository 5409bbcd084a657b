package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.database.RootSql;

class ImportCommandTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        statements: { shop: { format: %s } }
        """;

    @TempDir
    private Path folder;

    /** Too many rows of one id are found only while they are stored. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"2,0", "1010,65"})
    void aSlowImportShowsProgressAndEndsLikeAQuickOne(int rows, int exit) throws Exception {
        Path file = Files.writeString(
                folder.resolve("report.csv"),
                "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n"
                        + IntStream.rangeClosed(1, rows)
                                .mapToObj("txn_%1$s,2026-05-02 09:00:00,eur,%1$s.00,0,%1$s.00,charge,ch_1\n"::formatted)
                                .collect(Collectors.joining()));
        try (var gateway = new SteppedGateway(folder, CONFIG.formatted("stripe"))) {
            RootSql.execute(
                    gateway.database(),
                    "CREATE TRIGGER slow_import AFTER INSERT ON statement_file FOR EACH ROW DO SLEEP(2)");
            try {
                var result = gateway.command("reconcile", "import", "--account", "shop", file.toString());

                assertThat(result.exit()).as(result.err()).isEqualTo(exit);
                assertThat(result.err()).containsPattern("(?m)^(Waiting for|Validating:|Importing:|等待|正在)");
                assertThat(result.out() + result.err()).contains(exit == 0 ? "2 rows, 2 new" : "ch_1");
            } finally {
                RootSql.execute(gateway.database(), "DROP TRIGGER slow_import");
            }
        }
    }

    @Test
    void previewsRowsWithoutAGrossAmountByTheirNet() throws Exception {
        Path file = Files.writeString(folder.resolve("batch.csv"), """
            Company Account,Merchant Account,Psp Reference,Merchant Reference,Creation Date,TimeZone,Type,Modification Reference,\
            Gross Currency,Gross Debit (GC),Gross Credit (GC),Net Currency,Net Debit (NC),Net Credit (NC),Batch Number
            C,M,,,2026-05-02 09:00:00,UTC,Fee,Fees,EUR,,,GBP,2.10,,7
            C,M,,,2026-05-02 09:00:00,UTC,MerchantPayout,Payout,EUR,0.00,0.00,GBP,31.50,,7
            """);
        try (var gateway = new SteppedGateway(folder, CONFIG.formatted("adyen"))) {
            var result = gateway.command("reconcile", "import", "--account", "shop", "--dry-run", file.toString());

            assertThat(result.out())
                    .as(result.err())
                    .contains("GBP 2.10", "GBP 31.50")
                    .doesNotContain("EUR");
        }
    }
}
