package tallygate.gateway.reconcile.run;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The discrepancy kinds of the fund check. */
enum FundResult {
    /** Reported only once the next day's fund statement is imported too. */
    MISSING,
    UNKNOWN,
    DIFFERS,
    FEE,
    BALANCE;

    static final Set<String> CODES = Stream.of(values()).map(FundResult::code).collect(Collectors.toUnmodifiableSet());

    String code() {
        return "fund-" + name().toLowerCase(Locale.ROOT);
    }
}
