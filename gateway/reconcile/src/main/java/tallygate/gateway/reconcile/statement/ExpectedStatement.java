package tallygate.gateway.reconcile.statement;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;

/**
 * What a file is checked against.
 *
 * @param period the statement days in the account's zone; empty if the file is to show them
 * @param merchants the account's merchant numbers; empty accepts any
 * @param sha1 hex digest of the uncompressed text from the provider's API; may be empty
 * @param today dates the rows that have no year or no date, if there is no period
 * @param isFetched it comes from the provider's API, so no spreadsheet has changed it
 */
public record ExpectedStatement(
        Optional<Period> period,
        Set<String> merchants,
        String sha1,
        ReadOptions options,
        LocalDate today,
        boolean isFetched) {
    public ExpectedStatement {
        merchants = Set.copyOf(merchants);
    }

    public ExpectedStatement(LocalDate day, Set<String> merchants, String sha1) {
        this(Optional.of(Period.of(day)), merchants, sha1, ReadOptions.DEFAULT, day, false);
    }

    public ExpectedStatement with(Notation notation) {
        return new ExpectedStatement(period, merchants, sha1, options.with(options.zone(), notation), today, isFetched);
    }

    /** For a file whose name gives the zone of its times. */
    public ExpectedStatement in(ZoneId zone) {
        return new ExpectedStatement(
                period, merchants, sha1, options.with(Optional.of(zone), options.notation()), today, isFetched);
    }

    public LocalDate lastDay() {
        return period.map(Period::last).orElse(today);
    }

    public void requireMerchant(String merchant) throws BadRowException {
        if (!merchants.isEmpty() && !merchants.contains(merchant)) {
            throw new BadRowException(Sentence.of("file.merchant", merchant, merchants));
        }
    }
}
