package tallygate.gateway.ingest.store;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.Compression;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.encryption.RequestBytes;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.LongIds;
import tallygate.signature.RawRequest;

/**
 * The initial values of an {@code async_task} row.
 *
 * @param lane the route's number
 * @param dueIn from now to next_retry_time
 * @param error empty for none
 */
public record InsertRow(
        NewTask task,
        TaskId id,
        int lane,
        TaskStatus status,
        int epoch,
        long owner,
        Duration dueIn,
        WaitReason waitReason,
        Sentence error) {
    private static final int NAME_MAX = 64;

    /** The node that stores an event books it at once. Any node does after this time. */
    private static final Duration BOOKING_GRACE = Duration.ofSeconds(3);

    /** Bytes reserved for an order that a sibling brings; a UUID fits. */
    private static final int ORDER_PADDING = 40;

    private static final int KEY_PADDING_MAX = 256;

    /**
     * Chooses the initial state. A held task waits for an operator, and an event of a payment waits in the booking
     * lane. An event that its route ignores is stored as ended, with the status {@code COMPENSATED}. Any other task is
     * leased or pending, as the caller asked.
     */
    public static InsertRow of(NewTask given, int lane, long owner, Duration lease) {
        boolean isIgnored = given.payment().route().isIgnored();
        if (given.start() instanceof NewTask.Start.Held held) {
            NewTask task = given.needsBooking() ? given.awaitingBooking() : given;
            // The ledger counts ignored events too, so an operator must decide about their money.
            return isIgnored && !given.mayMoveMoney()
                    ? ended(task, lane, TaskStatus.COMPENSATED, Sentence.EMPTY)
                    : new InsertRow(
                            task,
                            task.id(),
                            lane,
                            TaskStatus.PENDING,
                            0,
                            0,
                            NewTask.Start.Held.WAIT,
                            WaitReason.HELD,
                            held.why());
        }
        if (given.needsBooking()) {
            return pending(given.awaitingBooking(), LaneIds.BOOKING, BOOKING_GRACE);
        }
        if (isIgnored) {
            return ended(given, lane, TaskStatus.COMPENSATED, Sentence.EMPTY);
        }
        if (given.start() instanceof NewTask.Start.Leased) {
            return new InsertRow(
                    given, given.id(), lane, TaskStatus.PROCESSING, 1, owner, lease, WaitReason.NONE, Sentence.EMPTY);
        }
        return pending(given, lane, given.start() instanceof NewTask.Start.Later(Duration in) ? in : Duration.ZERO);
    }

    private static InsertRow pending(NewTask task, int lane, Duration dueIn) {
        return new InsertRow(task, task.id(), lane, TaskStatus.PENDING, 0, 0, dueIn, WaitReason.NONE, Sentence.EMPTY);
    }

    public static InsertRow ended(NewTask task, int lane, TaskStatus status, Sentence error) {
        return new InsertRow(task, task.id(), lane, status, 0, 0, Duration.ZERO, WaitReason.NONE, error);
    }

    InsertRow with(NewTask otherTask, TaskId otherId) {
        return new InsertRow(otherTask, otherId, lane, status, epoch, owner, dueIn, waitReason, error);
    }

    /** The result if this row was inserted. */
    Insertion inserted() {
        if (lane != LaneIds.BOOKING) {
            return new Insertion.Fresh(id);
        }
        return id.equals(task.id()) ? new Insertion.Unbooked(task) : new Insertion.Earlier(id);
    }

    /** Approximate size on the wire. */
    long bytes() {
        long content = task.event().content().length;
        return 2048L + task.request().body().length + (isContentTheBody() ? 0 : content);
    }

    private boolean isContentTheBody() {
        byte[] content = task.event().content();
        return Arrays.equals(content, task.request().body());
    }

    /** Rejects overlong values before they reach the database. */
    void check() {
        RawRequest request = task.request();
        boolean fits = task.endpoint().length() <= NAME_MAX
                && task.provider().length() <= NAME_MAX
                && task.route().length() <= NAME_MAX
                && task.event().currency().length() <= 16
                && request.method().length() <= 16
                && request.scheme().length() <= 8
                && request.authority().length() <= 170
                && request.remoteAddress().length() <= 64
                && request.target().length() <= 21_000;
        if (!fits) {
            throw new StoreException(StoreException.Kind.REFUSED, "insert: a value is longer than its column");
        }
    }

    /**
     * @param rows as many as {@link IntakeSql#INSERT} has a size for
     * @param cipher encrypts the payload, if enabled
     * @return whether all of them were new
     */
    public static boolean insert(JdbcSession session, List<InsertRow> rows, PayloadCipher cipher) throws SQLException {
        Params params = session.prepare(IntakeSql.INSERT.exactly(rows.size()));
        for (InsertRow row : rows) {
            row.bind(params, cipher);
        }
        return params.update() == rows.size();
    }

    private void bind(Params to, PayloadCipher cipher) throws SQLException {
        PaymentEvent event = task.event();
        LongIds overlong = new LongIds();
        to.add(id.value());
        key(to, overlong, "source", task.source());
        to.add(task.endpoint()).add(task.provider()).add(task.route()).add(lane).add(event.bizType());
        key(to, overlong, "biz_id", event.bizId());
        key(to, overlong, "event_id", event.eventId());
        to.add(overlong.text("event_type", event.eventType()));
        key(to, overlong, "provider_txn_id", event.providerTxnId());
        to.add(event.amountMinor()).add(event.currency());
        to.addOrNull(task.occurredAt().map(Params::text).orElse(null));
        to.addBlob(event.digest());
        bindEffect(to, overlong);
        to.add(status.code())
                .add(epoch)
                .add(dueIn.toMillis() * 1000)
                .add(owner)
                .add(epoch)
                .add(waitReason.code());
        var stored = ErrorColumns.of(error);
        to.addOrNull(stored.textOrNull()).addOrNull(stored.sentence());
        bindArrival(to);
        bindPayload(to, cipher, overlong);
        bindPayment(to);
        to.addBlob(
                task.payment().booking().awaitsBooking()
                        ? cipher.keys().customers().of(event.facts().customer()).column()
                        : null);
    }

    private void bindPayment(Params to) throws SQLException {
        PaymentInfo payment = task.payment();
        List<String> otherIds = PaymentColumns.otherIds(payment, task.event().providerTxnId());
        // A held event is not in the booking lane, but the ledger must know of it.
        boolean needsRecheck =
                waitReason == WaitReason.HELD && payment.booking().awaitsBooking();
        to.add(payment.flags())
                .addBlob(PaymentColumns.facts(payment))
                .addBlob(otherIds.isEmpty() ? null : IdColumns.column(otherIds.getFirst()))
                .add(needsRecheck ? OptionalLong.of(0) : OptionalLong.empty())
                .add(lane == LaneIds.BOOKING ? padding() : 0);
    }

    /**
     * The spaces that reserve room in the row for what booking usually adds: an effect key or carrier, and an order.
     */
    private int padding() {
        int key = task.source().length() + task.payment().ledger().effect().length() + Long.BYTES;
        return Math.min(key, KEY_PADDING_MAX) + (task.event().bizId().isEmpty() ? ORDER_PADDING : 0);
    }

    private void bindEffect(Params to, LongIds overlong) throws SQLException {
        if (task.effectKey().isEmpty()) {
            to.addOrNull((byte[]) null);
        } else {
            key(to, overlong, "effect_key", task.effectKey());
        }
    }

    private static void key(Params to, LongIds overlong, String column, String text) throws SQLException {
        to.addBlob(overlong.column(column, text));
    }

    /** Binds arrival metadata, which contains no payment data. */
    private void bindArrival(Params to) throws SQLException {
        RawRequest request = task.request();
        to.addOrNull(request.method().isEmpty() ? null : request.method())
                .addOrNull(request.scheme().isEmpty() ? null : request.scheme())
                .addBytes(request.authority());
    }

    /** What is compressed or encrypted has target, headers, body and content together in the body's column. */
    private void bindPayload(Params to, PayloadCipher cipher, LongIds overlong) throws SQLException {
        RawRequest request = task.request();
        Optional<byte[]> content =
                isContentTheBody() ? Optional.empty() : Optional.of(task.event().content());
        Compression.Stored packed = Compression.compress(PayloadCipher.pack(request, content));
        boolean isPacked = cipher.isEnabled() || packed.code() != Compression.NONE;
        PayloadCipher.Ciphertext payload = cipher.isEnabled()
                ? cipher.encrypt(packed.bytes(), aad())
                : new PayloadCipher.Ciphertext(0, isPacked ? packed.bytes() : request.body());
        to.addBlob(isPacked ? null : request.target().getBytes(StandardCharsets.UTF_8))
                .addBlob(isPacked ? null : RequestBytes.headers(request.headers()))
                .addBytes(request.remoteAddress())
                .addBlob(payload.bytes())
                .addBlob(isPacked ? null : content.orElse(null))
                .addOrNull(overlong.bytes())
                .add(payload.key())
                .add(packed.code());
    }

    private byte[] aad() {
        return PayloadCipher.taskAad(
                id.value(),
                IdColumns.column(task.source()),
                IdColumns.column(task.event().eventId()),
                new PayloadCipher.BusinessFields(
                        IdColumns.column(task.event().bizId()),
                        task.event().amountMinor(),
                        task.event().currency()));
    }
}
