package tallygate.gateway.alert;

import java.util.Locale;
import java.util.Optional;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/** A coarse category of what is wrong, most urgent first. It orders a message and is {@code problem} in its JSON. */
public enum AlertProblem {
    DATABASE,
    NO_WEBHOOKS,
    SHOP_DOWN,
    SHOP_REFUSES,
    NODE,
    LATE_DELIVERIES,
    PROVIDER,
    SAGAS,
    PAYMENTS,
    INTEGRITY,
    NO_STATEMENT,
    SETUP,
    NONE;

    /** Empty for a kind that only a newer node knows. A shop is down only if none of its routes succeeds. */
    static Optional<AlertProblem> of(Alert alert) {
        if (alert.subject().startsWith(Incidents.INQUIRY_ROUTES)) {
            return Optional.of(PROVIDER);
        }
        if (alert.fact(AlertWording.REASON).equals(AlertWording.ONE_NODE)) {
            return Optional.of(NODE);
        }
        if (alert.is(AlertKind.JOB_STALE) && !alert.fact(AlertWording.ERROR).isEmpty()) {
            return Optional.of(DATABASE);
        }
        boolean isUp = !alert.fact(AlertWording.SUCCEEDING).isEmpty() || alert.is(AlertKind.DELIVERY_FAILING);
        // For a failing receiver the error decides: a timeout is "late" while the shop is up, and otherwise "down".
        return alert.knownKind().map(kind -> switch (FaultCause.of(alert).type()) {
            case CLOCK -> NODE;
            case FaultCause.Type _
            when kind.problem() != SHOP_DOWN && kind != AlertKind.DELIVERY_FAILING -> kind.problem();
            case TIMEOUT -> isUp ? LATE_DELIVERIES : SHOP_DOWN;
            case CERTIFICATE -> isUp ? SHOP_REFUSES : SETUP;
            case REFUSAL -> SHOP_REFUSES;
            case UNREACHABLE, ERROR, UNKNOWN -> isUp ? SHOP_REFUSES : SHOP_DOWN;
        });
    }

    /** Sorts kinds by their problem, and unknown ones last. */
    public static int rankOf(String kind) {
        return AlertKind.of(kind).map(known -> known.problem().ordinal()).orElse(Integer.MAX_VALUE);
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String title(Language language) {
        return Messages.of("alerts", language).get("problem." + code());
    }
}
