package tallygate.gateway.database;

import org.junit.jupiter.api.Tag;

/** Runs the contract on Debian's unmodified MariaDB. */
@Tag("nightly")
class DebianStoreTest extends RealStore {
    DebianStoreTest() {
        super(TestDatabases::debian, "no MariaDB of Debian (/usr/sbin/mariadbd) is installed");
    }
}
