package tallygate.gateway.ledger.store;

import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.jdbc.Codes;
import tallygate.gateway.jdbc.ModuleCodes;
import tallygate.gateway.probe.BalanceStore;
import tallygate.gateway.provider.OrderQuestions;

/** Names the numbers in this module's tables. */
public final class LedgerCodes implements ModuleCodes {
    @Override
    public void addTo(Codes codes) {
        codes.add("discrepancy", DiscrepancyStatus.values(), DiscrepancyStatus::code);
        codes.add("question", OrderQuestions.Status.values(), Enum::ordinal);
        codes.add("balance", BalanceStore.State.values(), Enum::ordinal);
        codes.add("delivery", DiscrepancyFinding.Delivery.values(), Enum::ordinal);
    }
}
