package tallygate.gateway.stepped;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import org.junit.jupiter.api.Tag;
import tallygate.gateway.mysql.TestDatabases;
import tallygate.gateway.mysql.TestDatabases.TestDatabase;

@Tag("mysql")
@Tag("ci")
class HandlerOnMariaDbTest extends HandlerDatabaseContract {
    /** With the default of MariaDB 11.6.2 and later. */
    @Override
    Server server() {
        assumeFalse(Boolean.getBoolean("tallygate.test.on-mysql"));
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
                WHERE db = DATABASE() AND id <> CONNECTION_ID() AND info REGEXP 'busy|applied_effect'
                """,
                "LOCK TABLES %s WRITE");
    }
}
