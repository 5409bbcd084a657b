package tallygate.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import javax.sql.DataSource;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.participant.Guard;
import tallygate.gateway.database.TestDatabases;
import tallygate.project.Repository;

/** Runs the manual's participant without Spring on a real database. */
@Tag("slow")
class GuardExampleTest {
    private static final TestDatabases.TestDatabase DATABASE = TestDatabases.embedded();

    @Test
    void redeemsACouponOnceInAnyOrderOfRequests(@TempDir Path classes) throws Exception {
        try (Connection connection = DATABASE.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS saga_guard, coupon");
            statement.execute(Guard.TABLE);
            statement.execute("CREATE TABLE coupon (code VARCHAR(16) PRIMARY KEY, used BOOLEAN NOT NULL)");
            statement.execute("INSERT INTO coupon VALUES ('NEW', FALSE)");
        }
        try (URLClassLoader loader = compile(classes)) {
            Object step = loader.loadClass("com.example.CouponParticipant")
                    .getConstructor(DataSource.class)
                    .newInstance(source());

            assertThat(call(step, "redeem", "1:s1", "NEW")).isEqualTo(200);
            assertThat(call(step, "redeem", "1:s1", "NEW")).as("a duplicate").isEqualTo(200);
            assertThat(call(step, "redeem", "2:s1", "NEW")).as("another saga").isEqualTo(409);
            assertThat(call(step, "giveBack", "2:c1", "2:s1", "NEW")).isEqualTo(200);
            assertThat(isUsed()).as("after compensating the refused step").isTrue();

            assertThat(call(step, "giveBack", "1:c1", "1:s1", "NEW")).isEqualTo(200);
            assertThat(call(step, "giveBack", "3:c1", "3:s1", "NEW")).isEqualTo(200);
            assertThat(call(step, "redeem", "3:s1", "NEW"))
                    .as("after its compensation")
                    .isEqualTo(409);
            assertThat(isUsed()).isFalse();
        }
    }

    private static URLClassLoader compile(Path classes) throws Exception {
        Path guard = Path.of(
                Guard.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        String source = Repository.path("docs/examples/CouponParticipant.java").toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "--release",
                                "17",
                                "-cp",
                                guard.toString(),
                                "-d",
                                classes.toString(),
                                source))
                .isZero();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, Guard.class.getClassLoader());
    }

    private static DataSource source() {
        return (DataSource) Proxy.newProxyInstance(
                DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class}, (_, _, _) -> DATABASE.connect());
    }

    private static Object call(Object step, String method, String... arguments) throws ReflectiveOperationException {
        Class<?>[] types = Collections.nCopies(arguments.length, String.class).toArray(Class<?>[]::new);
        return step.getClass().getMethod(method, types).invoke(step, (Object[]) arguments);
    }

    private static boolean isUsed() throws SQLException {
        try (Connection connection = DATABASE.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT used FROM coupon")) {
            return rows.next() && rows.getBoolean(1);
        }
    }
}
