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
 * round, with a key such as {@code charged-back:du_1:round-2}.
 *
 * <p>Only a {@linkplain Report#isDisputeStep step} starts a round. So an event without a time starts none, and neither
 * does one that 0.12.0 or earlier stored, whose money a person may have booked by hand.
 */
public final class DisputeRounds {
    private static final String ROUND = ":round-";

    /** Within one instant, the money is taken before it comes back. */
    private static final Comparator<Fact> BY_TIME = Comparator.comparing(Fact::time)
            .thenComparing(fact -> report(fact).effect().sign())
            .thenComparing(Fact::eventId);

    private DisputeRounds() {}

    /** Those of a payment's facts that need another key, with that key. */
    public static List<Fact> renumbered(Iterable<Fact> facts) {
        List<Fact> disputes = new ArrayList<>();
        for (Fact fact : facts) {
            if (fact.report().isPresent() && report(fact).effect().isOfDispute()) {
                disputes.add(fact);
            }
        }
        disputes.sort(BY_TIME);
        List<Fact> changed = new ArrayList<>();
        Map<EffectKey, Integer> rounds = new HashMap<>();
        Map<EffectKey, Report> first = new HashMap<>();
        Set<EffectKey> ended = new HashSet<>();
        for (Fact fact : disputes) {
            Report report = report(fact);
            EffectKey key = firstRound(report.effect());
            boolean isFirst = first.putIfAbsent(key, report) == null;
            if (report.isDisputeStep()) {
                int round = ended.remove(key) ? rounds.merge(key, 1, Integer::sum) : rounds.getOrDefault(key, 0);
                EffectKey own = ofRound(key, round + 1);
                if (!own.equals(report.effect())) {
                    changed.add(fact.with(report.withEffect(own)));
                }
            }
            if ((isFirst || report.isDisputeStep()) && fact.admission().state() == Fact.Admission.State.ADMITTED) {
                first.forEach((other, earlier) -> {
                    if (isOpposite(key, other, earlier)) {
                        ended.add(other);
                    }
                });
            }
        }
        return changed;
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
