package tallygate.gateway.payment.store;

import java.time.Duration;
import tallygate.gateway.payment.plan.LedgerFindings;

/** Keeps the {@link LedgerFindings#UNBOOKED} discrepancies in step with the gaps that booking has stored. */
public interface GapReports {

    /** The event that books the money is usually a few seconds behind the one that announces it. */
    Duration GRACE = Duration.ofSeconds(20);

    /**
     * Reports the gaps that have outlasted {@link #GRACE}, and resolves the discrepancies that have none left.
     *
     * @return whether there may be more
     */
    boolean update();
}
