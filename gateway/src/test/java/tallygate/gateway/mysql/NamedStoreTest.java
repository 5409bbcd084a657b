package tallygate.gateway.mysql;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The contract on the server of -Dtallygate.test.jdbc-url. */
@EnabledIfSystemProperty(named = "tallygate.test.jdbc-url", matches = ".+")
class NamedStoreTest extends RealStore {
    NamedStoreTest() {
        super(TestDatabases::named, "no server is named by -Dtallygate.test.jdbc-url");
    }
}
