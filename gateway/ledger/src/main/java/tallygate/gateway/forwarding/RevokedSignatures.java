package tallygate.gateway.forwarding;

import tallygate.callback.Delivery;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;

/**
 * Reports the released webhooks that could not be signed again, and that a plugin with only the new key refuses. Both
 * methods may throw {@link tallygate.gateway.runtime.StoreException}.
 */
public final class RevokedSignatures {
    private static final String KIND = DiscrepancyKind.SIGNATURE_REVOKED.code();

    private final DiscrepancyStore discrepancies;

    public RevokedSignatures(DiscrepancyStore discrepancies) {
        this.discrepancies = discrepancies;
    }

    void report(Delivery delivery) {
        Sentence detail = Sentence.of(
                "webhook.signature-revoked",
                Long.toString(delivery.taskId()),
                delivery.bizId().isEmpty() ? "–" : delivery.bizId(),
                delivery.route());
        discrepancies.open(
                DiscrepancyFinding.of(KIND, delivery.source(), Long.toString(delivery.taskId()), "delivery", detail)
                        .about(delivery.taskId(), delivery.bizId())
                        .withOurs(delivery.amountMinor(), delivery.currency()));
    }

    void resolve(Delivery delivery) {
        discrepancies.explain(
                delivery.source(), Long.toString(delivery.taskId()), KIND, Sentence.of("outcome.note.shop-has-it"));
    }
}
