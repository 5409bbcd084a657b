package tallygate.callback;

/**
 * The ledger entry that a receiver books for one delivery.
 *
 * @param deltaMinor the signed change of what the merchant has collected for the order, in ISO 4217 minor units
 * @param paymentId the provider's id of the payment; empty if the event names none
 */
public record LedgerEffect(EffectKind kind, long deltaMinor, String currency, String paymentId) {}
