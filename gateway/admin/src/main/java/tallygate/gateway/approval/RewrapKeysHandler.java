package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.OperatorAction.RewrapKeys;

/** Wraps all payload keys with the newest configured key. */
final class RewrapKeysHandler extends ActionHandler<RewrapKeys> {
    private static final String NAME = "payload-key-rewrap";

    private final PayloadCipher cipher;

    RewrapKeysHandler(PayloadCipher cipher) {
        super(RewrapKeys.class, List.of(NAME), Permission.CONFIGURE);
        this.cipher = cipher;
    }

    @Override
    public Proposal propose(JdbcSession session, RewrapKeys action) {
        return NewestKey.propose(cipher, NAME, key -> Sentence.of("effect.rewrap", key));
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        if (!NewestKey.isUnchanged(cipher, approved)) {
            return Optional.empty();
        }
        Map<String, Integer> done = cipher.keys().rewrap(session);
        int all = done.values().stream().mapToInt(Integer::intValue).sum();
        return Optional.of(new Change(
                "wrapped_by=" + String.join(",", done.keySet()), all + " keys wrapped_by=" + approved.detail()));
    }
}
