package tallygate.gateway.saga.sql;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import tallygate.gateway.database.TestDatabases;

/** Runs the contract on the embedded server. */
@Tag("mysql")
class EmbeddedSagasTest extends RealSagaStore {
    EmbeddedSagasTest() {
        super(() -> Optional.of(TestDatabases.embedded()), "it always is");
    }
}
