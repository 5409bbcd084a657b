package tallygate.gateway.mysql.ingest;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.task.RejectedRequest;
import tallygate.gateway.task.RejectedStore;
import tallygate.gateway.task.Rejection;
import tallygate.gateway.task.StoreException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Counts all rejected requests and stores them, with a digest, up to a quota. */
public final class MySqlRejectedStore implements RejectedStore {
    private static final Logger log = LoggerFactory.getLogger(MySqlRejectedStore.class);

    private final Transactor transactor;
    private final PayloadCipher cipher;

    public MySqlRejectedStore(Transactor transactor, PayloadCipher cipher) {
        this.cipher = cipher;
        this.transactor = transactor;
    }

    @Override
    public List<StoreResult> record(List<Rejection> batch, Quotas caps) {
        return transactor.run("store rejected", Transactor.Mode.TRANSACTION, session -> {
            List<StoreResult> results = new ArrayList<>(batch.size());
            for (Rejection rejection : batch) {
                results.add(record(session, rejection, caps));
            }
            return results;
        });
    }

    private StoreResult record(JdbcSession session, Rejection rejection, Quotas caps) throws SQLException {
        String address = TextColumns.truncate(rejection.request().remoteAddress(), 64);
        int ofEndpoint = lockStoredCount(session, rejection, RejectedSql.ALL_ADDRESSES);
        int ofSender = lockStoredCount(session, rejection, address);
        boolean isWithinQuota = ofSender < caps.perSender() && ofEndpoint < caps.perEndpoint();
        count(session, rejection, RejectedSql.ALL_ADDRESSES, isWithinQuota);
        count(session, rejection, address, isWithinQuota);
        return isWithinQuota ? new StoreResult.Stored(store(session, rejection, address)) : new StoreResult.Capped();
    }

    private static int lockStoredCount(JdbcSession session, Rejection rejection, String address) throws SQLException {
        tally(session.prepare(RejectedSql.OPEN_TALLY), rejection, address).update();
        try (ResultSet rows =
                tally(session.prepare(RejectedSql.KEPT), rejection, address).query()) {
            rows.next();
            return rows.getInt(1);
        }
    }

    private static void count(JdbcSession session, Rejection rejection, String address, boolean isKept)
            throws SQLException {
        Params params = session.prepare(RejectedSql.COUNT).add(isKept ? 1 : 0).add(isKept ? 0 : 1);
        tally(params, rejection, address).update();
    }

    private static Params tally(Params params, Rejection rejection, String address) throws SQLException {
        return params.add(TextColumns.truncate(rejection.endpoint(), 64))
                .add(rejection.reason().code())
                .addBytes(address);
    }

    private long store(JdbcSession session, Rejection rejection, String address) throws SQLException {
        byte[] whole = RequestBytes.whole(rejection.request());
        byte[] digest = HashAlgorithm.SHA256.of(whole);
        PayloadCipher.Ciphertext request =
                cipher.encrypt(whole, aad(TextColumns.truncate(rejection.endpoint(), 64), digest));
        session.prepare(RejectedSql.KEEP)
                .add(TextColumns.truncate(rejection.endpoint(), 64))
                .add(TextColumns.truncate(rejection.provider(), 64))
                .add(rejection.reason().code())
                .add(TextColumns.truncate(rejection.detail(), 1000))
                .addBytes(address)
                .add(rejection.arrivedAt())
                .add(rejection.arrivedAt().plus(rejection.keepFor()))
                .add(request.bytes())
                .add(digest)
                .add(request.key())
                .update();
        try (ResultSet rows = session.prepare(RejectedSql.LAST_ID).query()) {
            rows.next();
            return rows.getLong(1);
        }
    }

    @Override
    public Optional<RejectedRequest> find(long id) {
        return transactor.run("find rejected", Transactor.Mode.READ, session -> {
            List<RejectedRequest> found = read(session.prepare(RejectedSql.FIND).add(id));
            return found.stream().findFirst();
        });
    }

    @Override
    public List<RejectedRequest> list(String endpoint, long before, int limit) {
        return transactor.run(
                "list rejected",
                Transactor.Mode.READ,
                session -> read(
                        endpoint.isEmpty()
                                ? session.prepare(RejectedSql.LIST).add(before).add(limit)
                                : session.prepare(RejectedSql.LIST_ENDPOINT)
                                        .add(endpoint)
                                        .add(before)
                                        .add(limit)));
    }

    private static byte[] aad(String endpoint, byte[] digest) {
        return PayloadCipher.aad("rejected_callback", endpoint.getBytes(StandardCharsets.UTF_8), digest);
    }

    private List<RejectedRequest> read(Params query) throws SQLException {
        List<RejectedRequest> found = new ArrayList<>();
        try (ResultSet rows = query.query()) {
            while (rows.next()) {
                byte[] digest = rows.getBytes(9);
                byte[] whole = decryptOrEmpty(
                        new PayloadCipher.Ciphertext(rows.getInt(11), rows.getBytes(8)),
                        aad(rows.getString(2), digest));
                RawRequest request = request(whole);
                Instant arrivedAt = Params.instant(rows, 6);
                Rejection rejection = new Rejection(
                        rows.getString(2),
                        rows.getString(3),
                        reason(rows.getString(4)),
                        rows.getString(5),
                        arrivedAt,
                        Duration.between(arrivedAt, Params.instant(rows, 7)),
                        request);
                boolean isIntact = Arrays.equals(digest, HashAlgorithm.SHA256.of(whole));
                found.add(new RejectedRequest(rows.getLong(1), rejection, rows.getString(10), isIntact));
            }
        }
        return found;
    }

    /** Empty if decryption fails, so that the row's metadata and the rest of a list can still be shown. */
    private byte[] decryptOrEmpty(PayloadCipher.Ciphertext sealed, byte[] aad) {
        try {
            return cipher.decryptOrFail(sealed, aad);
        } catch (StoreException e) {
            log.warn("a rejected request cannot be read: {}", e.getMessage());
            return new byte[0];
        }
    }

    /** Returns an empty request for corrupt bytes; the digest check reports the damage. */
    private static RawRequest request(byte[] whole) {
        try {
            return RequestBytes.whole(whole);
        } catch (IllegalArgumentException e) {
            log.warn("a rejected request cannot be read: {}", e.getMessage());
            return new RawRequest("", "", "", "", List.of(), new byte[0], "");
        }
    }

    private static Reason reason(String code) {
        return Arrays.stream(Reason.values())
                .filter(reason -> reason.code().equals(code))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "rejected_callback holds reason " + code + ", which this version does not know"));
    }

    @Override
    public boolean markVerifiedAgain(long id, String result, Actor actor) {
        return transactor.run("mark rejected", Transactor.Mode.TRANSACTION, session -> {
            if (!lockIfExists(session, id)) {
                return false;
            }
            // Two updates within a millisecond may change no row. It exists and is locked, so both are audited.
            session.prepare(RejectedSql.MARK)
                    .add(TextColumns.truncate(result, 255))
                    .add(id)
                    .update();
            AuditSql.write(
                    session,
                    actor,
                    new AuditSql.Entry("rejected-verify", "rejected_callback", Long.toString(id), "", "", result));
            return true;
        });
    }

    private static boolean lockIfExists(JdbcSession session, long id) throws SQLException {
        try (ResultSet row = session.prepare(RejectedSql.LOCK).add(id).query()) {
            return row.next();
        }
    }

    @Override
    public List<Tally> tallies(LocalDate day) {
        return transactor.run("tallies", Transactor.Mode.READ, session -> {
            List<Tally> tallies = new ArrayList<>();
            try (ResultSet rows =
                    session.prepare(RejectedSql.TALLIES).add(day.toString()).query()) {
                while (rows.next()) {
                    tallies.add(new Tally(
                            day,
                            rows.getString(1),
                            new String(rows.getBytes(2), StandardCharsets.UTF_8),
                            reason(rows.getString(3)),
                            rows.getLong(4),
                            rows.getLong(5)));
                }
            }
            return tallies;
        });
    }

    @Override
    public int purge(int limit) {
        return transactor.run("purge rejected", Transactor.Mode.AUTOCOMMIT, session -> {
            session.prepare(RejectedSql.PURGE_TALLIES).add(limit).update();
            return session.prepare(RejectedSql.PURGE).add(limit).update();
        });
    }
}
