package tallygate.gateway.task.intake;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.RequestBytes;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Counts all rejected requests and stores them, with a digest, up to a quota. */
public final class MySqlRejectedStore implements RejectedStore {
    private static final Logger log = LoggerFactory.getLogger(MySqlRejectedStore.class);

    /**
     * The quota of an address that has sent valid webhooks, whose rejected ones are probably payments. It has a limit
     * because behind a proxy, forgeries may have that address too.
     */
    private static final int PER_PROVIDER_ADDRESS = 20_000;

    private static final int USUAL_BYTES_MAX = 64 * 1024;

    public static final ContentColumn CONTENT = ContentColumn.of(
            "rejected_callback",
            "request",
            List.of("id"),
            row -> aad(row.getString("endpoint"), row.getBytes("request_digest")));

    private final Transactor transactor;
    private final PayloadCipher cipher;

    public MySqlRejectedStore(Transactor transactor, PayloadCipher cipher) {
        this.cipher = cipher;
        this.transactor = transactor;
    }

    @Override
    public List<StoreResult> record(List<Rejection> batch, Quotas caps) {
        return transactor.transaction("store rejected", session -> {
            List<StoreResult> results = new ArrayList<>(batch.size());
            Map<String, List<String>> providerAddresses = new HashMap<>();
            for (Rejection rejection : batch) {
                results.add(record(session, rejection, caps, providerAddresses));
            }
            return results;
        });
    }

    private StoreResult record(
            JdbcSession session, Rejection rejection, Quotas caps, Map<String, List<String>> providerAddresses)
            throws SQLException {
        String address = TextColumns.truncate(rejection.request().remoteAddress(), 64);
        int ofEndpoint = lockStoredCount(session, rejection, RejectedSql.ALL_ADDRESSES);
        int ofSender = lockStoredCount(session, rejection, address);
        boolean isWithinQuota = ofSender < caps.perSender() && ofEndpoint < caps.perEndpoint();
        if (!isWithinQuota
                && ofSender < PER_PROVIDER_ADDRESS
                && rejection.request().body().length <= USUAL_BYTES_MAX) {
            List<String> known = providerAddresses.get(rejection.endpoint());
            if (known == null) {
                known = session.prepare(RejectedSql.RECENT_SENDERS, IdColumns.column(rejection.endpoint()))
                        .list(row -> row.text("remote_address"));
                providerAddresses.put(rejection.endpoint(), known);
            }
            isWithinQuota = known.contains(address);
        }
        count(session, rejection, RejectedSql.ALL_ADDRESSES, isWithinQuota);
        count(session, rejection, address, isWithinQuota);
        return isWithinQuota ? new StoreResult.Stored(store(session, rejection, address)) : new StoreResult.Capped();
    }

    private static int lockStoredCount(JdbcSession session, Rejection rejection, String address) throws SQLException {
        tally(session.prepare(RejectedSql.OPEN_TALLY), rejection, address).update();
        return (int)
                tally(session.prepare(RejectedSql.KEPT), rejection, address).number();
    }

    private static void count(JdbcSession session, Rejection rejection, String address, boolean isKept)
            throws SQLException {
        tally(session.prepare(RejectedSql.COUNT, isKept, !isKept), rejection, address)
                .update();
    }

    private static Params tally(Params params, Rejection rejection, String address) throws SQLException {
        return params.add(TextColumns.truncate(rejection.endpoint(), 64))
                .add(rejection.reason().code())
                .addBytes(address);
    }

    private long store(JdbcSession session, Rejection rejection, String address) throws SQLException {
        byte[] whole = RequestBytes.whole(rejection.request());
        byte[] digest = HashAlgorithm.SHA256.of(whole);
        String endpoint = TextColumns.truncate(rejection.endpoint(), 64);
        PayloadCipher.Ciphertext request = cipher.encrypt(whole, aad(endpoint, digest));
        session.prepare(RejectedSql.KEEP, endpoint, TextColumns.truncate(rejection.provider(), 64))
                .addAll(rejection.reason().code(), TextColumns.truncate(rejection.detail(), 1000))
                .addBytes(address)
                .addAll(rejection.arrivedAt(), rejection.arrivedAt().plus(rejection.keepFor()))
                .addAll(request.bytes(), digest, request.key())
                .update();
        return session.lastInsertId();
    }

    @Override
    public void addNotKept(String endpoint, Reason reason, long count) {
        transactor.transaction(
                "count rejected",
                session -> session.prepare(
                                RejectedSql.ADD_NOT_KEPT, count, TextColumns.truncate(endpoint, 64), reason.code())
                        .addBytes(RejectedSql.ALL_ADDRESSES)
                        .update());
    }

    @Override
    public long notKept(String endpoint, Optional<Reason> reason) {
        return transactor.read(
                "rejected and not kept",
                session -> session.prepare(
                                RejectedSql.NOT_KEPT,
                                endpoint,
                                reason.map(Reason::code).orElse(""))
                        .number());
    }

    @Override
    public long countUnaccepted(String endpoint, Optional<Reason> reason, long before) {
        return transactor.read(
                "rejected and not accepted",
                session -> session.prepare(
                                RejectedSql.UNACCEPTED,
                                endpoint,
                                before,
                                reason.map(Reason::code).orElse(""))
                        .number());
    }

    @Override
    public Optional<RejectedRequest> find(long id) {
        return transactor.first("find rejected", this::read, RejectedSql.FIND, id);
    }

    @Override
    public List<RejectedRequest> list(String endpoint, long before, int limit) {
        return endpoint.isEmpty()
                ? transactor.list("list rejected", this::read, RejectedSql.LIST, before, limit)
                : transactor.list("list rejected", this::read, RejectedSql.LIST_ENDPOINT, endpoint, before, limit);
    }

    private static byte[] aad(String endpoint, byte[] digest) {
        return PayloadCipher.aad("rejected_callback", endpoint.getBytes(StandardCharsets.UTF_8), digest);
    }

    private RejectedRequest read(Row row) throws SQLException {
        byte[] digest = row.getBytes("request_digest");
        var stored = new PayloadCipher.Ciphertext(row.getInt("payload_key"), row.getBytes("request"));
        byte[] whole = decryptOrEmpty(stored, aad(row.getString("endpoint"), digest));
        Instant arrivedAt = row.instant("arrived_at");
        var rejection = new Rejection(
                row.getString("endpoint"),
                row.getString("provider"),
                reason(row.getString("reason")),
                row.getString("detail"),
                arrivedAt,
                Duration.between(arrivedAt, row.instant("keep_until")),
                request(whole));
        boolean isIntact = Arrays.equals(digest, HashAlgorithm.SHA256.of(whole));
        return new RejectedRequest(row.getLong("id"), rejection, row.getString("result"), isIntact);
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
            return RequestBytes.NO_REQUEST;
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
        return transactor.transaction("mark rejected", session -> {
            if (!session.prepare(RejectedSql.LOCK, id).exists()) {
                return false;
            }
            // Two updates within a millisecond may change no row. It exists and is locked, so both are audited.
            session.update(RejectedSql.MARK, TextColumns.truncate(result, 255), id);
            var entry = new AuditSql.Entry("rejected-verify", "rejected_callback", Long.toString(id), "", "", result);
            AuditSql.write(session, actor, entry);
            return true;
        });
    }

    @Override
    public int purge(int limit) {
        return transactor.autocommit("purge rejected", session -> {
            session.update(RejectedSql.PURGE_TALLIES, limit);
            session.update(MissedWebhookStore.PURGE, limit);
            return session.update(RejectedSql.PURGE, limit);
        });
    }
}
