package tallygate.gateway.reconcile.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.reconcile.FundStore.Movement;

/** Checks that each balance follows from the previous one. Rows within one second may be listed in any order. */
final class BalanceChain {
    /** A second with more movements is checked in file order only. */
    private static final int SHUFFLED_MAX = 256;

    private final List<Movement> sameSecond = new ArrayList<>();
    private OptionalLong balance;

    /** @param before the opening balance; if empty, it is derived from the first movement */
    BalanceChain(OptionalLong before) {
        this.balance = before;
    }

    /** A movement whose closing balance is not the expected one. */
    record Gap(Movement at, long expectedMinor) {}

    /** Adds a movement. If it starts a new second, returns the first gap of the previous one. */
    Optional<Gap> next(Movement movement) {
        boolean startsNewSecond =
                !sameSecond.isEmpty() && !sameSecond.getFirst().occurredAt().equals(movement.occurredAt());
        Optional<Gap> gap = startsNewSecond ? end() : Optional.empty();
        sameSecond.add(movement);
        return gap;
    }

    /** Checks the movements of the current second. */
    Optional<Gap> end() {
        Optional<Gap> gap = Optional.empty();
        while (!sameSecond.isEmpty()) {
            int index = follower();
            if (index < 0) {
                // Report one gap per second and continue from its last balance.
                Movement at = sameSecond.getFirst();
                gap = Optional.of(new Gap(at, balance.orElse(0) + at.amountMinor()));
                balance = OptionalLong.of(sameSecond.getLast().balanceMinor());
                sameSecond.clear();
            } else {
                balance = OptionalLong.of(sameSecond.remove(index).balanceMinor());
            }
        }
        return gap;
    }

    /** The index of a movement that continues the balance, or -1. */
    private int follower() {
        if (balance.isEmpty()) {
            return first();
        }
        int max = sameSecond.size() > SHUFFLED_MAX ? 1 : sameSecond.size();
        for (int i = 0; i < max; i++) {
            if (balance.getAsLong() + sameSecond.get(i).amountMinor()
                    == sameSecond.get(i).balanceMinor()) {
                return i;
            }
        }
        return -1;
    }

    /** Without an opening balance, start with a movement that does not continue any other. */
    private int first() {
        for (int i = 0; i < sameSecond.size() && sameSecond.size() <= SHUFFLED_MAX; i++) {
            long before = sameSecond.get(i).balanceMinor() - sameSecond.get(i).amountMinor();
            if (sameSecond.stream().noneMatch(other -> other.balanceMinor() == before)) {
                return i;
            }
        }
        return 0;
    }
}
