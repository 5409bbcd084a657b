package tallygate.gateway.reconcile.run;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import tallygate.gateway.reconcile.CompletenessCertificate;

/**
 * The result of one run.
 *
 * @param rows counts by result code
 * @param pool tasks that no statement lists yet
 * @param opened new and reopened discrepancies
 * @param notOpened discrepancies beyond the account's limit
 * @param certificates one per endpoint; none for a dry run
 */
public record RunReport(
        String source,
        LocalDate day,
        boolean dryRun,
        Map<String, Long> rows,
        long recovered,
        long pool,
        long opened,
        long notOpened,
        List<CompletenessCertificate> certificates) {
    public RunReport {
        rows = Map.copyOf(rows);
        certificates = List.copyOf(certificates);
    }

    public boolean isComplete() {
        return !dryRun
                && !certificates.isEmpty()
                && certificates.stream().allMatch(CompletenessCertificate::isComplete);
    }
}
