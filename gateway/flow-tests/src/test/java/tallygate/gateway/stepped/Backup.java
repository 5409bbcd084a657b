package tallygate.gateway.stepped;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.task.store.RestoredLanes;
import tallygate.gateway.task.work.LaneStore;

/** A copy of an idle gateway's tables, which stands for a dump without binary logs. */
final class Backup implements AutoCloseable {
    private final TestDatabase database;
    private final Connection root;
    private final List<String> tables = new ArrayList<>();

    Backup(TestDatabase database) throws SQLException {
        this.database = database;
        this.root = database.connectAsRoot();
    }

    void take() throws SQLException {
        try (Statement sql = root.createStatement()) {
            try (ResultSet rows = sql.executeQuery("SHOW FULL TABLES WHERE Table_type = 'BASE TABLE'")) {
                while (rows.next()) {
                    tables.add(rows.getString(1));
                }
            }
            for (String table : tables) {
                sql.execute("CREATE TEMPORARY TABLE copy_%1$s AS SELECT * FROM %1$s".formatted(table));
            }
        }
    }

    /** Kills the nodes, restores the copy after the downtime, and starts one node as {@code serve --paused} does. */
    void restorePaused(SteppedGateway gateway, Duration downtime) throws SQLException, InterruptedException {
        restore(gateway, downtime);
        startPaused(gateway);
    }

    void restore(SteppedGateway gateway, Duration downtime) throws SQLException, InterruptedException {
        gateway.crashAll();
        gateway.pass(downtime);
        try (Statement sql = root.createStatement()) {
            for (String table : tables) {
                sql.execute("DELETE FROM " + table);
                sql.execute("INSERT INTO %1$s SELECT * FROM copy_%1$s".formatted(table));
            }
        }
    }

    /** The stores of a process that is no node, on the gateway's clock. */
    Database open(SteppedGateway gateway) {
        return Database.open(gateway.clock().drive(database.settings()), gateway.clock()::nanos);
    }

    /** Ends the restore as the script of {@code restore-script} does. */
    void runEndOfScript(SteppedGateway gateway, String... routes) throws SQLException {
        for (String statement : RestoredLanes.statements(List.of(routes))) {
            gateway.execute(statement);
        }
    }

    void startPaused(SteppedGateway gateway) {
        try (var stores = open(gateway)) {
            for (LaneStore.LaneRow lane : stores.lanes().lanes()) {
                if (!lane.route().startsWith("tallygate:")) {
                    stores.lanes().pause(lane.route(), new Actor("serve", "test"), "restored");
                }
            }
            stores.recordDowntime();
        }
        gateway.addNode();
    }

    @Override
    public void close() throws SQLException {
        root.close();
    }
}
