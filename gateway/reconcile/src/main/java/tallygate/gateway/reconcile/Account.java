package tallygate.gateway.reconcile;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.ReadOptions;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.task.routing.EventRouting;

/**
 * A provider account whose statements are reconciled.
 *
 * @param source the account's name, which scopes its event ids
 * @param zone defines its statement days
 * @param merchants the accepted merchant numbers; empty accepts any
 * @param journal the configured names of the journal's accounts, by role
 */
public record Account(
        String source,
        StatementFormat format,
        ZoneId zone,
        Set<String> merchants,
        Rules rules,
        List<Target> endpoints,
        ReadOptions options,
        Map<String, String> journal) {

    /** How to handle a statement row that has no callback. */
    public enum RecoveryMode {
        /** Leave it to an operator. */
        NEVER,
        /** Recover it if the provider's API confirms it. */
        ASK,
        /** Recover it from the statement alone. */
        STATEMENT
    }

    /**
     * Matching and recovery settings.
     *
     * @param orderPrefix the prefix of this shop's order numbers; may be empty
     * @param poolBills how many daily statements may lack a booked movement before a discrepancy is opened for it
     * @param recoveredMax the most rows that one run recovers, so that a wrong file cannot start thousands of tasks
     * @param openedMax the most discrepancies that one run opens
     * @param fees empty if fees are not checked
     */
    public record Rules(
            String orderPrefix,
            int poolBills,
            RecoveryMode recoveryMode,
            int recoveredMax,
            int openedMax,
            Optional<AgreedFee> fees) {

        public Rules {
            if (poolBills < 1 || recoveredMax < 0) {
                throw new IllegalArgumentException("pool-bills must be at least 1 and recover-max at least 0, got "
                        + poolBills + ", " + recoveredMax);
            }
        }
    }

    /** An endpoint of the account. */
    public record Target(String endpoint, String provider, EventRouting routing) {}

    public Account {
        merchants = Set.copyOf(merchants);
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("account " + source + " has no endpoint");
        }
    }

    /**
     * This account with the format of its fund statement, which lists the changes of the merchant's balance. Empty
     * unless the provider issues one, as WeChat Pay and Alipay do.
     */
    public Optional<Account> fund() {
        return format.fund()
                .map(fund -> new Account(source, fund, zone, merchants, rules, endpoints, options, journal));
    }

    public StatementFormat.Day day(LocalDate date) {
        return days(Period.of(date));
    }

    /** From the start of the first day to the end of the last. */
    public StatementFormat.Day days(Period period) {
        return format.days(period, zone);
    }

    public String zoneName() {
        return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    }

    public LocalDate dayOf(Instant time) {
        return format.dayOf(time, zone);
    }

    /** Adyen reports payout batches, for which the day is only a label. */
    public boolean settlesInBatches() {
        return format == ProviderFormat.ADYEN;
    }

    public List<String> formerNames() {
        return endpoints.stream()
                .flatMap(target -> target.routing().formerAccounts().stream())
                .distinct()
                .toList();
    }
}
