package tallygate.gateway.stepped;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;

@Tag("full")
@Tag("mysql")
@DisabledIfSystemProperty(
        named = "tallygate.test.on-mysql",
        matches = "true",
        disabledReason = "HandlerOnMySqlTest runs the same contract on MySQL")
class HandlerOnMariaDbTest extends HandlerDatabaseContract {
    /** With the default of MariaDB 11.6.2 and later. */
    @Override
    Server server() {
        return of(TestDatabases.embedded(), "&sessionVariables=innodb_snapshot_isolation=ON");
    }

    static Server of(TestDatabase database, String options) {
        var root = database.root();
        return new Server(
                root.url() + (root.url().contains("?") ? "&" : "?") + "user=" + root.username() + "&password="
                        + root.password() + options,
                "VARBINARY(128)",
                """
                SELECT COUNT(*) FROM information_schema.processlist
                WHERE db = DATABASE() AND id <> CONNECTION_ID() AND info REGEXP 'busy|applied_effect|GET_LOCK'
                """,
                "LOCK TABLES %s WRITE");
    }
}
