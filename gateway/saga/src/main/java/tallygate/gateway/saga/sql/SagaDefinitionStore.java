package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.store.DefinitionText;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.signature.HashAlgorithm;

/** Stores definitions by version, so that a saga finishes with the one it started with. */
public final class SagaDefinitionStore {
    private static final String INSERT = """
        INSERT INTO saga_definition (saga_type, version, digest, body)
        VALUES (?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE version = version
        """;

    private static final String BODY = """
        SELECT body
          FROM saga_definition
         WHERE saga_type = ? AND version = ?
        """;

    private static final String REPLACE = """
        UPDATE saga_definition
           SET digest = ?, body = ?
         WHERE saga_type = ? AND version = ?
           AND NOT EXISTS (SELECT 1 FROM saga_instance
                            WHERE saga_instance.saga_type = saga_definition.saga_type
                              AND saga_instance.version = saga_definition.version
                              AND saga_instance.status IN ({saga.created}, {saga.running}, {saga.compensating}, {saga.compensation_failed}))
        """;

    private static final String TABLE_EXISTS = """
        SELECT COUNT(*)
          FROM information_schema.tables
         WHERE table_schema = DATABASE() AND table_name = 'saga_definition'
        """;

    private static final String OPEN = """
        SELECT COUNT(*)
          FROM saga_instance
         WHERE saga_type = ? AND version = ? AND status IN ({saga.created}, {saga.running}, {saga.compensating}, {saga.compensation_failed})
        """;

    private static final String ALL = """
        SELECT saga_type, version, body
          FROM saga_definition
        """;

    private final Transactor transactor;

    public SagaDefinitionStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /**
     * Stores a definition. It replaces a different one of the same version only if no open saga uses that.
     *
     * @return false if open sagas use the stored one, so the change needs a new version
     */
    public boolean save(SagaDefinition definition) {
        String body = DefinitionText.write(definition);
        byte[] digest = HashAlgorithm.SHA256.of(body);
        return transactor.transaction("save saga definition", session -> {
            session.update(INSERT, definition.name(), definition.version(), digest, body);
            return !differs(session, definition)
                    || session.update(REPLACE, digest, body, definition.name(), definition.version()) == 1;
        });
    }

    /** Counts unfinished sagas that started with a different definition of the same version. */
    public long countOpenWithDifferentBody(SagaDefinition definition) {
        return transactor.read(
                "compare saga definition",
                session -> session.prepare(TABLE_EXISTS).number() == 0 || !differs(session, definition)
                        ? 0L
                        : session.prepare(OPEN, definition.name(), definition.version())
                                .number());
    }

    /** Whether another definition is stored under this one's name and version. */
    private static boolean differs(JdbcSession session, SagaDefinition definition) throws SQLException {
        return session.prepare(BODY, definition.name(), definition.version())
                .first(row -> !DefinitionText.matches(row.getString("body"), definition))
                .orElse(false);
    }

    /** The definition that sagas of this kind began with. */
    public static Optional<SagaDefinition> of(JdbcSession session, NewSaga.Kind kind) throws SQLException {
        return session.prepare(BODY, kind.type(), kind.version())
                .first(row -> DefinitionText.read(row.getString("body")));
    }

    /** All stored versions. */
    public Map<NewSaga.Kind, SagaDefinition> all() {
        return transactor.read(
                "read saga definitions",
                session -> session.prepare(ALL).map(SagaRows::kind, row -> DefinitionText.read(row.getString("body"))));
    }
}
