package tallygate.gateway.saga.sql;

import java.util.Map;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.store.NewSaga;

/** Stores definitions by version, so that a saga finishes with the one it started with. */
public interface SagaDefinitionStore {
    /**
     * Stores a definition. It replaces a different one of the same version only if no open saga uses that.
     *
     * @return false if open sagas use the stored one, so the change needs a new version
     */
    boolean save(SagaDefinition definition);

    /** Counts unfinished sagas that started with a different definition of the same version. */
    long countOpenWithDifferentBody(SagaDefinition definition);

    /** All stored versions. */
    Map<NewSaga.Kind, SagaDefinition> all();
}
