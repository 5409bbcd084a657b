package tallygate.gateway.payment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.BookingFixture.Row;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.EventRouting.Origin;
import tallygate.gateway.task.routing.EventRouting.Subscription;
import tallygate.gateway.task.routing.EventSelector;

/** Runs the operations of a booking table. It plays the provider, the workers, the operator and the receivers. */
public final class BookingScript {
    public final BookingFixture fixture = new BookingFixture();
    private final Map<String, Subscription> subscriptions = new TreeMap<>();
    private final Set<String> idempotencyKeys = new HashSet<>();
    /** By route and order. */
    private final Map<String, Map<String, Long>> received = new TreeMap<>();

    private final boolean appliesTimeouts;
    private int second;

    /** @param appliesTimeouts whether a receiver has applied the deliveries whose outcome is unknown */
    public BookingScript(boolean appliesTimeouts) {
        this.appliesTimeouts = appliesTimeouts;
        configure("main", List.of());
    }

    /** Runs operations that are separated by commas, and then one booking if any task is due for it. */
    public String run(String operations) {
        if (operations.equals("settle")) {
            return settle();
        }
        if (operations.equals("upgrade")) {
            return String.join("; ", fixture.book());
        }
        if (operations.startsWith("read ")) {
            return read(fixture.row(operations.substring("read ".length())));
        }
        runWithoutBooking(operations);
        boolean isDue = fixture.rows.values().stream().anyMatch(row -> row.trigger != Trigger.NONE);
        return isDue ? String.join("; ", fixture.book()) : "";
    }

    public void runWithoutBooking(String operations) {
        for (String operation : operations.split(", ")) {
            second++;
            List<String> words = List.of(operation.split(" +"));
            String name = words.get(1);
            List<String> arguments = words.subList(2, words.size());
            switch (words.getFirst()) {
                case "route" -> configure(name, arguments);
                case "provider" -> fixture.provider = name;
                case "remove" -> fixture.routes.remove(name);
                case "event", "held", "recovered", "v0.1", "v0.2" -> receive(words.getFirst(), name, arguments);
                case "adjust", "booked", "accept" -> bookByHand(words.getFirst(), name, arguments);
                case "from" -> fixture.forgetLog();
                case "same" -> fixture.byHand.answerSame(fixture.row(name));
                default -> change(words.getFirst(), fixture.row(name), arguments);
            }
        }
    }

    /** What a rebuild or a worker would learn from the stored row alone. */
    private static String read(Row row) {
        PaymentTask task = row.read();
        Report report = task.fact().report().orElseThrow();
        String fact = report.effect() + " " + report.amount().orElseThrow().minor() + " "
                + task.fact().reference().order();
        return fact.strip()
                + (row.info().booking().isKeyedByEffect() ? "" : "; keyed by event")
                + (task.isRejected() ? "; rejected" : "")
                + (row.info().booking().isFromEarlierVersion() ? "; old format" : "");
    }

    private void configure(String route, List<String> settings) {
        List<String> events = values(settings, "events=");
        String name = values(settings, "name=").stream().findFirst().orElse(route);
        boolean isOriginal = settings.contains("original");
        fixture.configure(route, name, events, settings.contains("saga"), isOriginal, settings.contains("select"));
        subscriptions.put(
                route, new Subscription(name, new EventSelector(events), settings.contains("every-event"), isOriginal));
        received.putIfAbsent(route, new HashMap<>());
    }

    private static List<String> values(List<String> settings, String prefix) {
        return settings.stream()
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .toList();
    }

    private EventRouting routing() {
        Map<String, Subscription> others = new TreeMap<>(subscriptions);
        Subscription main = others.remove("main");
        return new EventRouting(
                main, List.copyOf(others.values()), true, List.of(), Optional.empty(), false, false, false);
    }

    /** What is booked in the shop or accepted, the receivers have as it was typed. */
    private void bookByHand(String how, String name, List<String> arguments) {
        PaymentEvent event = event(Fact.ADJUSTMENT_PREFIX + name, arguments);
        boolean isInShop = how.equals("booked") || how.equals("accept");
        List<PaymentTask> tasks = new ArrayList<>();
        if (!how.equals("accept")) {
            var origin = new Origin(PaymentFlag.CAPTURED_FUNDS.bit(), "");
            for (EventRouting.Routed routed : routing().route("shop", event, origin)) {
                Row row = fixture.insert(
                        tasks.isEmpty() ? name : name + "@" + routed.route(),
                        fixture.newTask(routed).awaitingBooking());
                row.trigger = Trigger.BOOKING_LANE;
                tasks.add(row.read());
            }
        }
        fixture.byHand.book(event, tasks, isInShop);
        long minor = EffectKey.parse(event.effect().orElseThrow().key()).sign()
                * event.amountMinor().orElseThrow();
        received.values().forEach(orders -> orders.merge(event.bizId(), isInShop ? minor : 0, Long::sum));
    }

    private void receive(String how, String id, List<String> arguments) {
        Origin origin = how.equals("recovered") ? Origin.RECONSTRUCTED : Origin.SINGLE;
        for (EventRouting.Routed routed : routing().route("shop", event(id, arguments), origin)) {
            String name = routed.payment().route().isOnAdditionalRoute() ? id + "@" + routed.route() : id;
            NewTask task = fixture.newTask(routed);
            switch (how) {
                case "v0.1" -> fixture.insert(name, task).setInfo(PaymentInfo.NONE);
                case "v0.2" ->
                    fixture.insert(name, task)
                            .setInfo(task.payment()
                                    .withFlags((task.payment().flags() & ~PaymentFlag.BOOKED.bit())
                                            | PaymentFlag.BOOKED.when(
                                                    task.event().amountMinor().isPresent())));
                default -> {
                    Row row = fixture.insert(name, task.awaitingBooking());
                    row.trigger = Trigger.BOOKING_LANE;
                    row.waitReason = how.equals("held") ? WaitReason.HELD : WaitReason.NONE;
                }
            }
        }
    }

    /** @param arguments the effect, its amount, an order of one capital letter, and options; each may be absent */
    private PaymentEvent event(String id, List<String> arguments) {
        EventFixture event = EventFixture.event(id).ids("p").transaction("p").second(second);
        for (String word : arguments) {
            String[] option = word.split("=");
            switch (option[0]) {
                case "basis" -> event.basis(PaymentFacts.Basis.valueOf(option[1]));
                case "earliest" -> event.second(0);
                case "total" -> event.basis(PaymentFacts.Basis.RUNNING_TOTAL);
                case "reverses" -> event.reverses(option[1]);
                case "payment" -> event.ids(option[1]).transaction(option[1]);
                case "ids" -> event.ids(option[1].split("\\+", -1));
                case "rank" -> event.rank(Integer.parseInt(option[1]));
                case "provisional" -> event.rank(PaymentFacts.PROVISIONAL_RANK);
                case "test" -> event.mode(PaymentFacts.Mode.TEST);
                case "live" -> event.mode(PaymentFacts.Mode.LIVE);
                case "unknown-type" -> event.unbooked();
                case String amount when amount.matches("\\d+") -> event.amount(Long.parseLong(amount));
                case String order when order.matches("[A-Z]") -> event.order(order);
                case String effect when effect.contains(":") -> event.effect(effect);
                default -> throw new IllegalArgumentException("unknown option " + word);
            }
        }
        return event.build();
    }

    private void change(String operation, Row row, List<String> arguments) {
        switch (operation) {
            case "start" -> start(row);
            case "query" -> {
                start(row);
                row.trigger = Trigger.OWN_ATTEMPT;
                row.queried = arguments.isEmpty() ? Optional.empty() : Optional.of(event(row.name, arguments));
            }
            case "deliver" -> attempt(row, TaskStatus.SUCCESS, true);
            case "refuse" -> attempt(row, TaskStatus.PENDING, false);
            case "fail" -> attempt(row, TaskStatus.FAILED, false);
            case "timeout" -> {
                attempt(row, TaskStatus.PENDING, appliesTimeouts);
                row.isUncertain = true;
            }
            case "decline" -> {
                row.setInfo(row.info()
                        .withFlags(row.info().flags() | PaymentFlag.IGNORED.bit() | PaymentFlag.NOT_SELECTED.bit()));
                row.setState(TaskStatus.COMPENSATED, WaitReason.NONE);
            }
            case "select" -> {
                row.setInfo(row.info().route().withoutDecline());
                row.setState(TaskStatus.PENDING, WaitReason.NONE);
                row.trigger = Trigger.BOOKING_LANE;
            }
            case "hold" -> decide(row, TaskStatus.PENDING, WaitReason.HELD);
            case "suspect" -> {
                row.suspicion = Suspicion.SUSPECT;
                row.waitReason = row.status == TaskStatus.PENDING ? WaitReason.HELD : row.waitReason;
            }
            case "retry" -> decide(row, TaskStatus.PENDING, WaitReason.NONE);
            case "release" -> {
                row.suspicion = row.suspicion == Suspicion.SUSPECT ? Suspicion.RELEASED : row.suspicion;
                decide(row, TaskStatus.PENDING, WaitReason.NONE);
            }
            case "reject" -> {
                row.end = Optional.of(TaskState.StoredEnd.REJECTED);
                if (row.suspicion == Suspicion.SUSPECT) {
                    row.setInfo(row.info().booking().withAwaitsBooking(true));
                }
                decide(row, TaskStatus.COMPENSATED, WaitReason.NONE);
            }
            case "resolve" -> {
                applyAtReceiver(row);
                row.setInfo(row.info().booking().withAwaitsBooking(false));
                decide(row, TaskStatus.COMPENSATED, WaitReason.NONE);
            }
            case "assign" -> correct(row, new Correction.Assign(arguments.getFirst()));
            case "void" -> correct(row, new Correction.VoidMovement());
            case "undo" -> correct(row, new Correction.UndoVoid());
            case "expire" -> fixture.rows.values().remove(row);
            default -> throw new IllegalArgumentException("unknown operation " + operation);
        }
    }

    private static void decide(Row row, TaskStatus status, WaitReason waitReason) {
        row.setState(status, waitReason);
        if (row.trigger != Trigger.BOOKING_LANE || status != TaskStatus.PENDING) {
            row.trigger = Trigger.RECHECK;
        }
    }

    private void correct(Row row, Correction correction) {
        row.setInfo(correction.recordedOn(row.info(), second));
        decide(row, row.status, row.waitReason);
    }

    private static void start(Row row) {
        if (row.status != TaskStatus.PROCESSING) {
            row.attempts++;
            row.setState(TaskStatus.PROCESSING, WaitReason.NONE);
        }
    }

    private void attempt(Row row, TaskStatus after, boolean isApplied) {
        start(row);
        row.status = after;
        if (row.isBookedAfterAttempt) {
            row.trigger = Trigger.RECHECK;
        }
        row.isUncertain |= isApplied;
        if (isApplied) {
            applyAtReceiver(row);
        }
    }

    /** A receiver applies each idempotency key once, and stores nothing for a delivery without an order. */
    private void applyAtReceiver(Row row) {
        PaymentInfo info = row.info();
        String route = info.route().isOnAdditionalRoute() ? row.route : "main";
        String event = info.event().isFollowUp()
                ? info.ledger().sourceEvent()
                : row.inserted.event().id();
        String key =
                info.booking().isKeyedByEffect() && !row.booking.effectKey().isEmpty()
                        ? row.booking.effectKey()
                        : event;
        if (!row.booking.order().isEmpty() && idempotencyKeys.add(route + " " + key) && row.deliversEntry()) {
            received.get(route).merge(row.booking.order(), row.deltaMinor(), Long::sum);
        }
    }

    /** Delivers all that is not held. Returns the ledger's sum per order, and those of each receiver that differs. */
    private String settle() {
        for (Row row : fixture.rows.values()) {
            if (row.status == TaskStatus.PENDING && row.waitReason != WaitReason.HELD) {
                attempt(row, TaskStatus.SUCCESS, true);
            }
        }
        Map<String, Long> ledger = new HashMap<>();
        fixture.payment
                .entries()
                .forEach(entry -> ledger.merge(entry.order(), entry.amount().minor(), Long::sum));
        List<String> sums = new ArrayList<>(List.of(describe(ledger)));
        received.forEach((route, own) -> {
            if (!describe(own).equals(describe(ledger))) {
                sums.add(route + " has " + describe(own));
            }
        });
        return String.join("; ", sums);
    }

    private static String describe(Map<String, Long> sums) {
        String text = sums.entrySet().stream()
                .filter(sum -> sum.getValue() != 0)
                .map(Object::toString)
                .sorted()
                .collect(Collectors.joining(" "));
        return text.isEmpty() ? "nothing" : text;
    }
}
