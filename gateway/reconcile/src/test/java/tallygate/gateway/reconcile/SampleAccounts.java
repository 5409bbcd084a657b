package tallygate.gateway.reconcile;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.reconcile.statement.Notation;
import tallygate.gateway.reconcile.statement.ReadOptions;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementLimits;
import tallygate.gateway.reconcile.statement.reader.StatementReader;
import tallygate.gateway.task.routing.EventRouting;

/** Reconciled accounts and a reader of their statements, with default settings. */
public final class SampleAccounts {
    private SampleAccounts() {}

    public static Account account(
            String source,
            StatementFormat format,
            ZoneId zone,
            Set<String> merchants,
            Account.Rules rules,
            List<Account.Target> endpoints) {
        var options = new ReadOptions(Optional.of(zone), Notation.AUTO, List.of(), "", List.of(), "", Optional.empty());
        return new Account(source, format, zone, merchants, rules, endpoints, options, Map.of("sales", "4400"));
    }

    /** At most 1,000 discrepancies per run, and no fee check. */
    public static Account.Rules rules(String orderPrefix, int poolBills, Account.RecoveryMode mode, int recoveredMax) {
        return new Account.Rules(orderPrefix, poolBills, mode, recoveredMax, 1_000, Optional.empty());
    }

    /** An endpoint whose route "orders" selects every event. */
    public static Account.Target target(String endpoint, String provider) {
        return new Account.Target(endpoint, provider, EventRouting.to("orders", false, false));
    }

    public static StatementReader statementReader() {
        return new StatementReader(StatementLimits.standard(), Path.of(System.getProperty("java.io.tmpdir")));
    }
}
