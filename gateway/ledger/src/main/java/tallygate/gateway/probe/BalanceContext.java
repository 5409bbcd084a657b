package tallygate.gateway.probe;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tallygate.gateway.payment.BookingContext;

/**
 * What a comparison of balances needs from the running configuration and the providers.
 *
 * @param openings by account, the time from which the gateway has had its money
 */
public record BalanceContext(BookingContext booking, Function<String, Instant> openings, Providers providers) {
    /** What the providers say about an order of which the shop has less than the ledger. */
    public enum Refund {
        /** Money has gone back, and the ledger has no refund. */
        UNBOOKED,
        /** Nothing of that kind, or none of them can be asked. */
        NONE,
        NO_ANSWER
    }

    @FunctionalInterface
    public interface Providers {
        Refund ask(String order, Set<String> accounts) throws InterruptedException;
    }

    /** Looks each opening up once, for the time of one round. */
    BalanceContext remembering() {
        Map<String, Instant> known = new HashMap<>();
        return new BalanceContext(
                booking,
                account -> known.computeIfAbsent(
                        account, _ -> openings.apply(account).truncatedTo(ChronoUnit.SECONDS)),
                providers);
    }
}
