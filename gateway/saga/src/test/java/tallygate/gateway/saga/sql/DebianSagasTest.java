package tallygate.gateway.saga.sql;

import org.junit.jupiter.api.Tag;
import tallygate.gateway.database.TestDatabases;

/** Runs the contract on Debian's unmodified MariaDB. */
@Tag("nightly")
class DebianSagasTest extends RealSagaStore {
    DebianSagasTest() {
        super(TestDatabases::debian, "no MariaDB of Debian (/usr/sbin/mariadbd) is installed");
    }
}
