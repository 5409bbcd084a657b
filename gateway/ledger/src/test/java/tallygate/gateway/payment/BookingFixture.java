package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.PaymentTask.Booking;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.payment.plan.BookingPlanner;
import tallygate.gateway.payment.plan.BookingResult;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/** One payment and its task rows in memory. Calls {@link BookingPlanner} and stores its result as the booking transaction does. */
public final class BookingFixture implements BookingContext {
    private static final RawRequest REQUEST = new RawRequest("POST", "", "", "/", List.of(), new byte[0], "");

    /** The columns of a task that booking reads. */
    public static final class Row {
        final String name;
        public final PaymentTask inserted;
        public Booking booking;
        String route;
        TaskStatus status = TaskStatus.PENDING;
        WaitReason waitReason = WaitReason.NONE;
        Suspicion suspicion = Suspicion.NONE;
        Duration delay = Duration.ZERO;
        int attempts;
        boolean isUncertain;
        Optional<TaskState.StoredEnd> end = Optional.empty();
        boolean isBookedAfterAttempt;
        public Trigger trigger = Trigger.NONE;
        Optional<PaymentEvent> queried = Optional.empty();

        private Row(String name, NewTask task) {
            this.name = name;
            inserted = PaymentTask.of(task);
            route = task.route();
            Booking own = inserted.booking();
            booking = new Booking(
                    own.order(), own.amountMinor(), own.currency(), task.effectKey(), own.carrier(), own.info());
        }

        public PaymentTask read() {
            var progress = new PaymentTask.Progress(
                    status,
                    waitReason,
                    suspicion,
                    attempts,
                    0,
                    attempts,
                    isUncertain || status == TaskStatus.PROCESSING,
                    false,
                    end,
                    Duration.ZERO,
                    trigger);
            return PaymentTask.of(inserted.id(), inserted.event(), booking, progress, "", queried);
        }

        PaymentInfo info() {
            return booking.info();
        }

        void setInfo(PaymentInfo info) {
            booking = read().with(info).booking();
        }

        void setState(TaskStatus status, WaitReason waitReason) {
            this.status = status;
            this.waitReason = waitReason;
        }

        boolean deliversEntry() {
            return !booking.effectKey().isEmpty() && info().booking().isBooked(booking.amountMinor());
        }

        long deltaMinor() {
            return EffectKey.parse(EffectKeys.effect(booking.effectKey())).sign()
                    * info().booking().countedMinor(booking.amountMinor());
        }
    }

    public final Map<TaskId, Row> rows = new LinkedHashMap<>();
    final Map<String, Route> routes = new HashMap<>();
    public final HandFixture byHand = new HandFixture(this);
    public final List<LogRecord> log = new ArrayList<>();
    public final List<DiscrepancyFinding> findings = new ArrayList<>();
    public Payment payment = Payment.EMPTY;
    String provider = "stripe";

    /** Whether the last booking needed the payment's stored tasks. */
    public boolean hasReadAllTasks;

    private final Map<TaskId, String> names = new HashMap<>();
    private long lastId;
    private int followUps;

    @Override
    public Optional<Route> route(PaymentTask.Event event, String name, boolean isMain) {
        return Optional.ofNullable(routes.get(isMain ? "main" : name));
    }

    @Override
    public List<PaymentEvent> read(String endpoint, RawRequest request) {
        return List.of();
    }

    void configure(
            String route, String name, List<String> events, boolean isSaga, boolean sendsOriginal, boolean hasSelect) {
        routes.put(
                route,
                new Route(
                        name, events, Duration.ofSeconds(60), Duration.ofSeconds(5), isSaga, sendsOriginal, hasSelect));
    }

    NewTask newTask(EventRouting.Routed routed) {
        return new NewTask(
                nextId(),
                routed.source(),
                "shop",
                provider,
                routed.route(),
                routed.event(),
                routed.effectKey(),
                REQUEST,
                new NewTask.Start.Due(),
                routed.payment());
    }

    private TaskId nextId() {
        return new TaskId(++lastId);
    }

    Row insert(String name, NewTask task) {
        var row = new Row(name, task);
        rows.put(task.id(), row);
        names.put(task.id(), name);
        return row;
    }

    public Row row(String name) {
        return rows.values().stream()
                .filter(row -> row.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no task " + name));
    }

    /** Books the tasks that are due for it or new to the payment, and describes what that changed. */
    List<String> book() {
        Map<Row, String> before = new HashMap<>();
        rows.values().stream()
                .filter(row -> row.trigger != Trigger.BOOKING_LANE)
                .forEach(row -> before.put(row, describe(row)));
        BookingResult result = plan();
        store(result);
        List<String> changes = new ArrayList<>();
        rows.forEach((id, row) -> {
            if (result.changes().stream()
                    .anyMatch(change -> change.task().id().equals(id) && change.action() == Action.REOPEN)) {
                changes.add(describe(row).replace(" due", " reopened"));
            } else if (!Objects.equals(before.get(row), describe(row))) {
                changes.add(describe(row));
            }
        });
        result.findings().forEach(finding -> changes.add("opens " + finding.kind()));
        result.settled().forEach(finding -> changes.add("closes " + finding.kind()));
        result.openedGaps().forEach(gap -> changes.add("opens " + gap.cause() + " of " + names.get(gap.task())));
        result.closedGaps().forEach(fact -> changes.add("closes gap of " + fact.eventId()));
        return changes;
    }

    private BookingResult plan() {
        List<Fact> answered = byHand.bookings.isEmpty() ? List.of() : byHand.compare();
        List<PaymentTask> all = rows.values().stream().map(Row::read).toList();
        List<PaymentTask> due = all.stream()
                .filter(task -> task.progress().trigger() != Trigger.NONE
                        || !payment.taskIds().contains(task.id()))
                .toList();
        // Newest first, because the planner must not depend on the order in which rows are read.
        var planner = new BookingPlanner(payment, due.reversed(), answered, this, this::nextId);
        hasReadAllTasks = planner.needsAllTasks();
        return (hasReadAllTasks ? new BookingPlanner(payment, all.reversed(), answered, this, this::nextId) : planner)
                .plan();
    }

    private void store(BookingResult result) {
        if (result.payment().isDecided()) {
            log.add(LogRecord.between(log.isEmpty() ? Payment.EMPTY : payment, result.payment()));
        }
        payment = result.payment().withLogLength(log.size());
        if (!log.isEmpty()) {
            assertThat(LogRecord.areSame(replay(), payment))
                    .as("the log adds up to the payment")
                    .isTrue();
        }
        result.findings().forEach(byHand::open);
        findings.addAll(result.findings());
        result.changes().forEach(this::apply);
        for (FollowUp followUp : result.followUps()) {
            Row row = insert("#" + ++followUps, followUp.task());
            if (followUp.purpose() == FollowUp.Purpose.UNDELIVERED) {
                row.status = TaskStatus.COMPENSATED;

                row.end = Optional.of(TaskState.StoredEnd.WITHDRAWN);
            }
        }
        assertThat(rows.values().stream().map(row -> row.booking.effectKey()).filter(key -> !key.isEmpty()))
                .as("the unique index of effect keys")
                .doesNotHaveDuplicates();
    }

    /** Leaves what version 0.12.0 stored. */
    void forgetLog() {
        log.clear();
        payment = new Payment(
                payment.facts(),
                payment.entries(),
                payment.members().stream()
                        .map(member -> member.with(DeliveryDecision.NONE))
                        .toList(),
                payment.carriers());
    }

    public Payment replay() {
        Payment replayed = Payment.EMPTY;
        for (LogRecord record : log) {
            replayed = record.applyTo(replayed);
        }
        return replayed.withLogLength(log.size());
    }

    private void apply(TaskChange change) {
        Row row = rows.get(change.task().id());
        row.booking = change.booking();
        row.route = change.route();
        row.queried = Optional.empty();
        row.trigger = Trigger.NONE;
        row.isBookedAfterAttempt = false;
        if (change.action() == Action.CANCEL) {

            row.end = Optional.of(TaskState.StoredEnd.WITHDRAWN);
        }
        switch (change.action()) {
            case KEEP -> {}
            case RECHECK -> row.isBookedAfterAttempt = true;
            case DELIVER, REOPEN -> row.setState(TaskStatus.PENDING, WaitReason.NONE);
            case WAIT -> {
                row.setState(TaskStatus.PENDING, WaitReason.EARLY);
                row.delay = change.delay();
            }
            case SUPPRESS -> row.setState(TaskStatus.SUCCESS, WaitReason.NONE);
            case IGNORE, CANCEL -> row.setState(TaskStatus.COMPENSATED, WaitReason.NONE);
        }
    }

    private String describe(Row row) {
        List<String> words = new ArrayList<>(List.of(row.name, state(row)));
        PaymentInfo info = row.info();
        if (!row.booking.effectKey().isEmpty()) {
            words.add(EffectKeys.effect(row.booking.effectKey()).replaceAll(":[a-z-]+-correction-", "/"));
            words.add(
                    row.deliversEntry()
                            ? Long.toString(row.deltaMinor())
                            : info.booking().withholdsEffect() ? "withheld" : "?");
        }
        words.add(row.booking.order());
        row.booking.carrier().ifPresent(task -> words.add("follows " + names.get(task)));
        info.ledger().sourceTask().ifPresent(task -> words.add("from " + names.get(task)));
        words.add(info.booking().isVoided() ? "voided" : "");
        words.add(info.event().isTest() ? "test" : "");
        words.add(row.route.equals("main") || row.name.contains("@") ? "" : "on " + row.route);
        words.removeIf(String::isEmpty);
        return String.join(" ", words);
    }

    private static String state(Row row) {
        return switch (row.status) {
            case PENDING ->
                row.waitReason == WaitReason.HELD
                        ? "held"
                        : row.waitReason == WaitReason.EARLY ? "waits " + row.delay.toSeconds() + "s" : "due";
            case PROCESSING -> "running";
            case SUCCESS -> row.attempts == 0 ? "suppressed" : "done";
            case FAILED -> "failed";
            case COMPENSATED -> row.info().route().isIgnored() ? "ignored" : "ended";
        };
    }
}
