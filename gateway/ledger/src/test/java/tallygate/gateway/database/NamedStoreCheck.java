package tallygate.gateway.database;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The contract on the server of -Dtallygate.test.jdbc-url. */
@EnabledIfSystemProperty(named = "tallygate.test.jdbc-url", matches = ".+")
class NamedStoreCheck extends RealStore {
    NamedStoreCheck() {
        super(TestDatabases::named, "no server is named by -Dtallygate.test.jdbc-url");
    }
}
