package tallygate.gateway.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.callback.EffectKind;

/**
 * Tells apart the movements of a dispute that is decided more than once under one id. By the provider's times, an event
 * repeats the last movement in its direction, unless the money has moved the other way since. It then starts a new
 * <em>round</em>. Example: dispute {@code du_1} takes 50.00, is won, and takes 50.00 again. The second chargeback gets
 * the key {@code charged-back:du_1:round-2}, so that it is booked and not taken for a duplicate.
 *
 * <p>Only a {@linkplain Report#isDisputeStep step}, an event whose time can be compared with the others', starts a
 * round. So an event without a time starts none, and neither does one that 0.12.0 or earlier stored, whose money a
 * person may have booked by hand.
 */
public final class DisputeRounds {
    private static final String ROUND = ":round-";

    /** Within one instant, the money is taken before it comes back. */
    private static final Comparator<Fact> BY_TIME = Comparator.comparing(Fact::time)
            .thenComparingInt(fact -> report(fact).effect().sign())
            .thenComparing(Fact::eventId);

    private DisputeRounds() {}

    /**
     * Those of a payment's facts that need another key, with that key.
     *
     * @param facts in the order of their arrival
     */
    public static List<Fact> renumbered(Iterable<Fact> facts) {
        List<Fact> disputes = new ArrayList<>();
        for (Fact fact : facts) {
            if (fact.report().isPresent() && report(fact).effect().isOfDispute()) {
                disputes.add(fact);
            }
        }
        Map<Fact, Integer> byTime =
                roundsByTime(disputes.stream().sorted(BY_TIME).toList());
        // Rounds are numbered as they arrived, so that an entry keeps its key and date when an earlier round comes
        // late.
        // The first key stays with an event that is no step, and with a round from before the account's opening.
        Map<EffectKey, List<Integer>> arrived = new HashMap<>();
        for (Fact fact : disputes) {
            if (!report(fact).isDisputeStep() || fact.source() == Fact.Source.OPENING) {
                arrived.put(firstRound(report(fact).effect()), new ArrayList<>(List.of(0)));
            }
        }
        List<Fact> changed = new ArrayList<>();
        for (Fact fact : disputes) {
            EffectKey key = firstRound(report(fact).effect());
            List<Integer> rounds = arrived.computeIfAbsent(key, _ -> new ArrayList<>());
            Integer round = byTime.getOrDefault(fact, 0);
            if (!rounds.contains(round)) {
                rounds.add(round);
            }
            EffectKey own = ofRound(key, rounds.indexOf(round) + 1);
            if (report(fact).isDisputeStep() && !own.equals(report(fact).effect())) {
                changed.add(fact.with(report(fact).withEffect(own)));
            }
        }
        return changed;
    }

    /** For each step, how often the money had moved in its direction before its own movement. */
    private static Map<Fact, Integer> roundsByTime(List<Fact> sorted) {
        Map<Fact, Integer> byFact = new HashMap<>();
        Map<EffectKey, Integer> rounds = new HashMap<>();
        Map<EffectKey, Report> first = new HashMap<>();
        Set<EffectKey> ended = new HashSet<>();
        for (Fact fact : sorted) {
            Report report = report(fact);
            EffectKey key = firstRound(report.effect());
            boolean isFirst = first.putIfAbsent(key, report) == null;
            if (report.isDisputeStep()) {
                byFact.put(fact, ended.remove(key) ? rounds.merge(key, 1, Integer::sum) : rounds.getOrDefault(key, 0));
            }
            if ((isFirst || report.isDisputeStep()) && fact.admission().state() == Fact.Admission.State.ADMITTED) {
                first.forEach((other, earlier) -> {
                    if (isOpposite(key, other, earlier)) {
                        ended.add(other);
                    }
                });
            }
        }
        return byFact;
    }

    /** At PayPal, each chargeback has an id of its own, and the dispute's reversal names any. */
    private static boolean isOpposite(EffectKey later, EffectKey earlier, Report ofEarlier) {
        return later.sign() != earlier.sign()
                && (later.reference().equals(earlier.reference())
                        || (later.is(EffectKind.CHARGED_BACK)
                                && ofEarlier
                                        .reverses()
                                        .filter(target -> target.reference().equals("*"))
                                        .isPresent()));
    }

    /** @param round from 1 */
    public static EffectKey ofRound(EffectKey first, int round) {
        return round == 1 ? first : new EffectKey(first.kindCode(), first.reference() + ROUND + round);
    }

    public static EffectKey firstRound(EffectKey key) {
        return key.isOfDispute()
                ? new EffectKey(key.kindCode(), key.reference().replaceFirst(ROUND + "\\d+$", ""))
                : key;
    }

    private static Report report(Fact fact) {
        return fact.report().orElseThrow();
    }
}
