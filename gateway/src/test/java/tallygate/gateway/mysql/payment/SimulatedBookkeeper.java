package tallygate.gateway.mysql.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.mysql.payment.SimulatedPayment.ORDER;
import static tallygate.gateway.mysql.payment.SimulatedRoutes.ACCOUNT;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.mysql.RealRig;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.payment.LedgerFindings;
import tallygate.gateway.task.StateChange;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** Books real movements by hand, each at most once, and follows the discrepancies that ask about them. */
final class SimulatedBookkeeper {
    private static final Actor PERSON = new Actor("bookkeeper", "simulation");

    /** @param adjustment null for an acceptance */
    private record Booked(PaymentEvent event, EffectKey effect, boolean isInShop, TaskId adjustment) {
        long minor() {
            return effect.sign() * event.amountMinor().orElseThrow();
        }
    }

    private final RealRig rig;
    private final ApprovalStore approvals;
    private final List<SimulatedReceiver> receivers;
    private final List<PaymentEvent> unbooked;
    private final List<Booked> open = new ArrayList<>();

    SimulatedBookkeeper(
            RealRig rig, ApprovalStore approvals, SimulatedPayment payment, List<SimulatedReceiver> receivers) {
        this.rig = rig;
        this.approvals = approvals;
        this.receivers = receivers;
        Set<String> events =
                Set.of("intent", "refund-1", "paid", "total-1", "refund", "capture-1", "settled", "chargeback");
        this.unbooked = new ArrayList<>(payment.events().stream()
                .filter(event -> events.contains(event.eventId()))
                .toList());
    }

    String book(int choice, boolean adjusts) {
        if (unbooked.isEmpty()) {
            return "";
        }
        PaymentEvent event = unbooked.remove(choice / 12 % unbooked.size());
        EffectKey effect = EffectKey.parse(event.effect().orElseThrow().key());
        long minor = event.amountMinor().orElseThrow();
        boolean isInShop = !adjusts || choice % 2 == 0;
        TaskId adjustment = null;
        String typed = "";
        if (adjusts) {
            var action = new OperatorAction.Adjust(
                    ACCOUNT,
                    ORDER,
                    effect.collects() ? EffectKind.PAID : effect.kind().orElseThrow(),
                    minor,
                    "EUR",
                    SimulatedPayment.MIDNIGHT.plusSeconds(3600),
                    choice / 2 % 2 == 0 ? "" : "pay_1",
                    List.of("", effect.reference(), "ticket-" + minor).get(choice / 4 % 3),
                    isInShop);
            typed = action.toString();
            try {
                approvals.request(action, PERSON, "late");
            } catch (StoreException refusal) {
                assertThat(refusal).hasMessageFindingMatch("already has|booked on order cart");
                return "refused";
            }
            adjustment = new TaskId(rig.number("SELECT MAX(id) FROM async_task WHERE source = 'shop'"));
            EffectKey own =
                    EffectKey.parse(rig.row(adjustment).payment().ledger().effect());
            receivers.forEach(receiver -> receiver.select(own));
        } else {
            String kind = effect.collects()
                    ? "callback-missing"
                    : effect.is(EffectKind.REFUNDED) ? "refund-unknown" : "dispute-unknown";
            resolve(rig.stores()
                    .discrepancies()
                    .open(new DiscrepancyFinding(
                            kind,
                            ACCOUNT,
                            effect.toString(),
                            "statement",
                            OptionalLong.empty(),
                            ORDER,
                            OptionalLong.empty(),
                            OptionalLong.of(minor),
                            "EUR",
                            ""))
                    .id());
        }
        open.add(new Booked(event, effect, isInShop, adjustment));
        bookInShop(effect, isInShop ? open.getLast().minor() : 0);
        return effect + " " + typed;
    }

    private void bookInShop(EffectKey effect, long minor) {
        receivers.forEach(receiver -> receiver.bookByHand(effect, ORDER, minor));
    }

    private void resolve(long discrepancy) {
        DiscrepancyStore store = rig.stores().discrepancies();
        store.move(
                discrepancy,
                store.find(discrepancy).orElseThrow().version(),
                new DiscrepancyMove.Resolve("booked by hand"),
                PERSON);
    }

    /** Answers one question, and returns it; empty if none is open. */
    String answer(int choice) {
        DiscrepancyRow row = rig.stores().discrepancies().list(DiscrepancyQuery.unsettled(100)).stream()
                .filter(found -> found.finding().kind().equals(LedgerFindings.BOOKED_BY_HAND))
                .min(Comparator.comparing(found -> found.finding().reference()))
                .orElse(null);
        if (row == null) {
            return "";
        }
        String question = row.finding().detail();
        Matcher reported = Pattern.compile("Is (\\S+) EUR .*?\\(shop:(.*?)\\)").matcher(question);
        assertThat(reported.find()).as(question).isTrue();
        Booked same = open.stream()
                .filter(booked -> isPartOf(booked, EffectKey.parse(reported.group(2))))
                .findFirst()
                .orElse(null);
        open.remove(same);
        var task = new TaskId(row.finding().task().orElseThrow());
        boolean isTooLate = question.contains("too late");
        if (same == null && !isTooLate) {
            rig.admin().release(task, PERSON, "another movement");
            return "released: " + question;
        }
        if (same != null && question.contains("The event waits")) {
            bookInShop(
                    same.effect(),
                    new BigDecimal(reported.group(1)).movePointRight(2).longValueExact() - same.minor());
        } else if (same != null && isTooLate && same.adjustment() != null) {
            // The void of an adjustment that never counted takes nothing back.
            var entered = rig.row(same.adjustment());
            boolean hasCounted =
                    !entered.effectKey().isEmpty() && entered.amountMinor().orElseThrow() != 0;
            bookInShop(same.effect(), same.isInShop() && !hasCounted ? -same.minor() : 0);
            approvals.request(new OperatorAction.VoidEvent(same.adjustment()), PERSON, "entered twice");
        } else if (same != null && same.isInShop()) {
            bookInShop(same.effect(), -same.minor());
        }
        if (isTooLate || choice % 2 == 0) {
            resolve(row.id());
        } else {
            rig.admin().change(new StateChange(task, TaskStatus.PENDING, TaskStatus.COMPENSATED, PERSON, "the same"));
        }
        return "resolved: " + question;
    }

    private boolean isPartOf(Booked booked, EffectKey reported) {
        return booked.effect().equals(reported)
                || (booked.effect().isSameKind(reported)
                        && booked.event().facts().basis() != PaymentFacts.Basis.INCREMENT);
    }
}
