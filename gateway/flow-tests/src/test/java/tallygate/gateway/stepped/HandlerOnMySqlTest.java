package tallygate.gateway.stepped;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import tallygate.gateway.database.TestDatabases;

@Tag("full")
@Tag("mysql")
class HandlerOnMySqlTest extends HandlerDatabaseContract {
    @Override
    Server server() {
        return HandlerOnMariaDbTest.of(
                TestDatabases.mysql().orElseGet(() -> Assumptions.abort(TestDatabases.NO_MYSQL)), "");
    }
}
