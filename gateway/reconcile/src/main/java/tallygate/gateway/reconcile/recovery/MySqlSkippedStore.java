package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.ingest.store.MySqlOpenings;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.Bookings;
import tallygate.gateway.reconcile.store.StatementRows;
import tallygate.gateway.reconcile.store.StatementSql;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.Opening;

/**
 * The SQL of {@link SkippedStore}. It stores when the gateway first had an account, and finds the movements between
 * that start and the account's opening that the ledger lacks. The shop probably got their webhooks directly, so
 * {@link SkippedMoney} reports them to an operator.
 */
final class MySqlSkippedStore implements SkippedStore {
    /** How long after a movement a statement may list it. */
    private static final int DAYS_LATE = 35;

    /**
     * The account's first start. Version 0.5.0 overwrote it for the accounts whose event list it checked. For those,
     * the time of migration 41, with which that version began, serves as an estimate.
     */
    private static final String START = """
        LEAST(configured_at, COALESCE(started_at,
            IF(confirmed_until > '1971-01-01' OR lease_until <> checked_at,
               (SELECT MIN(installed_on) FROM tallygate_schema WHERE version = '41'), NULL),
            configured_at))
        """;

    private static final String READ = """
        SELECT %s AS first_start, started_at IS NOT NULL AS is_kept, skipped_listed_until, skipped_recovered_from
          FROM event_gap_mark WHERE source = ?
        """.formatted(START);

    private static final String KEEP_START = "UPDATE event_gap_mark SET started_at = " + START + " WHERE source = ?";
    private static final String MARK_LISTED = "UPDATE event_gap_mark SET skipped_listed_until = ? WHERE source = ?";
    private static final String MARK_RECOVERED =
            "UPDATE event_gap_mark SET skipped_recovered_from = ? WHERE source = ?";

    private static final MultiRowSql ADD = MultiRowSql.of("""
        INSERT INTO skipped_movement (source, effect, order_id, delta_minor, currency, occurred_at) VALUES (…)
        ON DUPLICATE KEY UPDATE order_id = IF(order_id = '', VALUES(order_id), order_id)
        """, "(?, ?, ?, ?, ?, ?)");

    private static final String LISTED = """
        SELECT effect, order_id, delta_minor, currency, occurred_at FROM skipped_movement WHERE source = ? AND occurred_at >= ?
        """;

    private static final String ROWS = StatementSql.ROW_COLUMNS + """
         FORCE INDEX (k_day)
         WHERE r.source = ? AND r.bill_day BETWEEN ? AND ? AND r.verdict = ? AND r.occurred_at >= ? AND r.occurred_at < ?
        """;

    private final Transactor transactor;

    MySqlSkippedStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public Optional<Interval> interval(String source, EventRouting routing) {
        Opening opening =
                new MySqlOpenings(transactor).stored(source, routing.formerAccounts(), routing.ordersKeepUrl());
        Instant until = opening.at();
        return transactor
                .first(
                        "read first start",
                        row -> {
                            Instant start = row.instant("first_start");
                            Instant since =
                                    routing.opened().filter(start::isBefore).orElse(start);
                            // Providers date their movements to the second.
                            return Optional.of(new Interval(
                                            since.truncatedTo(ChronoUnit.SECONDS),
                                            until,
                                            opening.directUntil(),
                                            row.getBoolean("is_kept"),
                                            opening.awaitsSwitch(),
                                            row.optionalInstant("skipped_listed_until")
                                                    .orElse(Instant.EPOCH),
                                            row.optionalInstant("skipped_recovered_from")
                                                    .orElse(until)))
                                    .filter(_ -> since.isBefore(opening.directUntil()));
                        },
                        READ,
                        IdColumns.column(source))
                .flatMap(interval -> interval);
    }

    @Override
    public void keepStart(String source) {
        transactor.update("keep first start", KEEP_START, IdColumns.column(source));
    }

    @Override
    public void addListed(String source, Collection<Movement> movements, Instant until) {
        transactor.autocommit("store skipped movements", session -> {
            Batches.update(
                    session,
                    ADD,
                    List.copyOf(movements),
                    (params, movement) -> params.addAll(
                            IdColumns.column(source),
                            IdColumns.column(movement.effect()),
                            IdColumns.column(movement.order()),
                            movement.amount().stream().mapToLong(Money::minor).findAny(),
                            movement.amount().map(Money::currency).orElse(""),
                            movement.time()));
            return session.update(MARK_LISTED, until, IdColumns.column(source));
        });
    }

    @Override
    public void markRecovered(String source, Instant from) {
        transactor.update("mark skipped time recovered", MARK_RECOVERED, from, IdColumns.column(source));
    }

    @Override
    public List<Movement> listed(String source, Interval interval) {
        return notInLedger(
                source,
                transactor.list(
                        "read skipped movements",
                        row -> new Movement(
                                row.text("effect"),
                                row.text("order_id"),
                                row.has("delta_minor")
                                        ? Optional.of(new Money(row.getLong("delta_minor"), row.getString("currency")))
                                        : Optional.empty(),
                                row.instant("occurred_at"),
                                day(row.instant("occurred_at"))),
                        LISTED,
                        IdColumns.column(source),
                        interval.since()));
    }

    @Override
    public List<Movement> rows(String source, Interval interval) {
        return notInLedger(
                source,
                transactor.list(
                        "read skipped rows",
                        row -> movement(StatementRows.stored(row)),
                        ROWS,
                        IdColumns.column(source),
                        day(interval.since()).minusDays(1),
                        day(interval.directUntil()).plusDays(DAYS_LATE),
                        new MatchResult.BeforeOpening().code(),
                        interval.since(),
                        interval.directUntil()));
    }

    private static Movement movement(StoredStatementRow stored) {
        StatementRow row = stored.row();
        return new Movement(
                row.ids().effects().stream()
                        .findFirst()
                        .orElse(row.kind() + ":" + row.ids().transaction()),
                row.ids().order(),
                Optional.of(new Money(row.signedMinor(), row.currency())),
                row.occurredAt(),
                stored.day());
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    private List<Movement> notInLedger(String source, List<Movement> movements) {
        Set<String> known = new HashSet<>();
        for (List<String> effects :
                Batches.parts(movements.stream().map(Movement::effect).toList())) {
            transactor
                    .read("bookings by effect", session -> new Bookings(session, source).includingIgnored(effects))
                    .forEach((effect, booking) -> {
                        if (booking.entry().isPresent() || booking.local().isVoided()) {
                            known.add(effect);
                        }
                    });
        }
        return movements.stream()
                .filter(movement -> !known.contains(movement.effect()))
                .toList();
    }
}
