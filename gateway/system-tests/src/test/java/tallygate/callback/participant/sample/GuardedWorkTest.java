package tallygate.callback.participant.sample;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tallygate.callback.participant.Guard;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.gateway.database.TestDatabases;

/** A refusal must never replace the record of a step that was done, or its compensation would do nothing. */
class GuardedWorkTest {
    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final Stock stock = new Stock();
    private final GuardedWork work = new GuardedWork(stock, new Guard(), true);
    private Connection connection;
    private JsonValue call;

    @BeforeEach
    void createTheGuardTable() throws Exception {
        call = JsonReader.read("{\"bizId\":\"A\",\"input\":{}}".getBytes(UTF_8));
        connection = connect();
        try (Statement statement = connection.createStatement()) {
            statement.execute(Guard.TABLE);
        }
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void aStepThatWasDoneIsNotDeclinedLater() throws SQLException {
        work.run(connection, "s1", call);

        assertThat(work.decline(connection, "s1", "simulated").status()).isEqualTo(200);
        assertThat(work.decline(connection, "s2", "simulated").status()).isEqualTo(409);
        work.undo(connection, "s1", "c1", call);
        assertThat(stock.reserved).isZero();
    }

    @Test
    void aDuplicateCannotDoAStepThatIsBeingRefused() throws SQLException {
        stock.isSoldOut = true;
        List<String> duplicates = new ArrayList<>();
        var interrupted = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                    Object result = method.invoke(connection, arguments);
                    if (method.getName().equals("rollback")) {
                        stock.isSoldOut = false;
                        duplicates.add(duplicate());
                    }
                    return result;
                });

        assertThat(work.run(interrupted, "s1", call).status()).isEqualTo(409);

        assertThat(duplicates).singleElement().asString().contains("Lock wait timeout");
        assertThat(stock.reserved).isZero();
    }

    private String duplicate() {
        try (Connection other = connect();
                Statement statement = other.createStatement()) {
            statement.execute("SET innodb_lock_wait_timeout = 1");
            return "HTTP " + work.run(other, "s1", call).status();
        } catch (SQLException e) {
            return e.getMessage();
        }
    }

    private Connection connect() throws SQLException {
        Connection opened = database.connect();
        opened.setAutoCommit(false);
        return opened;
    }

    private static final class Stock implements Business {
        boolean isSoldOut;
        int reserved;

        @Override
        public String run(Connection connection, String order, JsonValue input) throws RefusedException {
            if (isSoldOut) {
                throw new RefusedException("sold out");
            }
            reserved++;
            return "{}";
        }

        @Override
        public void undo(Connection connection, String order, JsonValue input) {
            reserved--;
        }

        @Override
        public List<String> tables() {
            return List.of();
        }

        @Override
        public String action() {
            return "/reserve";
        }

        @Override
        public String compensation() {
            return "/release";
        }

        @Override
        public String books(Connection connection) {
            return "{}";
        }
    }
}
