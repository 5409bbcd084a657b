package tallygate.gateway.database;

import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** Runs the contract on the embedded server. */
@Tag("mysql")
class EmbeddedStoreTest extends RealStore {
    EmbeddedStoreTest() {
        super(() -> Optional.of(TestDatabases.embedded()), "it always is");
    }
}
