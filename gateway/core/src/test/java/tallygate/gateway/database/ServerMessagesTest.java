package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.runtime.StoreException;

/** Real errors of the server, as the alerts get them. */
@Tag("slow")
@Tag("mysql")
class ServerMessagesTest {
    private final TestDatabases.TestDatabase database = TestDatabases.embedded();

    @BeforeEach
    void createTable() throws SQLException {
        asRoot("CREATE TABLE sample (name VARCHAR(12) PRIMARY KEY, n TINYINT, at DATETIME)");
        asRoot("INSERT INTO sample (name) VALUES ('77001')");
    }

    @AfterEach
    void dropTable() throws SQLException {
        asRoot("DROP TABLE sample");
    }

    private void asRoot(String sql) throws SQLException {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String failure(String preparation, String sql) throws SQLException {
        asRoot(preparation);
        try (var connection = new DedicatedConnection(
                "test",
                new ConnectionFactory(database.settings()),
                database.settings().timeouts().statement(),
                System::nanoTime,
                () -> {})) {
            return catchThrowableOfType(
                            StoreException.class, () -> connection.autocommit("call", session -> session.update(sql)))
                    .getMessage();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ALTER TABLE sample DISCARD TABLESPACE | INSERT INTO sample (name) VALUES ('77002')        | sample
        DO 0                                  | INSERT INTO vanished (name) VALUES ('77002')      | vanished
        DO 0                                  | INSERT INTO sample (dropped) VALUES ('77002')     | dropped
        DO 0                                  | UPDATE sample FORCE INDEX (k_gone) SET n = 77002  | k_gone
        """)
    void namesWhatIsBroken(String preparation, String sql, String name) throws SQLException {
        assertThat(failure(preparation, sql)).contains(name).doesNotContain("7700", "unavailable", "connection");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        DO 0 | INSERT INTO sample (name) VALUES ('77001')
        DO 0 | INSERT INTO sample (name, n) VALUES ('a', '77002x')
        DO 0 | INSERT INTO sample (name, n) VALUES ('a', 'x77002')
        DO 0 | INSERT INTO sample (name, at) VALUES ('a', '77002 x')
        DO 0 | INSERT INTO sample (name) VALUES ('77002 is far too long')
        DO 0 | UPDATE sample SET n = 9223372036854775807 + 77002
        DO 0 | INSERT INTO sample (name) VALUE S ('77002')
        DO 0 | UPDATE sample SET n = EXTRACTVALUE('<a/>', '~77002')
        CREATE TRIGGER t BEFORE INSERT ON sample FOR EACH ROW SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = '77002' | INSERT INTO sample (name) VALUES ('a')
        CREATE TRIGGER t BEFORE INSERT ON sample FOR EACH ROW SIGNAL SQLSTATE 'HY000' SET MESSAGE_TEXT = '77002' | INSERT INTO sample (name) VALUES ('a')
        CREATE TRIGGER t BEFORE INSERT ON sample FOR EACH ROW SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1114, MESSAGE_TEXT = '77002' | INSERT INTO sample (name) VALUES ('a')
        CREATE TRIGGER t BEFORE INSERT ON sample FOR EACH ROW SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = 1146, MESSAGE_TEXT = 'Table 77002' | INSERT INTO sample (name) VALUES ('a')
        """)
    void quotesNothingThatMayHoldAValue(String preparation, String sql) throws SQLException {
        assertThat(failure(preparation, sql)).doesNotContain("7700").matches(".*\\(error \\d+, SQLState \\w+\\)");
    }
}
