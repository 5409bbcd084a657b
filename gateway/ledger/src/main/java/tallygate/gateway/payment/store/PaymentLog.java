package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.payment.LogRecord;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.runtime.StoreException;

/**
 * The rows of table {@code payment_log} that one transaction reads and writes. A writer holds the payment's lock.
 * Booking only appends, since {@code payment.state} has the log's length.
 */
final class PaymentLog {
    private static final MultiRowSql READ = MultiRowSql.of(
            "SELECT payment_key, seq, logged_at, record FROM payment_log WHERE payment_key IN ((…))", "?");

    private static final MultiRowSql INSERT = MultiRowSql.fineGrained(
            "INSERT INTO payment_log (payment_key, seq, record, logged_at) VALUES (…) ON DUPLICATE KEY UPDATE seq ="
                    + " seq",
            "(?, ?, ?, UTC_TIMESTAMP(3))");

    /** A record is missing or unreadable. */
    static final class Gap extends Exception {
        private static final long serialVersionUID = 1;

        final String payment;
        final int seq;

        Gap(String payment, int seq) {
            this.payment = payment;
            this.seq = seq;
        }
    }

    /** Sees each record that a replay applies. */
    @FunctionalInterface
    interface Reader {
        void read(Instant time, Payment before, Payment after);
    }

    private record Stored(Instant time, Optional<LogRecord> record) {}

    private record NewRow(String key, int seq, LogRecord record) {}

    private final JdbcSession session;
    private final Map<String, NavigableMap<Integer, Stored>> stored = new TreeMap<>();
    private final List<NewRow> inserts = new ArrayList<>();

    PaymentLog(JdbcSession session) {
        this.session = session;
    }

    /** Reads the logs under these keys, and those that were merged into them. */
    void load(Collection<String> keys) throws SQLException {
        List<String> wanted =
                keys.stream().filter(key -> !stored.containsKey(key)).distinct().toList();
        if (!wanted.isEmpty()) {
            wanted.forEach(key -> stored.put(key, new TreeMap<>()));
            Batches.forEach(
                    session,
                    READ,
                    wanted.stream().map(PaymentRows::bytes).toList(),
                    row -> records(row.text("payment_key"))
                            .put(
                                    row.getInt("seq"),
                                    new Stored(row.instant("logged_at"), decode(row.getBytes("record")))));
            load(links().map(LogRecord.Link::payment).toList());
        }
    }

    private static Optional<LogRecord> decode(byte[] record) {
        try {
            return Optional.of(PaymentCodec.decodeRecord(record));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private NavigableMap<Integer, Stored> records(String key) {
        return stored.getOrDefault(key, new TreeMap<>());
    }

    private Stream<LogRecord.Link> links() {
        return stored.values().stream()
                .flatMap(records -> records.values().stream())
                .flatMap(row -> row.record().flatMap(LogRecord::merged).stream());
    }

    /** 0 if the key has no log, or it was not loaded. */
    int length(String key) {
        return records(key).isEmpty() ? 0 : records(key).lastKey();
    }

    /** The keys of the loaded logs that are not wholly part of another. */
    List<String> unmerged() {
        Set<LogRecord.Link> links = links().collect(Collectors.toSet());
        return stored.keySet().stream()
                .filter(key -> length(key) > 0 && !links.contains(new LogRecord.Link(key, length(key))))
                .toList();
    }

    /** Empty if the loaded log adds up to the payment, or neither has a record. */
    Optional<Sentence> difference(String key, Payment payment) {
        try {
            Payment replayed = replay(key, payment.logLength());
            return replayed.logLength() == payment.logLength()
                            && (payment.logLength() == 0 || LogRecord.areSame(replayed, payment))
                    ? Optional.empty()
                    : Optional.of(Sentence.of("check.log-differs"));
        } catch (Gap gap) {
            return Optional.of(Sentence.of("check.log-gap", gap.seq, gap.payment));
        }
    }

    /** @param lengthMin the length that the payment's record says its log has */
    Payment replay(String key, int lengthMin) throws Gap {
        return replay(key, Math.max(lengthMin, length(key)), (_, _, _) -> {});
    }

    Payment replay(String key, int length, Reader reader) throws Gap {
        return replay(new LogRecord.Link(key, length), reader, new HashSet<>());
    }

    /** @param open the logs that are being replayed, in case damaged records name each other */
    private Payment replay(LogRecord.Link log, Reader reader, Set<LogRecord.Link> open) throws Gap {
        if (!open.add(log)) {
            throw new Gap(log.payment(), log.length());
        }
        Payment payment = Payment.EMPTY;
        for (int seq = 1; seq <= log.length(); seq++) {
            Stored row = records(log.payment()).get(seq);
            if (row == null || row.record().isEmpty()) {
                throw new Gap(log.payment(), seq);
            }
            LogRecord record = row.record().get();
            if (record.merged().isPresent()) {
                payment = LogRecord.of(replay(record.merged().get(), reader, open))
                        .applyTo(payment);
            } else {
                Payment after = record.applyTo(payment);
                reader.read(row.time(), payment, after);
                payment = after;
            }
        }
        open.remove(log);
        return payment.withLogLength(log.length());
    }

    /**
     * Logs how the stored payments have become this one, unless it is an ordinary payment.
     *
     * @param parts by key, as they were stored; the root's comes first
     * @return the payment with the new length of its log
     */
    Payment append(String root, SequencedMap<String, Payment> parts, Payment after) {
        if (!after.isDecided() && parts.values().stream().noneMatch(Payment::isDecided)) {
            return after;
        }
        List<LogRecord> records = new ArrayList<>();
        Payment before = Payment.EMPTY;
        for (Map.Entry<String, Payment> part : parts.entrySet()) {
            int length = part.getValue().logLength();
            if (length == 0) {
                records.add(LogRecord.of(part.getValue()));
            } else if (!part.getKey().equals(root)) {
                records.add(LogRecord.of(new LogRecord.Link(part.getKey(), length)));
            }
            before = LogRecord.of(part.getValue()).applyTo(before);
        }
        records.add(LogRecord.between(before, after));
        int length = parts.getOrDefault(root, Payment.EMPTY).logLength();
        for (LogRecord record : records) {
            if (!record.isEmpty()) {
                inserts.add(new NewRow(root, ++length, record));
            }
        }
        return after.withLogLength(length);
    }

    /** @throws StoreException REFUSED if a log has grown since its payment's record was written */
    void write() throws SQLException {
        int written = Batches.update(
                session,
                INSERT,
                inserts,
                (to, row) -> to.addBlob(PaymentRows.bytes(row.key()))
                        .add(row.seq())
                        .addBlob(PaymentCodec.encode(row.record())));
        if (written != inserts.size()) {
            throw new StoreException(StoreException.Kind.REFUSED, "the payment's record is older than its log");
        }
    }
}
