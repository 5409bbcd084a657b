package tallygate.gateway.ingest;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedSql;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.signature.Reason;

/**
 * Lists the payments and refunds whose webhook was rejected, as under a wrong key, so that an operator sees the money
 * that may be missing. Each stays listed until it is stored in any way, an operator dismisses it, or the request
 * expires.
 *
 * <p>{@link #readNew} parses each rejected request, and writes what it states (its <em>claim</em>) into its row of
 * {@code rejected_callback}. Anyone can send a request that looks like a payment. So a claim is <em>likely</em>, and
 * listed, only if the present keys verify it, it came from the network of the endpoint's valid webhooks, or the
 * endpoint has had none. Any other claim is <em>doubtful</em>, and found only by a search for its order.
 */
public final class RejectedPayments {
    public static final Duration INTERVAL = Duration.ofSeconds(15);

    /**
     * One movement, however often its webhooks were rejected.
     *
     * @param request the newest of them
     * @param deltaMinor signed; empty if the request names no amount
     */
    public record Missing(
            long request, Instant firstAt, String endpoint, String order, OptionalLong deltaMinor, String currency) {}

    private static final int PAGE = 200;
    private static final int LISTED_MAX = 1_000;

    /** The values of {@code rejected_callback.claim}. Ended means stored, dismissed, or without money. */
    private static final int UNREAD = 0;

    private static final int ENDED = 1;
    private static final int DOUBTFUL = 2;
    private static final int LIKELY = 3;

    private static final String IS_STORED = """
        (r.result LIKE 'genuine%'
         OR EXISTS (SELECT 1 FROM async_task t WHERE t.source = r.source AND t.event_id = r.event_id)
         OR EXISTS (SELECT 1 FROM async_task t WHERE t.effect_key = r.effect_key))
        """;

    private static final String ANY_OPEN =
            "SELECT 1 FROM rejected_callback WHERE claim IN (" + UNREAD + ", " + LIKELY + ") LIMIT 1";
    private static final String NEXT =
            "SELECT id FROM rejected_callback WHERE claim = " + UNREAD + " ORDER BY id LIMIT " + PAGE;

    /** Also takes the requests that could not be read, since another key may decrypt them. */
    private static final String READ_AGAIN =
            """
            UPDATE rejected_callback SET claim = %d
             WHERE claim = %d OR claim = %d AND effect_key IS NULL AND reason IN ('%s', '%s')
            """.formatted(UNREAD, DOUBTFUL, ENDED, Reason.DECRYPT_FAILED.code(), Reason.SIGNATURE_MISMATCH.code());

    private static final String STORE_CLAIM = """
        UPDATE rejected_callback SET claim = ?, source = ?, event_id = ?, effect_key = ?, order_id = ?, delta_minor = ?, currency = ?
         WHERE id = ? AND claim = %d
        """.formatted(UNREAD);

    private static final String READ_WITHOUT_ORDER_AGAIN =
            "UPDATE rejected_callback SET claim = " + UNREAD + " WHERE claim = " + LIKELY + " AND order_id = ''";
    private static final String ORDER_OF_PAYMENT = """
        (SELECT id, biz_id FROM async_task FORCE INDEX (k_txn) WHERE provider_txn_id = ? AND source = ? AND biz_id <> '')
        UNION ALL
        (SELECT id, biz_id FROM async_task FORCE INDEX (k_payment) WHERE payment_ref = ? AND source = ? AND biz_id <> '')
        ORDER BY id DESC LIMIT 1
        """;
    private static final String END = "UPDATE rejected_callback SET claim = " + ENDED + " WHERE id = ?";

    /** Likely claims whose money is now stored. They are marked as ended, since the task that shows this expires. */
    private static final String STORED =
            "SELECT id FROM rejected_callback r WHERE claim = " + LIKELY + " AND " + IS_STORED + " LIMIT " + LISTED_MAX;

    private static final String MISSING = """
        SELECT MAX(id) AS id, MIN(arrived_at) AS arrived_at, MAX(endpoint) AS endpoint, MAX(order_id) AS order_id,
               MAX(delta_minor) AS delta_minor, MAX(currency) AS currency
          FROM rejected_callback r
         WHERE %s AND keep_until > UTC_TIMESTAMP(3) AND NOT %s AND NOT %s

         GROUP BY effect_key ORDER BY 1 DESC LIMIT %d
        """;

    private static final String EFFECT = "SELECT effect_key FROM rejected_callback WHERE id = ? AND claim > " + ENDED;
    private static final String DISMISS =
            "UPDATE rejected_callback SET claim = " + ENDED + " WHERE claim > " + ENDED + " AND effect_key = ?";
    private static final String DISMISS_ALL =
            "UPDATE rejected_callback SET claim = " + ENDED + " WHERE claim = " + LIKELY + " AND id <= ?";

    private final Transactor database;
    private final RejectedStore requests;
    private final String allMissing;
    private final String missingOfOrder;

    /** @param isInShop the ledger's SQL condition that an operator has booked the money of row {@code r} by hand */
    public RejectedPayments(Transactor database, RejectedStore requests, String isInShop) {
        this.allMissing = MISSING.formatted("claim = " + LIKELY, IS_STORED, isInShop, LISTED_MAX);
        this.missingOfOrder = MISSING.formatted(
                "order_id = ? AND claim IN (" + DOUBTFUL + ", " + LIKELY + ")", IS_STORED, isInShop, 10);
        this.database = database;
        this.requests = requests;
    }

    /** Newest first, and at most 1,000. */
    public List<Missing> missing() {
        return database.list("list rejected payments", RejectedPayments::missing, allMissing);
    }

    /** The missing movements of one order, including doubtful ones, which are probably forged. */
    public List<Missing> missingOf(String order) {
        return order.isEmpty()
                ? List.of()
                : database.list("find rejected payments", RejectedPayments::missing, missingOfOrder, (Object)
                        IdColumns.column(order));
    }

    private static Missing missing(Row row) throws SQLException {
        return new Missing(
                row.getLong("id"),
                row.instant("arrived_at"),
                row.getString("endpoint"),
                row.text("order_id"),
                row.optionalLong("delta_minor"),
                row.getString("currency"));
    }

    /**
     * Takes a request's movement off the list, or with {@code andOlder} all up to that request. The requests stay.
     *
     * @return false if none was listed
     */
    public boolean dismiss(long request, boolean andOlder, Actor actor, String reason) {
        return database.transaction("dismiss rejected payments", session -> {
            Optional<byte[]> effect = session.prepare(EFFECT, request).first(row -> row.getBytes("effect_key"));
            int dismissed = andOlder
                    ? session.update(DISMISS_ALL, request)
                    : effect.isEmpty() ? 0 : session.update(DISMISS, (Object) effect.get());
            if (dismissed > 0) {
                AuditSql.write(
                        session,
                        actor,
                        new AuditSql.Entry(
                                "rejected-dismiss",
                                "rejected_callback",
                                Long.toString(request),
                                "",
                                "requests=" + dismissed,
                                reason));
            }
            return dismissed > 0;
        });
    }

    /** Has the doubtful claims judged again. Call it when the keys may have changed. */
    public void readDoubtfulAgain() {
        database.update("read rejected payments again", READ_AGAIN);
    }

    /** Reads the next new requests, and returns whether there may be more. */
    public boolean readNew(List<Endpoint> endpoints) {
        if (!database.exists("find rejections to read", ANY_OPEN)) {
            return false;
        }
        List<Long> next = database.list("find new rejections", row -> row.getLong("id"), NEXT);
        Map<String, Set<String>> networks = new HashMap<>();
        for (long id : next) {
            Optional<Rejection> rejection = requests.find(id).map(RejectedRequest::rejection);
            Optional<Endpoint> endpoint = rejection.flatMap(one -> endpoints.stream()
                    .filter(known -> known.name().equals(one.endpoint()))
                    .findFirst());
            if (endpoint.isEmpty() || !storeClaim(id, rejection.orElseThrow(), endpoint.get(), networks)) {
                database.update("read rejection", END, id);
            }
        }
        List<Long> stored = database.list("find stored rejections", row -> row.getLong("id"), STORED);
        stored.forEach(id -> database.update("end rejection", END, id));
        // A refund that names no order gets that of its payment, which may be among these.
        boolean rereads = !stored.isEmpty() && database.update("read rejections again", READ_WITHOUT_ORDER_AGAIN) > 0;
        return rereads || next.size() == PAGE;
    }

    /** @return false if the request reports no movement of money */
    private boolean storeClaim(long id, Rejection rejection, Endpoint endpoint, Map<String, Set<String>> networks) {
        Optional<PaymentEvent> claimed;
        boolean isGenuine;
        try {
            claimed = endpoint.bound().readClaimed(rejection.request(), rejection.arrivedAt()).stream()
                    .filter(event -> event.effect()
                            .filter(effect -> sign(endpoint, effect.key()) != 0)
                            .isPresent())
                    .findFirst();
            isGenuine = claimed.isPresent()
                    && endpoint.bound().judge(rejection.request(), Optional.of(rejection.arrivedAt()))
                            instanceof VerificationResult.Genuine;
        } catch (RuntimeException | StackOverflowError _) {
            return false; // a stranger's bytes, which no provider sends
        }
        if (claimed.isEmpty()) {
            return false;
        }

        Set<String> known = networks.computeIfAbsent(
                endpoint.name(),
                name -> Set.copyOf(database.list(
                        "find senders", row -> network(row.text("remote_address")), RejectedSql.RECENT_SENDERS, (Object)
                                IdColumns.column(name))));
        boolean isLikely = isGenuine
                || known.isEmpty()
                || known.contains(network(rejection.request().remoteAddress()));
        PaymentEvent event = claimed.get();
        String effect = event.effect().orElseThrow().key();
        int sign = sign(endpoint, effect);
        database.update(
                "read rejection",
                STORE_CLAIM,
                isLikely ? LIKELY : DOUBTFUL,
                IdColumns.column(endpoint.account()),
                IdColumns.column(event.eventId()),
                IdColumns.column(endpoint.account() + ":" + effect),
                orderOf(endpoint, event),
                event.amountMinor().stream().map(minor -> sign * minor).findAny(),
                TextColumns.truncate(event.currency(), 16),
                id);
        return true;
    }

    /** The order that the event names, or else that of its stored payment. */
    private byte[] orderOf(Endpoint endpoint, PaymentEvent event) {
        byte[] named = IdColumns.column(event.bizId());
        if (named.length > 0 || event.facts().paymentId().isEmpty()) {
            return named;
        }
        byte[] payment = IdColumns.column(event.facts().paymentId());
        byte[] account = IdColumns.column(endpoint.account());
        return database.first(
                        "find order of payment",
                        row -> row.bytes("biz_id"),
                        ORDER_OF_PAYMENT,
                        payment,
                        account,
                        payment,
                        account)
                .orElse(named);
    }

    private static int sign(Endpoint endpoint, String effect) {
        return EffectKeys.kind(endpoint.account() + ":" + effect)
                .map(kind -> kind.sign())
                .orElse(0);
    }

    /** An address without its last part. */
    private static String network(String address) {
        return address.substring(0, Math.max(address.lastIndexOf('.'), address.lastIndexOf(':')) + 1);
    }
}
