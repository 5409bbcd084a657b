package tallygate.gateway.reconcile.statement.custom;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.CsvMapping;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.FlatReportParser;
import tallygate.gateway.reconcile.statement.NumberParser;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.signature.LetterCase;

/** A table whose columns the operator has mapped. */
public final class CustomTableParser extends FlatReportParser {
    private static final Set<String> TEST_VALUES = Set.of("true", "yes", "1", "test", "sandbox");

    private final CsvMapping mapping;
    private final Map<String, RowKind> kinds = new HashMap<>();
    private final DateTimeFormatter timeFormat;

    public CustomTableParser(CsvMapping mapping, Columns header, ReadContext context) throws BadStatementException {
        super(mapping.column("time"), mapping.column("amount"));
        this.mapping = mapping;
        header.require(mapping.columns().values().stream().sorted().toArray(String[]::new));
        mapping.kinds().forEach((name, kind) -> kinds.put(Columns.keyword(name), kind));
        try {
            timeFormat = mapping.timePattern().isEmpty()
                    ? DateTimeFormatter.ISO_DATE_TIME
                    : DateTimeFormatter.ofPattern(mapping.timePattern(), Locale.ENGLISH);
        } catch (IllegalArgumentException e) {
            throw new BadStatementException(Sentence.of("file.time-format", String.valueOf(e.getMessage())), e);
        }
        // Settlement files are often dated a few days after their transactions.
        context.requireDayCovered(new StatementFormat.Mapped(mapping).daysLate());
        context.declare(Contents.ACTIVITY);
        if (kinds.containsValue(RowKind.PAYOUT)) {
            context.declare(Contents.PAYOUTS);
        }
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        if (mapping.columns().containsKey("merchant")) {
            cells.context().expected().requireMerchant(cells.id(mapping.column("merchant")));
        }
        String currency =
                cells.has(mapping.column("currency")) || mapping.currency().isEmpty()
                        ? cells.currency(mapping.column("currency"))
                        : LetterCase.upper(mapping.currency());
        long amount = cells.toMinor(amountColumn, major(cells, "amount", currency), currency);
        boolean isUndated = !cells.has(timeColumn);
        // Providers list withheld fees without an id or a date.
        boolean isFee = isUndated && amount < 0 && !cells.has(mapping.column("transaction"));
        RowKind kind = isFee ? RowKind.FEE : kind(cells, amount);
        String payout = cells.id(mapping.column("payout"));
        Instant time = isFee
                ? cells.context().undated()
                : cells.parse(timeColumn, text -> cells.context().observe(time(text, cells.context())));
        String id = kind.isNonPayment() && !cells.has(mapping.column("transaction"))
                ? derivedId(cells, payout + ":" + time + ":" + amount)
                : cells.requiredKey(mapping.column("transaction"));
        List<String> effects = switch (kind) {
            case PAY -> List.of("paid:" + id, "captured:" + id);
            // The sign alone does not tell a refund from a chargeback.
            case REFUND ->
                mapping.columns().containsKey("kind")
                        ? List.of("refunded:" + id)
                        : List.of("refunded:" + id, "charged-back:" + id);
            case CHARGEBACK, CHARGEBACK_REVERSED -> kind.effects(id);
            default -> List.of();
        };
        String settled = cells.currencyOr(mapping.column("net-currency"), currency);
        Fee fee =
                cells.has(mapping.column("fee")) ? Fee.charged(major(cells, "fee", settled), settled) : Fee.NOT_STATED;
        // A payout's own row may leave the payout column empty.
        boolean namesItself =
                kind == RowKind.PAYOUT && payout.isEmpty() && mapping.columns().containsKey("payout");
        RowIds ids = new RowIds(
                id,
                cells.key(mapping.column("original")),
                cells.id(mapping.column("order")),
                cells.id(mapping.column("refund")),
                effects);
        String status = cells.text(mapping.column(kind == RowKind.UNKNOWN ? "kind" : "status"));
        Settlement net =
                settlement(cells, kind, Amounts.major(amount, currency), fee, settled, namesItself ? id : payout);
        return cells.toRow(kind, ids, amount, currency, fee, status, time, net)
                .with(StatementRow.Details.of("", cells.has(mapping.column("subscription"))));
    }

    private Settlement settlement(Cells cells, RowKind kind, BigDecimal amount, Fee fee, String settled, String payout)
            throws BadRowException {
        OptionalLong balance = cells.has(mapping.column("balance"))
                ? OptionalLong.of(cells.toMinor(mapping.column("balance"), major(cells, "balance", settled), settled))
                : OptionalLong.empty();
        if (cells.has(mapping.column("net"))) {
            return new Settlement(Optional.of(major(cells, "net", settled)), settled, payout, balance);
        }
        if (kind == RowKind.TEST || (kind == RowKind.OTHER && payout.isEmpty())) {
            return Settlement.NOT_STATED;
        }
        boolean isDebit = kind.sign() < 0 || kind == RowKind.FEE || kind == RowKind.PAYOUT;
        return new Settlement(
                Optional.of((isDebit ? amount.abs().negate() : amount)
                        .subtract(fee.amount().orElse(BigDecimal.ZERO))),
                settled,
                payout,
                balance);
    }

    private RowKind kind(Cells cells, long amount) throws BadRowException {
        if (TEST_VALUES.contains(cells.keyword(mapping.column("test")))) {
            return RowKind.TEST;
        }
        RowKind kind = mapping.columns().containsKey("kind")
                ? kinds.getOrDefault(cells.keyword(mapping.column("kind")), RowKind.UNKNOWN)
                : amount < 0 ? RowKind.REFUND : RowKind.PAY;

        if (kind != RowKind.PAY) {
            return kind;
        }
        // A payment that is pending or has failed has moved no money.
        return RefundState.of(cells.text(mapping.column("status"))) == RefundState.COMPLETED
                ? kind.withSign(Long.signum(amount))
                : RowKind.OTHER;
    }

    private BigDecimal major(Cells cells, String role, String currency) throws BadRowException {
        return cells.decimal(mapping.column(role), currency)
                .movePointLeft(
                        switch (mapping.unit()) {
                            case MAJOR -> 0;
                            case HUNDREDTHS -> 2;
                            case MINOR -> NumberParser.decimals(currency);
                        });
    }

    private ZonedDateTime time(String text, ReadContext context) throws BadRowException {
        try {
            TemporalAccessor parsed = timeFormat.parse(text);
            LocalTime clock = mapping.timePattern().contains("mm")
                    ? LocalTime.from(parsed)
                    : Objects.requireNonNullElse(parsed.query(TemporalQueries.localTime()), LocalTime.MIDNIGHT);
            return LocalDate.from(parsed)
                    .atTime(clock)
                    .atZone(Objects.requireNonNullElse(parsed.query(TemporalQueries.zone()), mapping.zone()));
        } catch (DateTimeException _) {
            // A spreadsheet rewrites dates in its own format.
            try {
                return context.times().parse(mapping.column("time"), text, mapping.zone());
            } catch (BadRowException e) {
                throw new BadRowException(Sentence.of("file.or-time-format", e.reason()), e.isAmbiguous());
            }
        }
    }
}
