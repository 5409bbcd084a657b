package tallygate.gateway.encryption;

import java.security.SecureRandom;
import java.sql.SQLException;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;

/** The cluster-wide key for result tokens and customer digests, created on first use. */
public final class ResultKey {
    private static final int BYTES = 32;
    private static final String READ = "SELECT secret FROM result_key WHERE id = 1";
    private static final String MAKE =
            "INSERT INTO result_key (id, secret) VALUES (1, ?) ON DUPLICATE KEY UPDATE id = id";

    private ResultKey() {}

    public static byte[] of(Transactor transactor) {
        return transactor.transaction("result key", session -> {
            byte[] known = read(session);
            if (known.length > 0) {
                return known;
            }
            byte[] fresh = new byte[BYTES];
            new SecureRandom().nextBytes(fresh);
            session.update(MAKE, fresh);
            return read(session);
        });
    }

    private static byte[] read(JdbcSession session) throws SQLException {
        return session.prepare(READ).first(row -> row.getBytes("secret")).orElse(new byte[0]);
    }
}
