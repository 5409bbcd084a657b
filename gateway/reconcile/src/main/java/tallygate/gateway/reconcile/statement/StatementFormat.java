package tallygate.gateway.reconcile.statement;

import java.nio.charset.Charset;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Optional;

/** A statement format and its definition of a day. */
public sealed interface StatementFormat permits ProviderFormat, StatementFormat.Mapped {
    /** A custom table. */
    record Mapped(CsvMapping mapping) implements StatementFormat {
        @Override
        public String code() {
            return "csv";
        }

        @Override
        public ZoneId zone() {
            return mapping.zone();
        }

        @Override
        public Charset charset() {
            return mapping.charset();
        }

        @Override
        public int daysLate() {
            return 7;
        }
    }

    /** A statement day, from inclusive to exclusive. */
    record Day(Instant from, Instant to) {}

    /** The name in the configuration and the database. */
    String code();

    /** The provider's fund statement format, if supported. */
    default Optional<StatementFormat> fund() {
        return ProviderFormat.of(code() + "-fund").map(StatementFormat.class::cast);
    }

    /** In which the provider writes its files. */
    Charset charset();

    /** The default zone of a statement day. */
    ZoneId zone();

    /** UnionPay's day ends at 23:00, all others at midnight. */
    default Day days(Period period, ZoneId zone) {
        int early = this == ProviderFormat.UNIONPAY ? 1 : 0;
        LocalDateTime from = period.first().atStartOfDay().minusHours(early);
        LocalDateTime to = period.last().plusDays(1).atStartOfDay().minusHours(early);
        return new Day(from.atZone(zone).toInstant(), to.atZone(zone).toInstant());
    }

    /** How many statements may lack a payment by default. Settlement reports come days later. */
    default int poolBills() {
        return isDatedByPayout() ? 10 : 3;
    }

    /** Whether the statement of a day may be that of the day's payouts. */
    default boolean isDatedByPayout() {
        return false;
    }

    default boolean isFund() {
        return false;
    }

    /** The statement day that contains the time. */
    default LocalDate dayOf(Instant time, ZoneId zone) {
        LocalDateTime local = LocalDateTime.ofInstant(time, zone);
        return (this == ProviderFormat.UNIONPAY ? local.plusHours(1) : local).toLocalDate();
    }

    /** How many days after its last row a statement can be dated. */
    int daysLate();
}
