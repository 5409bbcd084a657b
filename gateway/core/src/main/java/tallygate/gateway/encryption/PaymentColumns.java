package tallygate.gateway.encryption;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.RowValues;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.signature.Header;

/** Maps {@link PaymentInfo} to {@code payment_flags}, {@code payment_facts} and {@code payment_ref}. */
public final class PaymentColumns {
    private static final String HOLD_BY_HAND = "booked-by-hand";

    private PaymentColumns() {}

    public static byte @Nullable [] facts(PaymentInfo payment) {
        List<Header> lines = new ArrayList<>();
        payment.ids().forEach(id -> lines.add(new Header("id", id)));
        if (!payment.reverses().isEmpty()) {
            lines.add(new Header("reverses", payment.reverses()));
        }
        if (payment.uncapturedMinor() != 0) {
            lines.add(new Header("uncaptured", Long.toString(payment.uncapturedMinor())));
        }
        if (!payment.batchId().isEmpty()) {
            lines.add(new Header("batch", payment.batchId()));
        }
        payment.formerAccounts().forEach(account -> lines.add(new Header("formerly", account)));
        PaymentInfo.Ledger ledger = payment.ledger();
        if (!ledger.effect().isEmpty()) {
            lines.add(new Header("effect", ledger.effect()));
        }
        if (ledger.orderRank() != PaymentFacts.FIRST_RANK) {
            lines.add(new Header("rank", Integer.toString(ledger.orderRank())));
        }
        ledger.sourceTask().ifPresent(task -> lines.add(new Header("source", task + " " + ledger.sourceEvent())));
        if (!ledger.assignedOrder().isEmpty()) {
            lines.add(assignment(ledger.assignedOrder(), ledger.assignedAtMillis()));
        }
        ledger.reportedMinor().ifPresent(minor -> lines.add(new Header("reported", Long.toString(minor))));
        if (!ledger.announcement().equals(Announcement.NOTHING)) {
            lines.add(new Header("announces", ledger.announcement().encoded()));
        }
        if (ledger.isOpeningFact()) {
            lines.add(new Header("opening", "true"));
        }
        if (ledger.byHand().isAsked()) {
            lines.add(new Header("hold", HOLD_BY_HAND));
        }
        if (!ledger.byHand().order().isEmpty()) {
            lines.add(new Header(
                    ledger.byHand().isOrderInDoubt() ? "typed-order" : "hand-order",
                    ledger.byHand().order()));
        }
        if (!ledger.firstKey().isEmpty()) {
            lines.add(new Header("first-key", ledger.firstKey()));
        }
        return lines.isEmpty() ? null : RequestBytes.headers(lines);
    }

    /** The ids that the index on {@code provider_txn_id} does not cover. The first is stored in {@code payment_ref}. */
    public static List<String> otherIds(PaymentInfo payment, String transactionId) {
        List<String> ids = new ArrayList<>(payment.ids());
        ids.remove(transactionId);
        return ids;
    }

    /** Reads {@code payment_flags} and {@code payment_facts}, which must be selected next to each other. */
    public static PaymentInfo read(Row row) throws SQLException {
        return read(row.results(), row.position("payment_flags"));
    }

    /**
     * Reads the flags from the given column and the facts from the next.
     *
     * @throws IllegalArgumentException if the facts are damaged
     */
    public static PaymentInfo read(ResultSet row, int column) throws SQLException {
        List<String> ids = new ArrayList<>();
        List<String> formerAccounts = new ArrayList<>();
        String reverses = "";
        String batchId = "";
        String firstKey = "";
        long uncaptured = 0;
        String effect = "";
        int rank = PaymentFacts.FIRST_RANK;
        OptionalLong reported = OptionalLong.empty();
        int flags = row.getInt(column);
        // Version 0.3.0 stored only the flag.
        Announcement announcement =
                (flags & PaymentFlag.ANNOUNCES.bit()) == 0 ? Announcement.NOTHING : Announcement.UNKNOWN;
        boolean isOpeningFact = false;
        PaymentInfo.ByHand byHand = PaymentInfo.ByHand.NONE;
        String[] source = {"", ""};
        String[] assigned = {"0", ""};
        for (Header line : RequestBytes.headers(RowValues.bytes(row, column + 1))) {
            switch (line.name()) {
                case "id" -> ids.add(line.value());
                case "reverses" -> reverses = line.value();
                case "uncaptured" -> uncaptured = Long.parseLong(line.value());
                case "formerly" -> formerAccounts.add(line.value());
                case "batch" -> batchId = line.value();
                case "effect" -> effect = line.value();
                case "rank" -> rank = Integer.parseInt(line.value());
                case "source" -> source = pair(line);
                case "reported" -> reported = OptionalLong.of(Long.parseLong(line.value()));
                case "announces" -> announcement = Announcement.decode(line.value());
                case "assigned" -> assigned = pair(line);
                case "first-key" -> firstKey = line.value();
                case "opening" -> isOpeningFact = true;
                case "hold" -> byHand = line.value().equals(HOLD_BY_HAND) ? PaymentInfo.ByHand.ASKED : byHand;
                case "hand-order" -> byHand = PaymentInfo.ByHand.on(line.value());
                case "typed-order" -> byHand = new PaymentInfo.ByHand(false, line.value(), true);
                default -> {
                    // Written by a newer version.
                }
            }
        }
        Optional<TaskId> sourceTask = source[0].isEmpty() ? Optional.empty() : Optional.of(TaskId.of(source[0]));
        var ledger = new PaymentInfo.Ledger(
                effect,
                rank,
                sourceTask,
                source[1],
                assigned[1],
                Long.parseLong(assigned[0]),
                reported,
                announcement,
                isOpeningFact,
                byHand,
                firstKey);
        return new PaymentInfo(flags, ids, reverses, uncaptured, batchId, formerAccounts, ledger);
    }

    /** The line that records an operator's choice of order. The last one counts. */
    private static Header assignment(String order, long atMillis) {
        return new Header("assigned", atMillis + " " + order);
    }

    /** A number, a space and a text. */
    private static String[] pair(Header line) {
        String[] parts = line.value().split(" ", 2);
        if (parts.length != 2) {
            throw new IllegalArgumentException("the line '" + line.name() + "' is incomplete");
        }
        return parts;
    }
}
