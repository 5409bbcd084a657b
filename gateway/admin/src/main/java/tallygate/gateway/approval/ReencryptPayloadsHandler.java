package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.MySqlPayloadVault;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.OperatorAction.ReencryptPayloads;

/** Starts a re-encryption, which a background job carries out. */
final class ReencryptPayloadsHandler extends ActionHandler<ReencryptPayloads> {
    private static final String NAME = "payload-reencrypt";

    private final PayloadCipher cipher;

    ReencryptPayloadsHandler(PayloadCipher cipher) {
        super(ReencryptPayloads.class, List.of(NAME), Permission.CONFIGURE);
        this.cipher = cipher;
    }

    @Override
    public Proposal propose(JdbcSession session, ReencryptPayloads action) {
        return NewestKey.propose(cipher, NAME, key -> Sentence.of("effect.reencrypt", key));
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        if (!NewestKey.isUnchanged(cipher, approved)) {
            return Optional.empty();
        }
        MySqlPayloadVault.beginReencryption(session);
        return Optional.of(new Change("", "begun"));
    }
}
