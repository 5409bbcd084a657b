package tallygate.gateway.payment.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.payment.store.SimulatedRoutes.Kind;
import tallygate.gateway.payment.store.SimulatedRoutes.Select;

/** One run of the money simulation. Any selection of its steps is a valid run too, which is how a failure is shortened. */
record MoneyHistory(SimulatedPayment payment, SimulatedRoutes routes, List<Step> steps) {
    /** What can happen, and how often. */
    enum Act {
        /** A webhook arrives, and its node books it at once. */
        SEND(12),
        /** It stays in its node's queue. */
        SEND_UNBOOKED(4),
        SEND_HELD(1),
        FORGE(1),
        BOOK_QUEUE(3),
        BOOK_DUE(6),
        /** A booking loses its connection at some statement. */
        BOOK_AND_FAIL(1),
        CLAIM(7),
        /** A running attempt ends, with any outcome. */
        RESPOND(12),
        /** All retries become due. */
        WAIT(3),
        DELIVER_ALL(4),
        /** The node dies with its queue and its attempts, some of which the receiver has applied. */
        CRASH(2),
        RESOLVE(3),
        RETRY(1),
        REVOKE_KEY(2),
        RELEASE(2),
        VOID(3),
        UNDO_VOID(2),
        ASSIGN(3),
        EXPIRE(2),
        RENAME_ROUTE(1),
        TOGGLE_ADDITIONAL_ROUTE(1),
        /** Version 0.2.0 books and delivers a webhook. */
        ROLL_BACK(3),
        ENTER_HISTORY(1),
        /** The payment is damaged, as by loading the last dump, and rebuilt. */
        REBUILD(2),
        /** The ledger's tables are dumped. */
        DUMP(2),
        /** As version 0.3.0 did for a partial capture, booking leaves out its corrections. The payment is then rebuilt. */
        OMIT_CORRECTIONS(0),
        /** A real movement is entered by hand, with any choice of references. */
        ADJUST(0),
        /** The shop books a real movement by hand, and its discrepancy is accepted. */
        ACCEPT(0),
        /** An operator says whether an event is what was booked by hand. */
        ANSWER(0),
        /** Any movement is booked by hand, mostly with a wrong order, amount, date or reference. */
        MISTYPE(0),
        /** A mistyped adjustment is assigned, or voided and entered again. */
        CORRECT(0),
        /** The webhooks of an adjusted movement get lost. */
        LOSE(0),
        /** An operator corrects the plugin's shop as the open discrepancies say, and resolves them. */
        FOLLOW_ADVICE(0),
        /** A webhook arrives at the second account. */
        SEND_ELSEWHERE(0),
        /** One request brings two or three new events. */
        SEND_BATCH(0),
        /** An operator mistypes a route's {@code select}, or corrects it. */
        CHANGE_SELECT(0),
        /** The payment loses what version 0.12.0 did not store, and the check begins its log again. */
        UPGRADE(0);

        private final int weight;

        Act(int weight) {
            this.weight = weight;
        }
    }

    /** @param choice picks the event, task or outcome among those that exist at the time */
    record Step(Act act, int choice) {}

    private static final int STEPS = 36;

    static MoneyHistory of(long seed) {
        var random = new SplittableRandom(seed);
        // Each run does without some acts, so that the others meet more often.
        List<Act> acts = EnumSet.range(Act.SEND, Act.ANSWER).stream()
                .filter(act -> act.weight > 3 || random.nextInt(3) > 0)
                .flatMap(act -> Collections.nCopies(act.weight, act).stream())
                .toList();
        Kind kind =
                List.of(Kind.HTTP, Kind.HTTP, Kind.HTTP, Kind.NARROW, Kind.SAGA).get(random.nextInt(5));
        List<SimulatedPayment> payments = SimulatedPayment.ONE_OFF;
        return new MoneyHistory(
                payments.get(random.nextInt(payments.size() + 2) % payments.size()),
                new SimulatedRoutes(kind, kind != Kind.SAGA && random.nextInt(3) == 0, false, random.nextInt(3) == 0),
                Stream.generate(() -> new Step(acts.get(random.nextInt(acts.size())), random.nextInt(1 << 20)))
                        .limit(STEPS)
                        .toList());
    }

    /** Movements are booked by hand before, during and after their webhooks. */
    static MoneyHistory withHandBookings(long seed) {
        var random = new SplittableRandom(seed);
        List<Act> acts = List.of(
                Act.SEND,
                Act.SEND,
                Act.SEND_UNBOOKED,
                Act.BOOK_QUEUE,
                Act.BOOK_DUE,
                Act.BOOK_AND_FAIL,
                Act.CLAIM,
                Act.RESPOND,
                Act.DELIVER_ALL,
                Act.CRASH,
                Act.REBUILD,
                Act.DUMP,
                Act.MISTYPE,
                Act.MISTYPE,
                Act.MISTYPE,
                Act.MISTYPE,
                Act.CORRECT,
                Act.LOSE,
                Act.ADJUST,
                Act.ACCEPT,
                Act.ANSWER,
                Act.ANSWER);
        MoneyHistory plain = of(seed);
        return new MoneyHistory(
                plain.payment,
                new SimulatedRoutes(Kind.HTTP, plain.routes.everyEvent(), false, plain.routes.hasAdditional()),
                Stream.generate(() -> new Step(acts.get(random.nextInt(acts.size())), random.nextInt(1 << 20)))
                        .limit(STEPS / 2)
                        .toList());
    }

    /** One of the routes has {@code format: original}. Its shop is corrected during the run, and not only afterwards. */
    static MoneyHistory withPlugin(long seed) {
        MoneyHistory plain = of(seed);
        var random = new SplittableRandom(~seed);
        Kind kind = random.nextInt(3) == 0 ? Kind.BESIDE_PLUGIN : Kind.PLUGIN;
        return new MoneyHistory(
                plain.payment,
                new SimulatedRoutes(
                        kind, random.nextBoolean(), false, kind == Kind.BESIDE_PLUGIN || random.nextBoolean()),
                plain.steps.stream()
                        .map(step -> random.nextInt(12) == 0 ? new Step(Act.FOLLOW_ADVICE, 0) : step)
                        .toList());
    }

    /**
     * Adds a second account, {@code select}, batches, a subscription, or hand bookings beside a plugin. Odd seeds have a
     * plugin.
     */
    static MoneyHistory widened(long seed) {
        var random = new SplittableRandom(seed * 31);
        MoneyHistory plain = seed % 2 == 0 ? of(seed) : withPlugin(seed);
        SimulatedRoutes routes = plain.routes;
        if (routes.hasPlugin() && random.nextInt(5) == 0) {
            return new MoneyHistory(plain.payment, routes, withHandBookings(seed).steps);
        }
        boolean isSubscription = random.nextInt(5) == 0;
        // A renewal at another account than its subscription's start has no order until the provider is asked.
        boolean hasSecondAccount = !isSubscription && random.nextInt(3) == 0;
        boolean hasBatches = random.nextInt(3) == 0;
        Select select = isSubscription || random.nextBoolean() ? Select.NONE : Select.values()[1 + random.nextInt(4)];
        List<Step> steps = new ArrayList<>();
        for (Step step : plain.steps) {
            boolean sends = step.act() == Act.SEND || step.act() == Act.SEND_UNBOOKED;
            Act act = step.act();
            if (act == Act.ROLL_BACK) {
                act = Act.CHANGE_SELECT;
            } else if (act == Act.ENTER_HISTORY) {
                act = Act.UPGRADE;
            } else if (sends && hasSecondAccount && random.nextInt(3) == 0) {
                act = Act.SEND_ELSEWHERE;
            } else if (sends && hasBatches && random.nextInt(3) == 0) {
                act = Act.SEND_BATCH;
            }
            steps.add(new Step(act, step.choice()));
        }
        return new MoneyHistory(
                isSubscription ? SimulatedPayment.SUBSCRIPTION : plain.payment,
                routes.with(hasSecondAccount, select),
                steps);
    }

    MoneyHistory with(Select select) {
        return new MoneyHistory(payment, routes.with(routes.hasSecondAccount(), select), steps);
    }

    /** @param steps as {@link #stepsText} prints them */
    static MoneyHistory of(SimulatedPayment payment, Kind kind, boolean hasAdditional, String steps) {
        return new MoneyHistory(
                payment,
                new SimulatedRoutes(kind, false, false, hasAdditional || kind == Kind.BESIDE_PLUGIN)
                        .with(steps.contains(Act.SEND_ELSEWHERE.name()), Select.NONE),
                Stream.of(steps.split(", "))
                        .map(step -> new Step(
                                Act.valueOf(step.replaceFirst(" .*", "")),
                                Integer.parseInt(step.replaceFirst("^\\S+ ?", "0"))))
                        .toList());
    }

    String stepsText() {
        return steps.stream().map(step -> step.act() + " " + step.choice()).collect(Collectors.joining(", "));
    }

    /** Drops steps for as long as the run still fails. */
    MoneyHistory shortened(Predicate<MoneyHistory> fails) {
        MoneyHistory shortest = this;
        for (int size : List.of(8, 3, 1, 1)) {
            for (int end = shortest.steps.size(); end >= size; end -= size) {
                List<Step> fewer = new ArrayList<>(shortest.steps);
                fewer.subList(end - size, end).clear();
                var candidate = new MoneyHistory(payment, routes, fewer);
                shortest = fails.test(candidate) ? candidate : shortest;
            }
        }
        return shortest;
    }
}
