package tallygate.gateway.payment.store;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.payment.store.SimulatedPayment.MIDNIGHT;
import static tallygate.gateway.payment.store.SimulatedPayment.ORDER;
import static tallygate.gateway.payment.store.SimulatedRoutes.ACCOUNT;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.EffectKind;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.GatewayStoreRig;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.store.SimulatedPayment.RealMovement;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.admin.TaskQuery;

/**
 * Books real movements by hand, mistypes some, and does what the discrepancies say. It knows the provider's dashboard, what it has
 * typed, and what the API shows.
 */
final class SimulatedBookkeeper {
    private static final Actor PERSON = new Actor("bookkeeper", "simulation");
    private static final String MISTYPED_ORDER = "A7";
    private static final Pattern QUESTION = Pattern.compile(
            "(?:Is|Does) EUR (\\S+) .*?\\(shop:(.*?)\\).*? the EUR (\\S+) .*?\\((?:adjustment (\\d+)|an accepted)");
    private static final Pattern UNDO_ADVICE = Pattern.compile("had confirmed adjustment .* --undo-void (\\d+)");

    private enum Typo {
        NONE,
        ORDER,
        AMOUNT,
        DATE,
        REFERENCE
    }

    /** @param adjustment null for an acceptance */
    private record Booked(RealMovement real, Typo typo, int choice, TaskId adjustment) {
        boolean isInShop() {
            return adjustment == null || choice % 2 == 0;
        }
    }

    private final GatewayStoreRig rig;
    private final ApprovalStore approvals;
    private final SimulatedPayment payment;
    private final List<SimulatedReceiver> receivers;
    private final List<RealMovement> unbooked;
    private final List<Booked> standing = new ArrayList<>();
    private final List<Booked> all = new ArrayList<>();

    /** Typos that nothing from the provider will contradict, so only their author can find them. */
    private final Set<Booked> ownToFind = new LinkedHashSet<>();

    /** Adjustments that it has voided because it had mistyped them, not because a discrepancy said so. */
    private final Set<TaskId> voidedTypos = new HashSet<>();

    private final Set<RealMovement> lost = new HashSet<>();
    private final Set<EffectKey> toCompare = new HashSet<>();

    /** A forwarded running total replaces what was typed into a plugin's shop. */
    private final Set<EffectKey> toCheckInPlugins = new HashSet<>();

    private boolean hasResolvedDelivery;

    SimulatedBookkeeper(
            GatewayStoreRig rig, ApprovalStore approvals, SimulatedPayment payment, List<SimulatedReceiver> receivers) {
        this.rig = rig;
        this.approvals = approvals;
        this.payment = payment;
        this.receivers = receivers;
        this.unbooked = new ArrayList<>(payment.realMovements());
    }

    /** Books the payment or its first refund, without a mistake. */
    String book(int choice, boolean adjusts) {
        List<RealMovement> plain =
                unbooked.stream().filter(RealMovement::isPlain).toList();
        if (plain.isEmpty()) {
            return "";
        }
        RealMovement real = plain.get(choice / 12 % plain.size());
        return adjusts ? adjust(real, Typo.NONE, choice) : accept(real);
    }

    /** Books any movement, mostly with a mistake. */
    String bookCarelessly(int choice, Set<String> sent) {
        if (unbooked.isEmpty()) {
            return "";
        }
        RealMovement real = unbooked.get(choice / 12 % unbooked.size());
        int way = choice / 144 % 6;
        if (way == Typo.values().length) {
            return accept(real);
        }
        Typo typo = Typo.values()[way];
        String typed = adjust(real, typo, choice);
        boolean isLinked = namesPayment(choice) || namesReference(choice);
        boolean wasReported = payment.mayHaveReported(sent, real);
        if (!unbooked.contains(real)
                && (typo == Typo.ORDER ? !isLinked || wasReported : typo == Typo.AMOUNT && wasReported)) {
            ownToFind.add(all.getLast());
        }
        return typed;
    }

    private static boolean namesPayment(int choice) {
        return choice / 2 % 2 == 1;
    }

    private static boolean namesReference(int choice) {
        return choice / 4 % 3 == 1;
    }

    private String adjust(RealMovement real, Typo typo, int choice) {
        EffectKey effect = real.effect();
        String reference =
                List.of("", effect.reference(), "ticket-" + real.minor()).get(choice / 4 % 3);
        var action = new OperatorAction.Adjust(
                ACCOUNT,
                typo == Typo.ORDER ? MISTYPED_ORDER : ORDER,
                effect.collects() ? EffectKind.PAID : effect.kind().orElseThrow(),
                typo != Typo.AMOUNT ? real.minor() : choice / 864 % 2 == 0 ? real.minor() * 10 : real.minor() - 9,
                "EUR",
                MIDNIGHT.plusSeconds(typo == Typo.DATE ? -3600 : 3600),
                namesPayment(choice) ? "pay_1" : "",
                typo == Typo.REFERENCE ? neighbour(effect.reference()) : reference,
                choice % 2 == 0);
        // If the provider had confirmed a voided typo, a discrepancy then says to undo that void.
        String causes = "already has|booked on order" + (voidedTypos.isEmpty() ? "" : "|is voided; undo that instead");
        if (!request(action, causes)) {
            return "refused: " + action;
        }
        TaskId task = rig.admin().list(TaskQuery.newest(2)).stream()
                .filter(listed -> !listed.route().equals(SimulatedRoutes.ADDITIONAL))
                .findFirst()
                .orElseThrow()
                .id();
        remember(new Booked(real, typo, choice, task));
        // The shop has the same typo, or only the gateway was told wrongly.
        if (action.isInShop() && choice / 1728 % 2 == 0) {
            bookInShop(effect, action.order(), action.amountMinor());
        } else if (action.isInShop()) {
            bookInShop(effect, ORDER, real.minor());
        }
        return effect + " " + task + " " + action;
    }

    /** The id in the next line of the dashboard, which may be another movement's. */
    private static String neighbour(String reference) {
        return reference.endsWith("1") ? reference.replace('1', '2') : reference.replaceFirst("\\d$", "1");
    }

    private String accept(RealMovement real) {
        EffectKey effect = real.effect();
        String kind = effect.collects()
                ? "callback-missing"
                : effect.is(EffectKind.REFUNDED) ? "refund-unknown" : "dispute-unknown";
        var missing = DiscrepancyFinding.of(kind, ACCOUNT, effect.toString(), "statement", "")
                .aboutOrder(ORDER)
                .withTheirs(OptionalLong.of(real.minor()), "EUR");
        resolve(rig.stores().discrepancies().open(missing).id());
        remember(new Booked(real, Typo.NONE, 0, null));
        bookInShop(effect, ORDER, real.minor());
        return "accepted " + effect;
    }

    /** The movements of which it has said that the shop has them. */
    List<RealMovement> accepted() {
        return standing.stream()
                .filter(booked -> booked.adjustment() == null)
                .map(Booked::real)
                .toList();
    }

    private void remember(Booked booked) {
        unbooked.remove(booked.real());
        standing.add(booked);
        all.add(booked);
        receivers.forEach(SimulatedReceiver::selectAll);
    }

    private void bookInShop(EffectKey effect, String order, long minor) {
        receivers.forEach(receiver -> receiver.bookByHand(effect, order, effect.sign() * minor));
    }

    /** False if it is refused, for one of the expected causes. */
    private boolean request(OperatorAction action, String causes) {
        try {
            approvals.request(action, PERSON, "by hand");
            return true;
        } catch (StoreException refusal) {
            assertThat(refusal).hasMessageFindingMatch(causes);
            return false;
        }
    }

    private boolean voidAdjustment(Booked booked) {
        standing.remove(booked);
        return request(new OperatorAction.VoidEvent(booked.adjustment()), "was replaced|already voided");
    }

    /** The webhooks of an adjusted movement never come. */
    String loseWebhooks(int choice, Set<String> sent) {
        // Without the payment's id, nothing would give its refunds an order.
        List<Booked> candidates = standing.stream()
                .filter(booked -> booked.adjustment() != null
                        && Collections.disjoint(booked.real().events(), sent)
                        && (!booked.real().effect().collects() || namesPayment(booked.choice())))
                .toList();
        if (candidates.isEmpty()) {
            return "";
        }
        Booked booked = candidates.get(choice % candidates.size());
        lost.add(booked.real());
        if (hasWrongMoney(booked)) {
            ownToFind.add(booked);
        }
        return booked.real().events().toString();
    }

    boolean hasBooked() {
        return !all.isEmpty();
    }

    boolean isLost(String eventId) {
        return lost.stream().anyMatch(real -> real.events().contains(eventId));
    }

    private static boolean hasWrongMoney(Booked booked) {
        return booked.typo() == Typo.ORDER || booked.typo() == Typo.AMOUNT;
    }

    /** Notices a wrong order or amount. */
    String correct(int choice, Runnable pause) {
        List<Booked> wrong =
                standing.stream().filter(SimulatedBookkeeper::hasWrongMoney).toList();
        return wrong.isEmpty() ? "" : correct(wrong.get(choice / 2 % wrong.size()), choice % 2 == 0, pause);
    }

    List<String> correctWhatOnlyItCanFind(Runnable pause) {
        return ownToFind.stream()
                .filter(standing::contains)
                .map(booked -> correct(booked, false, pause))
                .toList();
    }

    private String correct(Booked booked, boolean assigns, Runnable pause) {
        if (assigns && booked.typo() == Typo.ORDER && booked.real().effect().collects()) {
            approvals.request(new OperatorAction.AssignOrder(booked.adjustment(), ORDER), PERSON, "typo");
            standing.set(
                    standing.indexOf(booked),
                    new Booked(booked.real(), Typo.NONE, booked.choice(), booked.adjustment()));
            return "assigned " + booked.adjustment();
        }
        if (!voidAdjustment(booked)) {
            return "";
        }
        voidedTypos.add(booked.adjustment());
        pause.run();
        String typed = adjust(booked.real(), Typo.NONE, booked.choice());
        if (typed.startsWith("refused")) {
            // It asks the provider to send the webhook again instead.
            lost.remove(booked.real());
        }
        return "voided " + booked.adjustment() + ", " + typed;
    }

    private void resolve(long discrepancy) {
        DiscrepancyStore store = rig.stores().discrepancies();
        store.move(
                discrepancy,
                store.find(discrepancy).orElseThrow().version(),
                new DiscrepancyMove.Resolve("done"),
                PERSON);
    }

    private List<DiscrepancyRow> open(String kind) {
        return rig.stores().discrepancies().list(DiscrepancyQuery.unsettled(100)).stream()
                .filter(found -> found.finding().kind().equals(kind))
                .toList();
    }

    /** Answers one question, and returns it; empty if none is open. */
    String answer(int choice) {
        List<DiscrepancyRow> questions = open(LedgerFindings.BOOKED_BY_HAND);
        if (questions.isEmpty()) {
            return restoreConfirmed();
        }
        DiscrepancyRow row = questions.get(choice / 4 % questions.size());
        String question = row.finding().detail();
        Matcher named = QUESTION.matcher(question);
        assertThat(named.find()).as(question).isTrue();
        Booked booked = all.stream()
                .filter(one -> one.adjustment() == null
                        ? named.group(4) == null
                                && one.real().minor() == minor(named.group(3))
                                && SimulatedPayment.isSameFamily(one.real().effect(), EffectKey.parse(named.group(2)))
                        : one.adjustment().toString().equals(named.group(4)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("nobody has booked this: " + question));
        boolean isSame = payment.covers(EffectKey.parse(named.group(2)), minor(named.group(1)), booked.real());
        if (isSame && question.contains("make sure that your receivers have the money")) {
            toCheckInPlugins.add(booked.real().effect());
        }
        if (question.contains("too late")) {
            if (isSame && booked.adjustment() != null) {
                voidAdjustment(booked);
            } else if (isSame) {
                toCompare.add(booked.real().effect());
            }
            resolve(row.id());
        } else if (!isSame) {
            rig.admin().release(waiting(row), PERSON, "another movement");
        } else if (choice % 4 == 1) {
            rig.admin()
                    .change(new StateChange(
                            waiting(row), TaskStatus.PENDING, TaskStatus.COMPENSATED, PERSON, "the same"));
            hasResolvedDelivery = true;
        } else {
            resolve(row.id());
        }
        return (isSame ? "same: " : "another: ") + question;
    }

    /**
     * The void of a typo has taken out the provider's event too. The money did move, so it runs the command that the
     * discrepancy names. Any other such void is the gateway's fault, which undoing it would hide.
     */
    private String restoreConfirmed() {
        for (DiscrepancyRow row : open(LedgerFindings.UNBOOKED)) {
            Matcher advice = UNDO_ADVICE.matcher(row.finding().detail());
            if (advice.find()) {
                var adjustment = new TaskId(Long.parseLong(advice.group(1)));
                assertThat(voidedTypos)
                        .as(
                                "only the void of a typo may need undoing: %s",
                                row.finding().detail())
                        .contains(adjustment);
                approvals.request(new OperatorAction.UndoVoid(adjustment), PERSON, "it did move");
                resolve(row.id());
                return "restored: " + row.finding().detail();
            }
        }
        return "";
    }

    private static TaskId waiting(DiscrepancyRow question) {
        return new TaskId(question.finding().task().orElseThrow());
    }

    private static long minor(String amount) {
        return new BigDecimal(amount.replace(",", "")).abs().movePointRight(2).longValueExact();
    }

    /** Where a discrepancy says so, it makes the receivers agree with the order's page for that kind of movement. */
    void compareReceivers(List<LedgerRow> ledger) {
        for (DiscrepancyRow row : open(LedgerFindings.UNDELIVERED)) {
            String advice = row.finding().detail();
            if (advice.contains("cannot know what")) {
                assertThat(hasResolvedDelivery
                                || receivers.stream().anyMatch(SimulatedPlugin.class::isInstance)
                                || all.stream().anyMatch(Booked::isInShop))
                        .as("the gateway has delivered all that the receivers have: %s", advice)
                        .isTrue();
                Pattern.compile("\\(shop:(.*?)\\)")
                        .matcher(advice)
                        .results()
                        .forEach(key -> toCompare.add(EffectKey.parse(key.group(1))));
                resolve(row.id());
            }
        }
        // Two typed orders can disagree. The advice is to assign the payment if it is on the wrong one, which the judge
        // checks.
        open("order-conflict").stream()
                .filter(row -> row.finding().detail().contains(MISTYPED_ORDER))
                .forEach(row -> resolve(row.id()));
        if (payment == SimulatedPayment.RUNNING_TOTALS) {
            receivers.stream()
                    .filter(SimulatedPlugin.class::isInstance)
                    .forEach(plugin -> toCheckInPlugins.forEach(effect -> plugin.copyFamily(effect, ledger)));
        }
        toCompare.forEach(effect -> receivers.forEach(receiver -> receiver.copyFamily(effect, ledger)));
    }
}
