package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.StoreRig;
import tallygate.project.Repository;

/** Version 0.4.0 compressed the payloads of a new MariaDB schema. */
class PayloadCompressionTest {
    private static final String AS_IN_0_4_0 =
            "ALTER TABLE async_task MODIFY payload LONGBLOB COMPRESSED NULL DEFAULT ('')"
                    + " COMMENT 'the exact bytes of the body; NULL: emptied by retention'";
    private static final String BODY = "{\"field\": \"买家\"}, ".repeat(30); // too short for the gateway to compress it

    private final GatewayStoreRig rig = new GatewayStoreRig(TestDatabases.embedded());

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void aCompressedSchemaWorksAndTheManualTurnsCompressionOff() throws SQLException {
        List<String> findings = findings();
        try {
            rig.execute(AS_IN_0_4_0);
            assertThat(rig.stores().connections().migrate()).isZero();
            assertThat(findings()).isEqualTo(findings);
            assertThat(compressionsOfInsert("few", 3)).isEqualTo(3);
            assertThat(compressionsOfInsert("many", 32)).isEqualTo(32);

            rig.execute(fromManual("LONGBLOB NULL"));
            assertThat(compressionsOfInsert("off", 3)).isZero();

            assertThat(query("SELECT payload FROM async_task_view")).hasSize(38).containsOnly(BODY);
        } finally {
            rig.execute(AS_IN_0_4_0.replace(" COMPRESSED", ""));
        }
    }

    private List<String> findings() {
        return rig.stores().check(Clock.systemUTC()).stream()
                .filter(finding -> !finding.what().equals("clock"))
                .map(finding -> finding.what() + " " + finding.level())
                .toList();
    }

    private static String fromManual(String type) {
        return Repository.text(Path.of("docs/en/database.md"))
                .lines()
                .filter(line -> line.startsWith("ALTER TABLE") && line.contains(type))
                .findFirst()
                .orElseThrow();
    }

    private long compressionsOfInsert(String prefix, int count) throws SQLException {
        List<NewTask> batch = IntStream.range(100, 100 + count)
                .mapToObj(i -> Samples.due(rig.ids().next(), prefix + i)
                        .withContent(BODY)
                        .task())
                .toList();
        long before = ServerReads.counted(rig.database(), "'COLUMN_COMPRESSIONS'");
        rig.intake().insert(batch, StoreRig.ME, StoreRig.LEASE);
        return ServerReads.counted(rig.database(), "'COLUMN_COMPRESSIONS'") - before;
    }

    private List<String> query(String sql) throws SQLException {
        return RootSql.query(rig.database(), sql);
    }
}
