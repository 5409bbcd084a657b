package tallygate.gateway.order;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.SignedKind;
import tallygate.gateway.payment.store.LedgerStore.Cursor;

/** Reads payments, newest first. Every method may throw {@link tallygate.gateway.runtime.StoreException}. */
public interface PaymentList {
    /** @param next present if older payments remain, also when this page is short or empty */
    record Found(List<PaymentLine> lines, Optional<Cursor> next) {
        /** Empty also among a customer's payments, whose cursor has no time. */
        public Optional<Instant> searchedBackTo() {
            return next.map(Cursor::time).filter(Instant.EPOCH::isBefore);
        }
    }

    /**
     * @param state the code of a state, which also selects its partial form
     * @param delivery the code of the state on any route
     * @param from with {@code until}, the period of {@link #timeOf}
     */
    record Filter(Optional<String> state, Optional<String> delivery, Optional<Instant> from, Optional<Instant> until) {
        public static final Filter ANY =
                new Filter(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        public boolean selects(PaymentLine line) {
            PaymentSummary summary = line.summary();
            List<String> deliveries = summary.deliveries().values().stream()
                    .map(LedgerRow.Delivery::code)
                    .toList();
            return state.map(summary.state().code()::endsWith).orElse(true)
                    && delivery.map(code -> deliveries.isEmpty() ? code.equals("none") : deliveries.contains(code))
                            .orElse(true)
                    && timeOf(line).isPresent();
        }

        /** The entries at which a selected payment can stand in the list; see {@link #timeOf}. */
        public List<SignedKind> entries() {
            return SignedKind.ALL.stream()
                    .filter(entry -> cause().map(wanted -> wanted.isCausedBy(entry.kind(), entry.sign()))
                            .orElse(true))
                    .toList();
        }

        private Optional<PaymentState> cause() {
            return state.map(PaymentState::ofCode).filter(wanted -> wanted != PaymentState.PAID);
        }

        /**
         * When the payment counts for the period, and where it stands in the list: at its first entry, or in a search
         * for a state other than paid, at the last entry that causes it.
         */
        public Optional<Instant> timeOf(PaymentLine line) {
            Stream<Instant> times = cause().map(wanted -> line.movements().stream()
                            .filter(movement -> wanted.isCausedBy(
                                    movement.kind(), movement.amount().minor()))
                            .map(PaymentSummary.Movement::time))
                    .orElseGet(() -> Stream.of(line.time()));
            return times.filter(time -> !from.map(time::isBefore).orElse(false)
                            && until.map(time::isBefore).orElse(true))
                    .max(Instant::compareTo);
        }
    }

    /**
     * Each call reads a bounded number of entries. A payment id or a whole order number is found on the first page.
     *
     * @param text empty for all payments; otherwise part of an order number in any case, an amount in major units, a
     *     payment's id, or its customer's id or e-mail address
     */
    Found search(String text, boolean isTest, Optional<Cursor> after, int limit);

    /**
     * Lists the payments that the filter selects. Each call examines a bounded number of them.
     *
     * @param limit exceeded only by payments of the same time as the last
     */
    Found list(Filter filter, boolean isTest, Optional<Cursor> after, int limit);

    /**
     * Summarises some past hours of the ledger, so that searches and totals need not read their entries. Returns
     * whether more may remain.
     */
    boolean summarise();

    /** The payments that these entries belong to. */
    List<PaymentLine> of(List<LedgerRow> entries);

    /** What the entries of one order come to; empty if there are none. */
    default Optional<PaymentSummary> summary(String order, List<LedgerRow> entries) {
        return Optional.of(of(entries).stream()
                        .flatMap(line -> line.movements().stream())
                        .filter(movement -> movement.order().equals(order))
                        .toList())
                .filter(movements -> !movements.isEmpty())
                .map(PaymentSummary::of);
    }
}
