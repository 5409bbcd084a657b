package tallygate.gateway.saga.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.participant.Guard;
import tallygate.gateway.database.TestDatabases;
import tallygate.project.InstalledPrograms;
import tallygate.project.Repository;

/**
 * Runs the manual's PHP and Node guard samples unchanged. Forward and compensation requests race in both orders on a
 * real database, followed by duplicates.
 */
@Tag("full")
class GuardSamplesTest {
    private static final int STEPS = 400;

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();

    @TempDir
    Path folder;

    private static String sample(String name) throws IOException {
        return Files.readString(Repository.path("docs/examples", name));
    }

    @Test
    @Tag("O-132")
    @Tag("O-133")
    void phpSampleLeavesNoEffectInRaces() throws Exception {
        InstalledPrograms.assumePhpWithMySql();
        Path script = Files.writeString(folder.resolve("race.php"), sample("saga-guard.php") + """

            $db = new PDO(getenv('DB_DSN'), getenv('DB_USER'), getenv('DB_PASSWORD'), [PDO::ATTR_ERRMODE => PDO::ERRMODE_EXCEPTION]);
            [, $prefix, $undo, $from, $to] = $argv;
            $undo = $undo === 'undo';
            $codes = [];
            foreach (range((int) $from, (int) $to) as $i) {
                $work = function () use ($db, $undo, $prefix) {
                    $db->exec('UPDATE stock SET frozen = frozen ' . ($undo ? '- 1' : '+ 1') . ' WHERE id = 1');
                    if ($prefix === 'refused') { throw new StepRefused('sold out'); }
                    return ['frozen' => 1];
                };
                for ($try = 0; $try < 50; $try++) {
                    try { [$code] = guarded($db, "$prefix:s$i", $undo, "$prefix:c:s$i", $work); break; }
                    catch (PDOException $e) { usleep(1000); $code = 503; }
                }
                $codes[$code] = ($codes[$code] ?? 0) + 1;
            }
            echo json_encode($codes);
            """);
        race(
                Map.of(
                        "DB_DSN", "mysql:host=127.0.0.1;port=" + database.port() + ";dbname=" + name(),
                        "DB_USER", database.settings().username(),
                        "DB_PASSWORD", database.settings().password()),
                "php",
                script.toString());
    }

    @Test
    @Tag("O-132")
    @Tag("O-133")
    @Tag("nightly")
    void nodeSampleLeavesNoEffectInRaces() throws Exception {
        assumeTrue(InstalledPrograms.succeeds("node", "--version"), "node is not on this machine");
        Path modules = Path.of("target", "guard-node").toAbsolutePath();
        Files.createDirectories(modules);
        assumeTrue(
                Files.isDirectory(modules.resolve("node_modules/mysql2"))
                        || InstalledPrograms.succeeds(
                                "npm", "install", "--silent", "--prefix", modules.toString(), "mysql2@3"),
                "mysql2 could not be installed");
        Path script = modules.resolve("guard-race-" + database.port() + ".js");
        Files.writeString(script, sample("saga-guard.js") + """

            const db = require('mysql2/promise').createPool({ uri: process.env.DB_URL, connectionLimit: 4 });
            const [, , prefix, way, from, to] = process.argv;
            (async () => {
              const undo = way === 'undo', codes = {}, step = Number(from) <= Number(to) ? 1 : -1;
              for (let i = Number(from); i !== Number(to) + step; i += step) {
                const work = async (c) => {
                  await c.execute('UPDATE stock SET frozen = frozen ' + (undo ? '- 1' : '+ 1') + ' WHERE id = 1');
                  if (prefix === 'refused') throw new StepRefused('sold out');
                  return { frozen: 1 };
                };
                let code = 503;
                for (let n = 0; n < 50 && code === 503; n++) {
                  try { [code] = await guarded(db, `${prefix}:s${i}`, undo, `${prefix}:c:s${i}`, work); } catch (e) { code = 503; }
                }
                codes[code] = (codes[code] ?? 0) + 1;
              }
              console.log(JSON.stringify(codes));
              await db.end();
            })();
            """);
        try {
            race(
                    Map.of(
                            "DB_URL",
                            "mysql://%s:%s@127.0.0.1:%d/%s"
                                    .formatted(
                                            database.settings().username(),
                                            database.settings().password(),
                                            database.port(),
                                            name())),
                    "node",
                    script.toString());
        } finally {
            Files.delete(script);
        }
    }

    /** Both in the same order; then against each other, so that each goes first for half of the steps; then copies of all. */
    private void race(Map<String, String> settings, String... program) throws Exception {
        try (Connection connection = database.connect()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(Guard.TABLE);
                statement.execute("CREATE TABLE stock (id INT PRIMARY KEY, frozen INT NOT NULL)");
                statement.execute("INSERT INTO stock VALUES (1, 0)");
            }
            String last = Integer.toString(STEPS);
            List<Process> same = List.of(
                    run(settings, program, "a", "do", "1", last), run(settings, program, "a", "undo", "1", last));
            same.forEach(GuardSamplesTest::ended);
            Process forward = run(settings, program, "b", "do", "1", last);
            Process backward = run(settings, program, "b", "undo", last, "1");
            String forwards = ended(forward);
            assertThat(ended(backward)).isEqualTo("{\"200\":" + STEPS + "}");
            assertThat(forwards)
                    .as("some forwards came after their compensation")
                    .contains("\"409\":");
            ended(run(settings, program, "a", "undo", "1", last));
            assertThat(ended(run(settings, program, "a", "do", "1", last))).isEqualTo("{\"409\":" + STEPS + "}");
            assertThat(number(connection, "SELECT frozen FROM stock"))
                    .as("left behind")
                    .isZero();
            assertThat(number(connection, "SELECT COUNT(*) FROM saga_guard WHERE status = 2"))
                    .isEqualTo(2 * STEPS);
            assertThat(ended(run(settings, program, "refused", "do", "1", "1"))).isEqualTo("{\"409\":1}");
            assertThat(number(connection, "SELECT status FROM saga_guard WHERE request_id = 'refused:s1'"))
                    .isEqualTo(3);
            String once = ended(run(settings, program, "c", "do", "1", "1"));
            assertThat(ended(run(settings, program, "c", "do", "1", "1")))
                    .isEqualTo(once)
                    .isEqualTo("{\"200\":1}");
            assertThat(number(connection, "SELECT frozen FROM stock"))
                    .as("done once")
                    .isEqualTo(1);
            assertThat(number(connection, "SELECT COUNT(*) FROM saga_guard WHERE response LIKE '%frozen%'"))
                    .isPositive();
        }
    }

    private static long number(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private Process run(Map<String, String> settings, String[] program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(settings);
        return builder.start();
    }

    private static String ended(Process process) {
        try {
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(said).isZero();
            return said;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private String name() {
        return database.settings().url().replaceFirst(".*/", "");
    }
}
