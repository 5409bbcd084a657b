package tallygate.gateway.saga.sql;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import tallygate.gateway.database.TestDatabases;

/** The saga contract on the server of -Dtallygate.test.jdbc-url. */
@EnabledIfSystemProperty(named = "tallygate.test.jdbc-url", matches = ".+")
class NamedSagasCheck extends RealSagaStore {
    NamedSagasCheck() {
        super(TestDatabases::named, "no server is named by -Dtallygate.test.jdbc-url");
    }
}
