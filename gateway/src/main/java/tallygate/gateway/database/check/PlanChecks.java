package tallygate.gateway.database.check;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.MigrationScript;
import tallygate.gateway.schema.SchemaState;

/**
 * Checks indexes and the plans of hot queries. Only a missing unique index can double a payment and so prevent a start.
 * Another missing index stalls work. A scan or a sort is the optimizer's choice, which changes as tables grow.
 */
public final class PlanChecks {
    /** A plan says little about a table smaller than this. */
    private static final long ROWS_MIN = 10_000;

    /** An optimizer rightly takes another index if that leads to fewer rows than this. */
    private static final long FEW_ROWS = 1_000;

    /** The class of SQLStates. */
    private static final String CONNECTION_ERROR = "08";

    private static final String ENGINES = """
        SELECT table_name, engine
          FROM information_schema.tables
         WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE' AND engine <> 'InnoDB'
        """;

    private static final String TASKS = "async_task";

    /** MySQL caches table sizes for a day by default. MariaDB ignores the versioned comment. */
    private static final String FRESH_SIZES =
            "SET @tallygate_sizes = 0 /*!80000 , SESSION information_schema_stats_expiry = 0 */";

    private static final String SIZES = """
        SELECT table_name, table_rows
          FROM information_schema.tables
         WHERE table_schema = DATABASE()
        """;

    private final JdbcSession session;

    PlanChecks(JdbcSession session) {
        this.session = session;
    }

    void run(List<Finding> findings) throws SQLException {
        Map<String, Long> sizes = sizes();
        findings.add(engines());
        indexes(findings);
        plans(findings, sizes);
    }

    public static List<Finding> plans(JdbcSession session) throws SQLException {
        List<Finding> findings = new ArrayList<>();
        var checks = new PlanChecks(session);
        checks.plans(findings, checks.sizes());
        return findings;
    }

    /** Skips queries whose table does not exist. */
    private void plans(List<Finding> findings, Map<String, Long> sizes) throws SQLException {
        for (HotQuery query : HotQuery.all()) {
            Long rows = sizes.get(query.table());
            if (rows != null) {
                findings.add(plan(query, rows));
            }
        }
    }

    private Finding engines() throws SQLException {
        List<String> others = new ArrayList<>();
        Set<String> ours = MigrationScript.tableNames();
        session.prepare(ENGINES).forEach(row -> {
            if (ours.contains(row.getString("table_name"))) {
                others.add(row.getString("table_name") + " " + row.getString("engine"));
            }
        });
        return Finding.require(
                others.isEmpty(),
                "engine",
                others.isEmpty() ? "InnoDB" : String.join(", ", others),
                "ALTER TABLE … ENGINE=InnoDB for each of them: other engines have no transactions.");
    }

    /** One finding for the tasks, and one for each other table that lacks an index of the migrations. */
    private void indexes(List<Finding> findings) throws SQLException {
        Map<String, String> live = SchemaState.indexes(session);
        ExpectedIndexes.byTable().forEach((table, expected) -> {
            List<ExpectedIndexes.Index> missing = expected.stream()
                    .filter(index -> !index.columns().equals(live.get(table + "." + index.name())))
                    .toList();
            if (!missing.isEmpty()) {
                findings.add(missingIndexes(table, missing, live.keySet()));
            } else if (table.equals(TASKS)) {
                findings.add(Finding.ok("indexes of " + table, "as the migrations create them"));
            }
        });
    }

    private static Finding missingIndexes(String table, List<ExpectedIndexes.Index> missing, Set<String> live) {
        String what = "indexes of " + table;
        if (live.stream().noneMatch(name -> name.startsWith(table + "."))) {
            return Finding.unsafe(what, "no table " + table, "Restore the table from a backup.");
        }
        String value = "missing or changed: "
                + missing.stream().map(ExpectedIndexes.Index::name).collect(Collectors.joining(", "));
        String repair = missing.stream()
                .map(index -> (live.contains(table + "." + index.name()) ? "DROP KEY `" + index.name() + "`, " : "")
                        + "ADD " + index.definition())
                .collect(Collectors.joining(", ", "Run ALTER TABLE " + table + " ", ";"));
        return missing.stream().anyMatch(ExpectedIndexes.Index::isUnique)
                ? Finding.unsafe(what, value, repair + " without a unique index, work can stall or be done twice.")
                : Finding.degraded(what, value, repair + " statements that need the index fail or are slow.");
    }

    private Map<String, Long> sizes() throws SQLException {
        session.update(FRESH_SIZES);
        return session.prepare(SIZES)
                .map(row -> row.getString("table_name").toLowerCase(Locale.ROOT), row -> row.getLong("table_rows"));
    }

    /** What an EXPLAIN says, step by step. */
    private static final class Plan {
        private final HotQuery query;
        private final List<String> steps = new ArrayList<>();
        private boolean canUse;
        private boolean uses;
        private boolean isFullScan;
        private boolean sorts;
        private long rowsExamined;

        Plan(HotQuery query) {
            this.query = query;
        }

        void add(Row row) throws SQLException {
            String table = String.valueOf(row.getString("table"));
            String type = String.valueOf(row.getString("type"));
            String key = String.valueOf(row.getString("key"));
            String extra = String.valueOf(row.getString("Extra"));
            boolean isFoundAlready = extra.contains("const table") || extra.startsWith("Impossible");
            if (table.startsWith("<") || (table.equals("null") && !isFoundAlready)) {
                return;
            }
            steps.add(type + " key=" + key + " rows=" + row.getString("rows") + " " + extra);
            canUse |= isFoundAlready
                    || List.of(String.valueOf(row.getString("possible_keys")).split(","))
                            .contains(query.index());
            uses |= isFoundAlready || List.of(key.split("[,|]")).contains(query.index());
            // With a rowid filter, MariaDB appends its selectivity: "12 (3%)".
            String estimate = Objects.requireNonNullElse(row.getString("rows"), "0");
            long rows = Long.parseLong(estimate.replaceFirst(" .*", ""));
            rowsExamined = Math.max(rowsExamined, rows);
            // An optimizer rightly scans a small table that is joined to the first.
            isFullScan |=
                    (type.equalsIgnoreCase("ALL") || type.equals("index")) && (steps.size() == 1 || rows >= FEW_ROWS);
            // MySQL sorts the few rows that a correlated subquery finds, although the index has them in order.
            boolean isSmallLookup =
                    "DEPENDENT SUBQUERY".equals(row.getString("select_type")) && type.equals("ref") && rows < FEW_ROWS;
            sorts |= extra.contains("filesort") && !isSmallLookup;
        }
    }

    private Finding plan(HotQuery query, long rowsInTable) throws SQLException {
        Plan plan = new Plan(query);
        try {
            query.explain(session).forEach(plan::add);
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(CONNECTION_ERROR)) {
                throw e;
            }
            if (!SqlErrorClassifier.isIndexMissing(e)) {
                return Finding.warning(
                        "plan of " + query.name(),
                        "unknown",
                        "EXPLAIN failed with " + SqlErrorClassifier.describe(e) + ".");
            }
        }
        String what = "plan of " + query.name();
        String value = String.join("; ", plan.steps);
        String index = query.index() + " of " + query.table();
        if (!plan.canUse && !plan.uses) {
            return Finding.degraded(
                    what, value, "Index " + index + " is missing or changed: restore it as in db/migration.");
        }
        if (rowsInTable >= ROWS_MIN && (plan.isFullScan || plan.sorts)) {
            return Finding.warning(
                    what,
                    value,
                    "The query does not use " + index + ": run ANALYZE TABLE " + query.table()
                            + " and check again; if it persists, report it.");
        }
        return rowsInTable >= ROWS_MIN && !plan.uses && plan.rowsExamined >= FEW_ROWS
                ? Finding.warning(
                        what,
                        value,
                        "The query uses an index other than " + index + ": run ANALYZE TABLE " + query.table() + ".")
                : Finding.ok(what, value);
    }
}
