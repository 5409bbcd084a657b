package tallygate.gateway.payment;

import java.util.List;
import java.util.Optional;
import tallygate.gateway.ledger.EffectKey;

/**
 * The state of an effect when an operator was last told what an unchanged shop should show of it. Later comparisons
 * start from there; see {@link ShopComparison}.
 *
 * @param scope the shop's route
 * @param entries how many the effect had
 * @param order that of its movement's last entry
 * @param forwarded the events about its movement that the shop had, and their repeats
 * @param report empty if the data of an earlier release does not show what the shop has
 */
public record Baseline(
        String scope, EffectKey effect, int entries, String order, List<String> forwarded, Optional<Report> report) {
    /**
     * The key of a {@code correction-undelivered} discrepancy.
     *
     * @param wasMissed the check has opened it, because booking had not
     */
    public record Report(String account, String reference, boolean wasMissed) {}
}
