package tallygate.gateway.probe;

import java.util.Optional;
import tallygate.callback.Sentence;

/**
 * How far the gateway checks that a route's shop has booked what it was sent.
 *
 * @param incomparable how many recent orders could not be compared by balance
 * @param mostlyUncompared why, if that is most of them
 */
public record RouteCheck(Level level, long incomparable, Optional<BalanceResult> mostlyUncompared) {
    public RouteCheck(Level level) {
        this(level, 0, Optional.empty());
    }

    /** Whether its probe can ask for balances. A URL may give them although it has given none yet. */
    public boolean hasBalances() {
        return level == Level.BALANCE || level == Level.UNPROVEN_BALANCE || level == Level.KEY;
    }

    public enum Level {
        NONE,
        /** A URL says whether it has stored each delivery's idempotency key. */
        KEY,
        /** A query says whether each order has ever been paid. */
        YES_OR_NO,
        /** The probe asks for balances, but has never agreed with the ledger, so it reports no order. */
        UNPROVEN_BALANCE,
        BALANCE
    }

    /** For a probe that can ask for balances. A URL need not give any. */
    public static RouteCheck of(String route, String digest, boolean isUrl, BalanceStore store) {
        BalanceStore.Standing standing = store.standing(digest);
        if (isUrl && !standing.givesBalances()) {
            return new RouteCheck(Level.KEY);
        }
        return new RouteCheck(
                standing.hasAgreed() ? Level.BALANCE : Level.UNPROVEN_BALANCE,
                store.countIncomparable(route),
                standing.recent().reasonIfOneIn(2));
    }

    /** With the next step, if there is one. */
    public Sentence sentence() {
        Sentence text = Sentence.of(
                switch (level) {
                    case NONE -> "probe.checked.none";
                    case KEY -> "probe.checked.key";
                    case YES_OR_NO -> "probe.checked.yes-or-no";
                    case UNPROVEN_BALANCE -> "probe.checked.unproven";
                    case BALANCE -> "probe.checked.balance";
                });
        Sentence counted =
                incomparable == 0 ? text : text.then(Sentence.of("probe.checked.incomparable", incomparable));
        return mostlyUncompared
                .map(why -> counted.then(Sentence.of("probe.checked.most", why.reason())))
                .orElse(counted);
    }
}
