package tallygate.gateway.payment.store;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.payment.store.SimulatedRoutes.ACCOUNT;
import static tallygate.gateway.payment.store.SimulatedRoutes.ADDITIONAL;
import static tallygate.gateway.payment.store.SimulatedRoutes.SECOND_ACCOUNT;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.bootstrap.factory.ConfiguredBookingContext;
import tallygate.gateway.bootstrap.factory.SelectionFactory;
import tallygate.gateway.database.GatewayStoreRig;
import tallygate.gateway.database.PaymentRecords;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyReview;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.RetentionSql;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.delivery.DeliveryPreparer;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.RebuildPreview;
import tallygate.gateway.payment.store.LedgerCheckStore.Difference;
import tallygate.gateway.payment.store.MoneyHistory.Act;
import tallygate.gateway.payment.store.MoneyHistory.Step;
import tallygate.gateway.payment.store.SimulatedNode.Response;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.selection.PaymentSelection;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.admin.TaskQuery;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.worker.dispatch.DeliveryFactory;
import tallygate.signature.RawRequest;

/** Plays one history against the real stores, lets operators clear up, and judges the ledger and every receiver. */
final class MoneyWorld {
    private static final Actor OPERATOR = new Actor("operator", "simulation");
    private static final String PAYMENT = ACCOUNT + ":pay_1";
    private static final String RENEWAL = ACCOUNT + ":pay_2";
    /** They only move a delivery along, so the check, which costs most of a run, waits for the next step. */
    private static final Set<Act> CHANGE_NO_MONEY = EnumSet.of(Act.CLAIM, Act.RESPOND, Act.WAIT, Act.CRASH, Act.RETRY);

    private static final Set<SimulatedRoutes.Kind> TAKE_CORRECTIONS =
            EnumSet.of(SimulatedRoutes.Kind.HTTP, SimulatedRoutes.Kind.BESIDE_PLUGIN);

    private static final Pattern ENTRY_KEY = Pattern.compile("\\((" + ACCOUNT + "2?:[^)]+)\\)");
    private static final Pattern STATED =
            Pattern.compile("(?:EUR (\\S+)|none of this money) on order (\\S*) " + ENTRY_KEY);
    private static final Pattern BATCH_SENDER = Pattern.compile("Once delivery (\\d+) has ended");
    private static final String OLDER_RECORD = "DELETE FROM payment; INSERT INTO payment SELECT * FROM dumped_payment";
    private static final String OLDER_ROWS =
            "DELETE FROM ledger_entry; INSERT INTO ledger_entry SELECT * FROM dumped_ledger_entry";
    private static final List<String> DAMAGE = List.of(
            "UPDATE payment SET state = '{}' WHERE state IS NOT NULL",
            OLDER_RECORD,
            OLDER_ROWS,
            OLDER_RECORD + "; " + OLDER_ROWS,
            "UPDATE payment SET state = REPLACE(state, '00,\"currency', '07,\"currency')",
            "UPDATE payment SET state = REPLACE(state, '\"A\"', '\"Z\"')",
            "UPDATE ledger_entry SET delta_minor = delta_minor * 3");

    private final GatewayStoreRig rig;
    private final Statement sql;
    private final SimulatedPayment payment;
    private final BookingContext context;
    private final PaymentStore payments;
    private final LedgerCheckStore check;
    private final ApprovalStore approvals;
    private final SimulatedNode node;
    private final SimulatedBookkeeper bookkeeper;
    private final SimulatedReceiver main;
    private final SimulatedReceiver additional;
    private final Optional<SimulatedBalanceProbes> probes;
    private final List<String> log = new ArrayList<>();

    private final PaymentSelection selection;
    private final DeliveryPreparer preparer;

    private final Set<String> sent = new HashSet<>();
    /** A renewal takes over one of these, unless it is assigned itself. */
    private final Set<String> renewalOrders = new HashSet<>(Set.of(SimulatedPayment.ORDER));

    private final Set<TaskId> repetitions = new HashSet<>();
    private final Set<TaskId> resolved = new HashSet<>();
    private final Set<String> voided = new HashSet<>();
    private SimulatedRoutes routes;
    private String order = SimulatedPayment.ORDER;
    private boolean isRenewalAssigned;
    private boolean isCorrected;
    private boolean wasSuspectRejected;
    private boolean hasExpired;
    private boolean wasRebuilt;
    private boolean wasRebuildRefused;
    private boolean wasAdditionalRemoved;
    private long lastChecked;
    private int wrongOrders;

    /** @param carelessSeed if present, the shops make mistakes, and their routes ask for balances */
    MoneyWorld(GatewayStoreRig rig, Statement sql, MoneyHistory history, OptionalLong carelessSeed) {
        this.rig = rig;
        this.sql = sql;
        this.payment = history.payment();
        this.routes = history.routes();
        var plain = new ConfiguredBookingContext(() -> routes.config(), _ -> Optional.empty());
        this.context = carelessSeed.isPresent() ? SimulatedBalanceProbes.asking(plain) : plain;
        this.payments = rig.stores().payments(context, rig.ids()::next);
        this.check = rig.stores().ledgerCheck();
        this.approvals = rig.stores()
                .approvals(
                        false,
                        new AdjustmentTasks(
                                _ -> Optional.of(
                                        new AdjustmentTasks.Target(ACCOUNT, "stripe", routes.routing(), false)),
                                rig.ids()::next));
        this.main = routes.main() == SimulatedRoutes.Kind.PLUGIN
                ? new SimulatedPlugin(payment)
                : new SimulatedReceiver(routes.main() == SimulatedRoutes.Kind.SAGA);
        this.additional = routes.main() == SimulatedRoutes.Kind.BESIDE_PLUGIN
                ? new SimulatedPlugin(payment)
                : new SimulatedReceiver(false);
        this.probes = carelessSeed.stream()
                .mapToObj(seed -> new SimulatedBalanceProbes(rig, this::execute, context, main, additional, seed))
                .findFirst();
        this.node = new SimulatedNode(
                rig, payments, route -> probes.isPresent() ? probes.get().shop(route) : receiver(route));
        this.selection = SelectionFactory.selection(() -> routes.config(), rig.stores());
        this.preparer =
                new DeliveryPreparer(payments, rig.admin(), null, rig.stores().discrepancies(), new LoggedAlerts());
        node.aroundCalls(this::screen, task -> {
            if (receiver(task.route()) instanceof SimulatedPlugin) {
                preparer.reportEndsOfBatch(task);
            }
        });
        probes.ifPresent(_ -> node.probeBalances(SimulatedBalanceProbes.AFTER));
        this.bookkeeper = new SimulatedBookkeeper(
                rig, approvals, payment, routes.hasAdditional() ? List.of(main, additional) : List.of(main));
        for (String table : List.of(
                "async_task",
                "task_attempt",
                "payment",
                "ledger_entry",
                "discrepancy",
                "key_revocation",
                "node",
                "payment_selection",
                "batch_delivery",
                "hand_booking",
                "hand_question",
                "payment_log",
                "payment_check")) {
            execute("DELETE FROM " + table);
        }
        execute("UPDATE ledger_history SET last_task_id = 0, is_complete = TRUE");
        dump();
    }

    boolean wasRebuildRefused() {
        return wasRebuildRefused;
    }

    int wrongOrders() {
        return wrongOrders;
    }

    List<String> log() {
        return log;
    }

    private SimulatedReceiver receiver(String route) {
        return route.equals(ADDITIONAL) ? additional : main;
    }

    /** What a route's handler does before it calls the receiver. */
    private Optional<Outcome> screen(LeasedTask task) {
        Optional<Outcome> declined = hasSelect(receiver(task.route())) ? selection.screen(task) : Optional.empty();
        try {
            return declined.isEmpty()
                            && receiver(task.route()) instanceof SimulatedPlugin
                            && preparer.prepare(task, true) instanceof DeliveryPreparer.Prepared.Skip(Outcome outcome)
                    ? Optional.of(outcome)
                    : declined;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private boolean hasSelect(SimulatedReceiver receiver) {
        return receiver == main ? routes.select().isOfMain() : routes.select().isOfAdditional();
    }

    /** False while the route's {@code select} has not matched the payment. */
    private boolean hasPayment(SimulatedReceiver receiver) {
        String route = receiver == main ? "orders(-v2)?" : ADDITIONAL;
        return !hasSelect(receiver)
                || number("SELECT COUNT(*) FROM payment_selection WHERE decisions REGEXP '" + route + "=SELECTED'") > 0;
    }

    void play(List<Step> steps) {
        for (Step step : steps) {
            log.add(step.act().name());
            log.set(log.size() - 1, step.act() + " " + perform(step));
            if (!CHANGE_NO_MONEY.contains(step.act())) {
                checkStep();
            }
            if (step.choice() % 5 == 1) {
                probes.ifPresent(this::probe);
            }
        }
        log.add("the provider sends what is left, and operators clear up");
        clearUp();
        judge();
        probes.ifPresent(this::judgeBalances);
    }

    /** An operator who resolves a delivery has booked it by the time that the probe asks. */
    private void probe(SimulatedBalanceProbes all) {
        if (!resolved.isEmpty()) {
            node.bookQueue(false);
            bookDue();
            bookResolved();
            checkStep();
        }
        all.run(routes);
    }

    private String perform(Step step) {
        int choice = step.choice();
        return switch (step.act()) {
            case SEND -> send(pickEvent(choice), false) + done(() -> node.bookQueue(choice % 3 == 0));
            case SEND_UNBOOKED -> send(pickEvent(choice), false);
            case SEND_HELD -> send(pickEvent(choice), true);
            case FORGE -> send(SimulatedPayment.FORGED, false);
            case BOOK_QUEUE -> done(() -> node.bookQueue(choice % 2 == 0));
            case BOOK_DUE -> done(this::bookDue);
            case BOOK_AND_FAIL -> done(() -> bookAndFail(choice % 12));
            case CLAIM -> done(() -> node.claim(1 + choice % 4));
            case RESPOND -> node.respond(choice / 7, Response.values()[choice % 7]);
            case WAIT -> done(this::makeRetriesDue);
            case DELIVER_ALL -> done(this::deliverAll);
            case CRASH -> done(() -> crash(choice % 2 == 0));
            case RESOLVE ->
                onTask(
                        choice,
                        task -> isOpen(task) && !isHeld(task) && hasPayment(receiver(task.route())),
                        this::resolve);
            case RETRY -> onTask(choice, task -> task.status() == TaskStatus.FAILED, this::retry);
            case REVOKE_KEY -> done(this::revokeKey);
            case RELEASE -> onTask(choice, MoneyWorld::isHeld, task -> decideHeld(task, choice % 2 == 0));
            case VOID ->
                onTask(choice, task -> isVoidable(task) && !voided.contains(movement(task)), this::voidMovement);
            case UNDO_VOID -> onTask(choice, task -> voided.contains(movement(task)), this::undoVoid);
            case ASSIGN -> onTask(choice, _ -> true, task -> assign(task, "order-" + choice % 3));
            case EXPIRE -> done(this::expire);
            case RENAME_ROUTE -> reload(!routes.isRenamed(), routes.hasAdditional());
            case TOGGLE_ADDITIONAL_ROUTE ->
                additional instanceof SimulatedPlugin ? "" : reload(routes.isRenamed(), !routes.hasAdditional());
            case ROLL_BACK -> rollBack(pickEvent(choice));
            case ENTER_HISTORY -> done(this::enterHistory);
            case REBUILD -> rebuild(DAMAGE.get(choice % DAMAGE.size()));
            case OMIT_CORRECTIONS -> done(this::omitCorrections);
            case DUMP -> done(this::dump);
            case ADJUST -> bookkeeper.book(choice, true);
            case ACCEPT -> bookkeeper.book(choice, false);
            case MISTYPE -> bookkeeper.bookCarelessly(choice, sent);
            case CORRECT -> bookkeeper.correct(choice, this::bookDue);
            case LOSE -> bookkeeper.loseWebhooks(choice, sent);
            case ANSWER -> answer(choice);
            case FOLLOW_ADVICE -> correctPlugin();
            case SEND_ELSEWHERE ->
                send(SECOND_ACCOUNT, List.of(pickEvent(choice)), false) + done(() -> bookQueueSometimes(choice));
            case SEND_BATCH -> sendBatch(choice) + done(() -> bookQueueSometimes(choice));
            case CHANGE_SELECT -> changeSelect();
            case UPGRADE -> done(this::upgrade);
        };
    }

    private static String done(Runnable act) {
        act.run();
        return "";
    }

    // The provider and the gateway

    /** Mostly one that has not been sent. */
    private PaymentEvent pickEvent(int choice) {
        List<PaymentEvent> unsent = payment.events().stream()
                .filter(event -> !sent.contains(event.eventId()))
                .toList();
        List<PaymentEvent> events = unsent.isEmpty() || choice % 5 == 0 ? payment.events() : unsent;
        return events.get(choice / 5 % events.size());
    }

    private void bookQueueSometimes(int choice) {
        if (choice / 64 % 4 > 0) {
            node.bookQueue(choice % 3 == 0);
        }
    }

    private String sendBatch(int choice) {
        List<PaymentEvent> unsent = new ArrayList<>(payment.events());
        unsent.removeIf(event -> sent.contains(event.eventId()));
        Collections.shuffle(unsent, new Random(choice));
        return unsent.isEmpty() ? "" : send(ACCOUNT, unsent.subList(0, Math.min(unsent.size(), 2 + choice % 2)), false);
    }

    private String send(PaymentEvent event, boolean isHeld) {
        return send(ACCOUNT, List.of(event), isHeld);
    }

    /** An event that comes again after its task has expired is too old, and is held. */
    private String send(String account, List<PaymentEvent> events, boolean isHeld) {
        PaymentEvent first = events.getFirst();
        boolean isRepeated = sent.contains(first.eventId());
        if (bookkeeper.isLost(first.eventId()) || (isRepeated && first.equals(SimulatedPayment.FORGED))) {
            return "";
        }
        events.forEach(event -> sent.add(event.eventId()));
        // Intake drops a held event that moves no money and that the main route ignores.
        boolean canBeHeld =
                routes.main() != SimulatedRoutes.Kind.NARROW || !first.eventId().equals("authorised");
        for (NewTask task :
                node.receive(account, events, routes.routing(), (isHeld && canBeHeld) || (isRepeated && hasExpired))) {
            if (!task.payment().route().isIgnored()) {
                receiver(task.route()).select(task.event());
            }
            if (isRepeated && !task.payment().route().isOnAdditionalRoute()) {
                repetitions.add(task.id());
            }
        }
        return events.stream().map(PaymentEvent::eventId).collect(Collectors.joining(" "));
    }

    private String changeSelect() {
        routes = routes.with(routes.hasSecondAccount(), routes.select().changed());
        reconsiderSelection();
        return routes.select().name();
    }

    private void reconsiderSelection() {
        if (routes.select().isOfMain()) {
            new DiscrepancyReview(
                            rig.stores().discrepancies(),
                            Map.of(DiscrepancyKind.NOT_SELECTED, selection::review),
                            () -> 0)
                    .run();
        }
    }

    private List<TaskId> due() {
        execute("UPDATE async_task SET next_retry_time = UTC_TIMESTAMP(3) WHERE status = 0 AND wait_reason = 0 AND"
                + " lane = "
                + LaneIds.BOOKING);
        execute("UPDATE async_task SET link_due = UTC_TIMESTAMP(3) WHERE link_due IS NOT NULL");
        return payments.due(Duration.ofDays(1));
    }

    private void bookDue() {
        List<TaskId> due = due();
        if (!due.isEmpty()) {
            payments.book(due);
        }
    }

    private void bookAndFail(int statements) {
        var left = new AtomicInteger(statements);
        try {
            new ObservedBookings(rig, context)
                    .store(() -> {
                        if (left.getAndDecrement() == 0) {
                            throw new StoreException(StoreException.Kind.UNAVAILABLE, "connection lost");
                        }
                    })
                    .book(due());
        } catch (StoreException e) {
            assertThat(e).hasMessage("connection lost");
        }
    }

    /** A saga goes on waiting for its order. */
    private void makeRetriesDue() {
        execute("UPDATE async_task SET next_retry_time = UTC_TIMESTAMP(3) WHERE status = 0 AND wait_reason <> 5 AND"
                + " attempts > 0");
    }

    private void deliverAll() {
        bookDue();
        makeRetriesDue();
        while (node.claim(100)) {
            node.completeAll();
            bookDue();
        }
    }

    private void crash(boolean receiverApplies) {
        node.crash(receiverApplies);
        execute("UPDATE async_task SET next_retry_time = UTC_TIMESTAMP(3) WHERE status = 1");
        node.takeOverExpiredLeases();
    }

    /** What retention does after the dedup memory. The forged event stays until an operator has seen to it. */
    private void expire() {
        node.bookQueue(false);
        enterHistory();
        bookDue();
        bookResolved();
        reconsiderSelection();
        // A payment that is selected only after its tasks have expired is owed none of them.
        if (!hasPayment(main) || !hasPayment(additional)) {
            return;
        }
        String ended = " WHERE status IN (2, 4) AND event_id <> 'forged' AND (biz_id <> '' OR effect_key IS NULL)"
                + " AND NOT (status = 4 AND payment_flags & 130 = 128 AND LOCATE('batch: ', payment_facts) > 0)";
        execute("DELETE FROM task_attempt WHERE task_id IN (SELECT id FROM async_task" + ended + ")");
        execute(LedgerDifferences.ALLOW_EXPIRY);
        execute("DELETE FROM async_task" + ended);
        try {
            new JdbcSession(sql.getConnection()).update(RetentionSql.DELETE_BATCH_SENDERS, 0L, Long.MAX_VALUE);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        hasExpired = true;
    }

    private String reload(boolean isRenamed, boolean hasAdditional) {
        wasAdditionalRemoved |= routes.hasAdditional() && !hasAdditional;
        routes = new SimulatedRoutes(
                routes.main(),
                routes.everyEvent(),
                isRenamed,
                hasAdditional,
                routes.hasSecondAccount(),
                routes.select());
        if (routes.select().isOfMain()) {
            // This node also claims under the former name, where the route's condition would not apply.
            execute("UPDATE async_task SET route = '%s' WHERE route <> '%s' AND status IN (0, 1, 3)"
                    .formatted(routes.mainName(), ADDITIONAL));
        }
        return routes.toString();
    }

    /** Version 0.2.0 knows no corrections, and computes a running total's increase from the route's tasks. Its clock is behind. */
    private String rollBack(PaymentEvent event) {
        node.bookQueue(false);
        bookDue();
        String effect = event.effect().orElseThrow().key();
        List<TaskRow> tasks = tasks(_ -> true);
        boolean isFirst = tasks.isEmpty()
                && effect.startsWith("paid:")
                && event.bizId().equals(order)
                && event.facts().basis() == PaymentFacts.Basis.INCREMENT;
        boolean isRefund = effect.startsWith("refunded:")
                && tasks.stream()
                        .anyMatch(task ->
                                task.bizId().equals(order) && task.effectKey().contains(":paid:"))
                && tasks.stream()
                        .noneMatch(task -> isHeld(task)
                                || task.effectKey().contains("-correction-")
                                || task.payment().ledger().effect().equals(effect)
                                || task.effectKey().endsWith(effect));
        if (!(isFirst || isRefund)
                || isCorrected
                || hasExpired
                || wasRebuilt
                || routes.everyEvent()
                || routes.hasPlugin()
                || routes.hasAdditional()) {
            return "";
        }
        long minor = event.amountMinor().orElseThrow();
        boolean isTotal = event.facts().basis() == PaymentFacts.Basis.RUNNING_TOTAL;
        if (isTotal) {
            minor = Math.max(
                    0,
                    minor
                            - tasks.stream()
                                    .filter(task -> !task.payment().route().isOnAdditionalRoute())
                                    .filter(task -> task.effectKey().contains(":refunded:"))
                                    .mapToLong(task -> task.amountMinor().orElseThrow())
                                    .sum());
        }
        enterHistory();
        long id = rig.ids().next().value();
        // As the migration leaves it, if version 0.2.0 ran last.
        execute("UPDATE ledger_history SET is_complete = FALSE, last_task_id = " + (id - (60_000L << 22)));
        assertThat(payments.state()).isEqualTo(LedgerState.ENTERING_HISTORY);
        id -= 30_000L << 22;
        // Flag 1 is tracked, 8 booked and 256 a running total.
        execute("""
            INSERT INTO async_task (id, source, endpoint, route, event_id, provider_txn_id, biz_id, amount_minor, currency, effect_key,
                                    occurred_at, status, lease_epoch, attempts, payment_flags, payment_facts, content_digest)
            VALUES (%d, 'shop', 'shop', '%s', '%s', 'pay_1', 'A', %d, 'EUR', 'shop:%s', '%s', 2, 1, 1, %d, 'id: pay_1\\n', REPEAT(0x00, 32))
            """.formatted(
                        id,
                        routes.mainName(),
                        event.eventId(),
                        minor,
                        effect,
                        Params.text(event.occurredAt().orElseThrow()),
                        isTotal ? 265 : 9));
        sent.add(event.eventId());
        main.select(event);
        main.receive(delivery(rig.row(new TaskId(id))));
        return event.eventId();
    }

    private void enterHistory() {
        for (int batch = 0; payments.enterHistory() != LedgerState.COMPLETE; batch++) {
            assertThat(batch).as("batches of history").isLessThan(10);
        }
    }

    /** Without a log, expired tasks take with them what only they knew, such as the order that an event named. */
    private String rebuild(String damage) {
        enterHistory();
        deliverAll();
        for (int round = 0; round < 5 && !due().isEmpty(); round++) {
            deliverAll();
        }
        boolean hasLog = number("SELECT COUNT(*) FROM payment WHERE state NOT LIKE '%\"log\"%'") == 0;
        if ((hasExpired && !hasLog) || ledger().isEmpty()) {
            return "";
        }
        Map<String, Long> before = orders(ledger(), _ -> true);
        List<String> payments = column("SELECT payment_key FROM payment WHERE state IS NOT NULL");
        copyLedger("intact");
        Stream.of(damage.split("; ")).forEach(this::execute);
        if (payments.stream()
                .anyMatch(key -> check.previewRebuild(key, "").refusal().isPresent())) {
            assertThat(hasLog)
                    .as(
                            "a rebuild is refused although the log is intact: %s",
                            payments.stream()
                                    .map(key -> check.previewRebuild(key, "").refusal())
                                    .toList())
                    .isFalse();
            // The operator restores the tables from a backup instead.
            Stream.of((OLDER_RECORD + "; " + OLDER_ROWS)
                            .replace("dumped", "intact")
                            .split("; "))
                    .forEach(this::execute);
            wasRebuildRefused = true;
            return "refused after " + damage;
        }
        payments.forEach(key -> approvals.request(new OperatorAction.RebuildPayment(key, ""), OPERATOR, "damaged"));
        bookDue();
        assertThat(orders(ledger(), _ -> true))
                .as("the ledger after: %s", damage)
                .isEqualTo(before);
        wasRebuilt = true;
        return damage;
    }

    /**
     * Two things cannot be imitated. That version entered and reversed an event that was voided before it had an entry,
     * and it left a voided event of a batch to an operator even if the request had not been forwarded.
     */
    private void upgrade() {
        if (column("SELECT state FROM payment WHERE state IS NOT NULL").stream()
                        .map(state -> PaymentCodec.decode(state.getBytes(StandardCharsets.UTF_8)))
                        .flatMap(stored -> stored.baselines().stream())
                        .allMatch(baseline -> baseline.entries() > 0)
                && tasks(task -> task.status() == TaskStatus.COMPENSATED
                                && task.payment().route().forwardsOriginal()
                                && !task.payment().batchId().isEmpty())
                        .isEmpty()) {
            try {
                LedgerDifferences.forgetLogs(this::execute);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
            dump();
        }
    }

    private void omitCorrections() {
        Payment whole = PaymentCodec.decode(column("SELECT state FROM payment WHERE state IS NOT NULL")
                .getFirst()
                .getBytes(StandardCharsets.UTF_8));
        var without = new Payment(
                whole.facts(),
                whole.entries().stream().filter(entry -> !entry.isCorrection()).toList(),
                whole.members().stream()
                        .filter(member -> !member.eventId().isEmpty())
                        .toList(),
                whole.carriers().stream()
                        .filter(carrier -> EntryRules.correctionNumber(carrier.key()) == 0)
                        .toList());
        execute("UPDATE payment SET state = 0x" + HexFormat.of().formatHex(PaymentCodec.encode(without))
                + " WHERE state IS NOT NULL");
        execute("DELETE FROM ledger_entry WHERE corrects IS NOT NULL");
        execute("DELETE FROM payment_log");
        execute("DELETE FROM async_task WHERE event_id LIKE 'ledger:%'");
        RebuildPreview preview = check.previewRebuild(PAYMENT, "");
        assertThat(preview.netBefore() + " to " + preview.netAfter()).isEqualTo("73.00 EUR to 50.00 EUR");
        approvals.request(new OperatorAction.RebuildPayment(PAYMENT, ""), OPERATOR, "differs");
        bookDue();
    }

    private void dump() {
        copyLedger("dumped");
    }

    private void copyLedger(String prefix) {
        for (String table : List.of("payment", "ledger_entry")) {
            execute("CREATE TEMPORARY TABLE IF NOT EXISTS %1$s_%2$s LIKE %2$s".formatted(prefix, table));
            execute("DELETE FROM %s_%s".formatted(prefix, table));
            execute("INSERT INTO %1$s_%2$s SELECT * FROM %2$s".formatted(prefix, table));
        }
    }

    private String answer(int choice) {
        bookDue();
        return bookkeeper.answer(choice) + done(this::bookDue);
    }

    // Operators

    private String onTask(int choice, Predicate<TaskRow> condition, Consumer<TaskRow> act) {
        List<TaskRow> tasks = tasks(condition);
        if (tasks.isEmpty()) {
            return "";
        }
        TaskRow task = tasks.get(choice / 3 % tasks.size());
        act.accept(task);
        return task.route() + " " + task.eventId();
    }

    private List<TaskRow> tasks(Predicate<TaskRow> condition) {
        return rig.admin().list(TaskQuery.newest(500)).reversed().stream()
                .filter(condition)
                .toList();
    }

    /** A suppressed sibling is shown with its carrier's status. */
    private static boolean isOpen(TaskRow task) {
        return (task.status() == TaskStatus.PENDING || task.status() == TaskStatus.FAILED)
                && !task.payment().booking().isSibling();
    }

    private static boolean isHeld(TaskRow task) {
        return task.status() == TaskStatus.PENDING && task.waitReason() == WaitReason.HELD;
    }

    private String movement(TaskRow task) {
        return payment.movementOf(task.eventId());
    }

    private boolean isVoidable(TaskRow task) {
        return !movement(task).isEmpty();
    }

    private void change(TaskRow task, TaskStatus to) {
        rig.admin().change(new StateChange(task.id(), task.status(), to, OPERATOR, "simulated"));
    }

    private void resolve(TaskRow task) {
        change(task, TaskStatus.COMPENSATED);
        if (receiver(task.route()) instanceof SimulatedPlugin plugin) {
            plugin.enter(task.eventId(), task.bizId());
        } else {
            resolved.add(task.id());
        }
    }

    /** The operator books what each resolved task carries, unless the receiver has it already. */
    private void bookResolved() {
        tasks(task -> resolved.contains(task.id()) && !task.payment().booking().isSibling())
                .forEach(task -> receiver(task.route()).receive(delivery(task)));
    }

    private static Delivery delivery(TaskRow task) {
        var request = new RawRequest("", "", "", "", List.of(), new byte[0], "");
        return DeliveryFactory.of(task, new TaskContent(request, new byte[0]));
    }

    private void retry(TaskRow task) {
        change(task, TaskStatus.PENDING);
    }

    private void revokeKey() {
        approvals.request(
                new OperatorAction.RevokeKey(ACCOUNT, "key:leaked", SimulatedPayment.MIDNIGHT), OPERATOR, "leaked");
        rig.stores().revocations().step(500);
        execute("DELETE FROM key_revocation");
    }

    /**
     * The forged event is rejected, and an obvious duplicate may be. All else is released. Only the rejection of a
     * suspect counts on an additional route, and it says that the event is forged, which a duplicate is not.
     */
    private void decideHeld(TaskRow task, boolean rejectsDuplicates) {
        boolean isSuspect = task.suspicion() == Suspicion.SUSPECT;
        boolean isForged = task.eventId().equals(SimulatedPayment.FORGED.eventId())
                && (isSuspect || !task.payment().route().isOnAdditionalRoute());
        if (isForged
                || (rejectsDuplicates
                        && !isSuspect
                        && repetitions.contains(task.id())
                        && task.effectKey().isEmpty())) {
            change(task, TaskStatus.COMPENSATED);
            wasSuspectRejected |= isSuspect;
        } else if (isSuspect) {
            approvals.request(new OperatorAction.ReleaseTasks(List.of(task)), OPERATOR, "genuine");
        } else {
            rig.admin().release(task.id(), OPERATOR, "genuine");
        }
    }

    /** An undo on a task that has not had its first booking is unknown to the others, which refuse a new void. */
    private void voidMovement(TaskRow task) {
        try {
            approvals.request(new OperatorAction.VoidEvent(task.id()), OPERATOR, "simulated");
        } catch (StoreException e) {
            if (tasks(other -> other.payment().booking().isRestored()
                            && other.payment().booking().awaitsBooking())
                    .isEmpty()) {
                throw e;
            }
            assertThat(e).hasMessageContaining("is already voided; nothing was done");
            return;
        }
        voided.add(movement(task));
        isCorrected = true;
    }

    /** Until both have had their first booking, a task knows nothing of a void that names another, and refuses the undo. */
    private void undoVoid(TaskRow task) {
        try {
            approvals.request(new OperatorAction.UndoVoid(task.id()), OPERATOR, "simulated");
        } catch (StoreException e) {
            if (e.getMessage().contains("a person has said that the shop has its money")) {
                assertThat(bookkeeper.accepted())
                        .as(
                                "the movements that were said to be in the shop, when the undo of %s was refused",
                                task.eventId())
                        .anyMatch(real -> real.events().contains(task.eventId()));
                return;
            }
            boolean isVoidUnbooked = !tasks(other -> other.payment().booking().isVoided()
                            && other.payment().booking().awaitsBooking()
                            && movement(other).equals(movement(task)))
                    .isEmpty();
            if (!(task.payment().booking().awaitsBooking() || isVoidUnbooked)
                    || task.payment().booking().isVoided()) {
                throw e;
            }
            assertThat(e).hasMessageContaining("is not voided; nothing was done");
            return;
        }
        voided.remove(movement(task));
    }

    /** Assignments are ordered by the database's clock, so the next one must not share this one's millisecond. */
    private void assign(TaskRow task, String wanted) {
        approvals.request(new OperatorAction.AssignOrder(task.id(), wanted), OPERATOR, "simulated");
        execute("DO SLEEP(0.001)");
        if (task.payment().ids().contains("pay_2")) {
            renewalOrders.clear();
            renewalOrders.add(wanted);
            isRenewalAssigned = true;
        } else {
            order = wanted;
            if (!isRenewalAssigned) {
                renewalOrders.add(wanted);
            }
        }
        isCorrected = true;
    }

    private void clearUp() {
        log.addAll(bookkeeper.correctWhatOnlyItCanFind(this::bookDue));
        payment.events().stream()
                .filter(event -> !sent.contains(event.eventId()))
                .forEach(event -> send(event, false));
        node.bookQueue(false);
        enterHistory();
        for (String question = nextAnswer(); !question.isEmpty(); question = nextAnswer()) {
            log.add(question);
            assertThat(log).hasSizeLessThan(100);
        }
        if (routes.select() == SimulatedRoutes.Select.MAIN_MISTYPED) {
            changeSelect();
        }
        for (int round = 0; round < 3 || (round < 8 && hasOpenBatch()); round++) {
            deliverAll();
            reconsiderSelection();
            for (TaskRow task : tasks(task -> isHeld(task) || task.status() == TaskStatus.FAILED)) {
                if (isHeld(task)) {
                    decideHeld(task, true);
                } else if (task.lastError().key().equals("outcome.sender-ended")) {
                    resolve(task);
                } else {
                    retry(task);
                }
            }
            if (round == 1) {
                bookDue();
                voidForged();
            }
        }
        deliverAll();
        checkStep();
        bookResolved();
        bookkeeper.compareReceivers(ledger());
        log.add(correctPlugin());
        bookWhatDiscrepanciesName();
    }

    private boolean hasOpenBatch() {
        return !tasks(task -> isOpen(task) && !task.payment().batchId().isEmpty())
                .isEmpty();
    }

    /** An answer can wait for an attempt to end, and the next question for that answer. */
    private String nextAnswer() {
        String question = answer(0);
        for (int round = 0; question.isEmpty() && bookkeeper.hasBooked() && !due().isEmpty(); round++) {
            assertThat(round).as("bookings that call for another").isLessThan(5);
            deliverAll();
            question = answer(0);
        }
        return question;
    }

    /** A rejection on any route has taken the forgery out of the ledger already. */
    private void voidForged() {
        if (wasSuspectRejected) {
            return;
        }
        for (TaskRow task : tasks(task -> task.eventId().equals(SimulatedPayment.FORGED.eventId())
                && !task.payment().route().isOnAdditionalRoute()
                && !task.payment().booking().awaitsBooking())) {
            approvals.request(new OperatorAction.VoidEvent(task.id()), OPERATOR, "forged");
        }
    }

    /** Oldest first. */
    private List<DiscrepancyRow> openDiscrepancies() {
        var query = new DiscrepancyQuery(
                Set.of(DiscrepancyStatus.OPEN), Optional.empty(), Optional.empty(), Long.MAX_VALUE, 200);
        return rig.stores().discrepancies().list(query).reversed().stream()
                .filter(row -> !row.finding().kind().equals(DiscrepancyKind.SHOP_DIFFERS.code()))
                .toList();
    }

    private static Stream<LedgerRow> namedEntries(DiscrepancyFinding finding, List<LedgerRow> ledger) {
        return ENTRY_KEY
                .matcher(finding.detail())
                .results()
                .flatMap(
                        key -> ledger.stream().filter(entry -> entry.effectKey().equals(key.group(1))));
    }

    /** Does to the letter what each discrepancy about the plugin says, and returns their texts. */
    private String correctPlugin() {
        List<String> followed = new ArrayList<>();
        for (DiscrepancyRow row : openDiscrepancies()) {
            DiscrepancyFinding finding = row.finding();
            if (finding.kind().equals(LedgerFindings.UNDELIVERED)
                    && receiver(LedgerFindings.undeliveredRoute(finding.reference()))
                            instanceof SimulatedPlugin plugin) {
                if (finding.detail().contains("Once the deliveries are done")
                        && number("SELECT COUNT(*) FROM async_task WHERE status IN (0, 1, 3)") > 0) {
                    continue;
                }
                Matcher sender = BATCH_SENDER.matcher(finding.detail());
                boolean isOfBatch = sender.find();
                if (isOfBatch
                        && number("SELECT COUNT(*) FROM async_task WHERE status IN (0, 1, 3) AND id = "
                                        + sender.group(1))
                                > 0) {
                    continue;
                }
                assertThat(isOfBatch
                                || isCorrected
                                || bookkeeper.hasBooked()
                                || sent.contains(SimulatedPayment.FORGED.eventId()))
                        .as("no operator has corrected anything: %s", finding.detail())
                        .isTrue();
                follow(finding, plugin);
                rig.stores()
                        .discrepancies()
                        .move(row.id(), row.version(), new DiscrepancyMove.Resolve("done"), OPERATOR);
                followed.add(finding.detail());
            }
        }
        return String.join("\n", followed);
    }

    /** Touches only the movements that the discrepancy names, and gives them the amounts that it states. */
    private void follow(DiscrepancyFinding advice, SimulatedPlugin plugin) {
        List<LedgerRow> ledger = ledger();
        if (BATCH_SENDER.matcher(advice.detail()).find()) {
            payment.events().stream()
                    .filter(event -> advice.detail().startsWith("Event " + event.eventId() + " "))
                    .map(event -> plugin.movement(
                            EffectKey.parse(event.effect().orElseThrow().key())))
                    .forEach(movement -> plugin.setEverywhere(
                            movement,
                            pluginOrders(
                                    plugin,
                                    ledger,
                                    effect -> plugin.movement(effect).equals(movement))));
            return;
        }
        // What was typed by hand has no id that the shop knows, so the operator compares that kind of movement.
        if (bookkeeper.hasBooked()) {
            ENTRY_KEY
                    .matcher(advice.detail())
                    .results()
                    .forEach(key -> plugin.copyFamily(EffectKey.parse(EffectKeys.effect(key.group(1))), ledger));
            return;
        }
        Map<String, Map<String, Long>> stated = new HashMap<>();
        STATED.matcher(advice.detail()).results().forEach(line -> {
            EffectKey effect = EffectKey.parse(EffectKeys.effect(line.group(3)));
            stated.computeIfAbsent(plugin.movement(effect), _ -> new HashMap<>())
                    .merge(
                            plugin.shopOrder(effect, line.group(2)),
                            line.group(1) == null
                                    ? 0
                                    : Long.parseLong(line.group(1).replace(".", "")),
                            Long::sum);
        });
        assertThat(stated).as(advice.detail()).isNotEmpty();
        stated.forEach(plugin::setEverywhere);
    }

    private void bookWhatDiscrepanciesName() {
        List<LedgerRow> ledger = ledger();
        for (DiscrepancyRow row : openDiscrepancies()) {
            DiscrepancyFinding finding = row.finding();
            if (finding.kind().equals(DiscrepancyKind.NOT_SELECTED.code()) && !hasPayment(main)) {
                continue;
            }
            assertThat(finding.kind()).as(finding.detail()).isIn(LedgerFindings.UNDELIVERED, LedgerFindings.UNBOOKED);
            if (finding.kind().equals(LedgerFindings.UNDELIVERED)) {
                boolean isAdditional = finding.reference().startsWith(ADDITIONAL);
                assertThat(isAdditional ? wasAdditionalRemoved : !TAKE_CORRECTIONS.contains(routes.main()))
                        .as("the route could have taken this: %s", finding.detail())
                        .isTrue();
                SimulatedReceiver receiver = isAdditional ? additional : main;
                if (finding.detail().contains("Book nothing if the route has a select") && !hasPayment(receiver)) {
                    continue;
                }
                boolean mayHaveIt = finding.detail().contains("Unless that receiver has it already");
                namedEntries(finding, ledger)
                        .filter(entry -> !(mayHaveIt && receiver.wasDelivered(key(entry))))
                        .forEach(entry -> receiver.bookByHand(
                                key(entry), entry.order(), entry.amount().minor()));
            }
        }
    }

    // The judges

    private void checkStep() {
        // The check names an adjustment's discrepancy while that is open, but must not be the one to open it.
        long reported = bookkeeper.hasBooked() ? number("SELECT COALESCE(MAX(id), 0) FROM discrepancy") : 0;
        assertThat(Stream.of(PAYMENT, SECOND_ACCOUNT + ":pay_1", RENEWAL)
                        .filter(key -> key.equals(PAYMENT)
                                || (key.equals(RENEWAL)
                                        ? payment == SimulatedPayment.SUBSCRIPTION
                                        : routes.hasSecondAccount()))
                        .flatMap(key -> check.check(key, order).stream())
                        .flatMap(difference -> difference.details().stream())
                        .filter(detail -> !(detail.key().equals(Difference.SHOP_DIFFERS)
                                && Long.parseLong(detail.arguments().getLast().text()) <= reported))
                        .map(Sentence::english))
                .isEmpty();
        String fed = "'" + routes.mainName() + "', '" + (routes.hasAdditional() ? ADDITIONAL : "") + "'";
        assertThat(number("SELECT COUNT(*) FROM async_task WHERE id > " + lastChecked
                        + " AND status = 0 AND route NOT IN (" + fed + ")"))
                .as("new tasks for a route that does not exist")
                .isZero();
        lastChecked = rig.ids().next().value();
    }

    private void judge() {
        assertThat(LedgerDifferences.in(check)).isEmpty();
        assertThat(tasks(task -> isOpen(task) && !task.bizId().isEmpty()))
                .as("unfinished tasks")
                .isEmpty();
        List<LedgerRow> ledger = ledger();
        long net = payment.net(voided);
        assertThat(ledger.stream().mapToLong(row -> row.amount().minor()).sum())
                .as("the ledger's net")
                .isEqualTo(net);
        if (payment == SimulatedPayment.SUBSCRIPTION) {
            judgePeriods(ledger);
        } else if (!voided.contains("payment")) {
            assertThat(orders(ledger, _ -> true))
                    .as("the ledger's orders")
                    .isEqualTo(net == 0 ? Map.of() : Map.of(order, net));
        }
        long byDay = IntStream.of(-1, 0)
                .mapToObj(day -> SimulatedPayment.MIDNIGHT.plus(Duration.ofDays(day)))
                .map(from -> new Period(from, from.plus(Duration.ofDays(1))))
                .flatMap(day -> rig.stores().ledger().sums(List.of(day), false).get(day).stream())
                .mapToLong(sum -> sum.amount().minor())
                .sum();
        assertThat(byDay).as("the daily totals").isEqualTo(net);
        if (!hasPayment(main) && !hasPayment(additional) || !hasPayment(main) && !routes.hasAdditional()) {
            assertThat(orders(ledger, main::selects).isEmpty()
                            || openDiscrepancies().stream()
                                    .anyMatch(row -> row.finding().kind().equals(DiscrepancyKind.NOT_SELECTED.code())))
                    .as("money that no route has is reported")
                    .isTrue();
        }
        assertThat(main.orders()).as("the main receiver").isEqualTo(expected(ledger, main));
        assertThat(additional.orders()).as("the additional receiver").isEqualTo(expected(ledger, additional));
    }

    private void judgePeriods(List<LedgerRow> ledger) {
        if (!voided.contains("payment")) {
            assertThat(orders(ledger, effect -> !SimulatedPayment.isOfRenewal(effect)))
                    .as("the first period's orders")
                    .isEqualTo(Map.of(order, 2000L));
        }
        if (!voided.contains("payment") && !voided.contains("renewal")) {
            assertThat(orders(ledger, SimulatedPayment::isOfRenewal).keySet())
                    .as("the renewal's orders")
                    .hasSize(1)
                    .isSubsetOf(renewalOrders);
        }
    }

    /** The operators have done what the other discrepancies say. */
    private void judgeBalances(SimulatedBalanceProbes all) {
        openDiscrepancies()
                .forEach(row -> rig.stores()
                        .discrepancies()
                        .move(row.id(), row.version(), new DiscrepancyMove.Resolve("done"), OPERATOR));
        // Money that was accepted without an entry, and a refund that was typed for an order without a payment.
        wrongOrders = all.judge(routes, column("""
            SELECT order_id FROM hand_booking h
             WHERE task_id = 0 AND state = 'OPEN'
                OR NOT EXISTS (SELECT 1 FROM ledger_entry e WHERE e.order_id = h.order_id AND e.kind IN ('paid', 'captured'))
            """));
    }

    private Map<String, Long> expected(List<LedgerRow> ledger, SimulatedReceiver receiver) {
        if (!hasPayment(receiver)) {
            // A move before the route's decision has an operator correct the shop, which must then stay right.
            return receiver instanceof SimulatedPlugin plugin ? pluginOrders(plugin, ledger, plugin::knows) : Map.of();
        }
        return receiver instanceof SimulatedPlugin plugin
                ? pluginOrders(plugin, ledger, _ -> true)
                : orders(ledger, receiver::selects);
    }

    /** Includes entries without an order, since a plugin finds the order by the payment's id. */
    private static Map<String, Long> pluginOrders(
            SimulatedPlugin plugin, List<LedgerRow> ledger, Predicate<EffectKey> selects) {
        Map<String, Long> orders = new TreeMap<>();
        ledger.stream()
                .filter(row -> selects.test(key(row)))
                .forEach(row -> orders.merge(
                        plugin.shopOrder(key(row), row.order()), row.amount().minor(), Long::sum));
        orders.values().removeIf(net -> net == 0);
        return orders;
    }

    private List<LedgerRow> ledger() {
        var all = new LedgerStore.Filter(
                Instant.EPOCH, SimulatedPayment.MIDNIGHT.plus(Duration.ofDays(1)), List.of(), "", false);
        return rig.stores().ledger().page(all, Optional.empty(), 1000);
    }

    private static EffectKey key(LedgerRow row) {
        return EffectKey.parse(EffectKeys.effect(row.effectKey()));
    }

    private static Map<String, Long> orders(List<LedgerRow> ledger, Predicate<EffectKey> selects) {
        Map<String, Long> orders = new TreeMap<>();
        ledger.stream()
                .filter(row -> !row.order().isEmpty() && selects.test(EntryRules.correctedEffect(key(row))))
                .forEach(row -> orders.merge(row.order(), row.amount().minor(), Long::sum));
        orders.values().removeIf(net -> net == 0);
        return orders;
    }

    private void execute(String statement) {
        try {
            PaymentRecords.decompressFor(statement, sql);
            sql.execute(statement);
        } catch (SQLException e) {
            throw new IllegalStateException(statement, e);
        }
    }

    private long number(String query) {
        return Long.parseLong(column(query).getFirst());
    }

    private List<String> column(String query) {
        try {
            PaymentRecords.decompressFor(query, sql);
            ResultSet row = sql.executeQuery(query);
            List<String> values = new ArrayList<>();
            while (row.next()) {
                values.add(row.getString(1));
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }
}
