package tallygate.gateway.database;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.gateway.core.Connections;
import tallygate.gateway.node.MySqlNodeStore;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.task.StoreRig;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.intake.MySqlRejectedStore;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.store.KeyOrder;
import tallygate.gateway.task.store.MySqlAdminStore;
import tallygate.gateway.task.store.MySqlArrivalStore;
import tallygate.gateway.task.store.MySqlLaneStore;
import tallygate.gateway.task.store.MySqlProbeStore;
import tallygate.gateway.task.work.ArrivalStore;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.gateway.task.work.WorkStore;

/** The core's stores on a real database. Time advances by shifting stored timestamps into the past. */
public class RealRig implements StoreRig, AutoCloseable {
    private static final List<String> TABLES = List.of(
            "async_task",
            "payment",
            "ledger_entry",
            "hand_booking",
            "hand_question",
            "payment_log",
            "payment_check",
            "discrepancy_order",
            "task_probe",
            "callback_conflict",
            "task_attempt",
            "rejected_callback",
            "rejected_tally",
            "missed_webhook",
            "audit_log",
            "discrepancy",
            "statement_file",
            "statement_row",
            "statement_total",
            "statement_payout",
            "statement_balance",
            "period_close",
            "unverified_order",
            "task_import_mark",
            "fund_row",
            "statement_pool",
            "completeness_certificate",
            "event_gap_mark",
            "skipped_movement",
            "provider_question",
            "order_question",
            "order_question_account",
            "order_question_merchant",
            "response_form",
            "doubted_response",
            "shop_reason",
            "told_order",
            "order_check",
            "endpoint_hour",
            "route_hour",
            "history_writer",
            "node");

    private final TestDatabases.TestDatabase database;
    private final DirectSql direct;
    private final Connections connections;
    private final TaskIds ids = new TaskIds(1, 0, Clock.systemUTC());
    private final IntakeStore intake;
    private final WorkStore work;
    private final MySqlAdminStore.ReleaseCheck releases;

    public RealRig(TestDatabases.TestDatabase database) {
        this(
                database,
                Connections::webhookIntake,
                connections -> connections.work(new KeyOrder(), (_, _) -> {}),
                (_, _) -> false);
    }

    @FunctionalInterface
    protected interface IntakeFactory {
        IntakeStore create(Connections connections, String writer, Supplier<TaskId> newIds);
    }

    protected RealRig(
            TestDatabases.TestDatabase database,
            IntakeFactory intake,
            Function<Connections, WorkStore> work,
            MySqlAdminStore.ReleaseCheck releases) {
        this.database = database;
        this.direct = new DirectSql(database);
        this.connections = database.open();
        this.intake = intake.create(connections, "writer", new TaskIds(2, 0, Clock.systemUTC())::next);
        this.work = work.apply(connections);
        this.releases = releases;
    }

    public TestDatabases.TestDatabase database() {
        return database;
    }

    public Connections connections() {
        return connections;
    }

    public void empty() {
        delete(TABLES);
        execute("UPDATE lane SET paused_at = NULL, ordered = 0");
    }

    /** Deletes all rows of the tables. */
    public void delete(List<String> tables) {
        tables.forEach(table -> execute("DELETE FROM " + table));
    }

    public void execute(String sql) {
        direct.execute(sql);
    }

    public long number(String sql) {
        return direct.number(sql);
    }

    @Override
    public IntakeStore intake() {
        return intake;
    }

    @Override
    public WorkStore work() {
        return work;
    }

    @Override
    public AdminStore admin() {
        return new MySqlAdminStore(connections.pool(), connections.cipher(), releases);
    }

    @Override
    public ArrivalStore arrivals() {
        return new MySqlArrivalStore(connections.pool());
    }

    @Override
    public ProbeStore probes() {
        return new MySqlProbeStore(connections.pool());
    }

    @Override
    public IntakeStore shopIntake() {
        return connections.shopIntake(ids::next);
    }

    @Override
    public LaneStore lanes() {
        return new MySqlLaneStore(connections.urgent(), connections.laneIds(), (_, _) -> {});
    }

    @Override
    public RejectedStore rejected() {
        return new MySqlRejectedStore(connections.pool(), connections.cipher());
    }

    @Override
    public NodeStore nodes() {
        return new MySqlNodeStore(connections.urgent(), List.of());
    }

    @Override
    public TaskIds ids() {
        return ids;
    }

    @Override
    public void advance(Duration time) {
        String back = " - INTERVAL " + time.toMillis() * 1000 + " MICROSECOND";
        execute("UPDATE async_task SET next_retry_time = next_retry_time" + back + ", created_at = created_at" + back
                + ", updated_at = updated_at" + back);
        execute("UPDATE task_probe SET due_at = due_at" + back);
        execute("UPDATE node SET lease_until = lease_until" + back + ", heartbeat_at = heartbeat_at" + back);
    }

    @Override
    public int conflicts() {
        return (int) number("SELECT COUNT(*) FROM callback_conflict");
    }

    @Override
    public void close() {
        direct.close();
        connections.close();
    }
}
