package tallygate.callback.provider.recipe;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Reason;

/**
 * Checks a request's signature against each signing scheme (<em>mode</em>) of a provider's YAML definition that applies
 * to it. One success is enough. Otherwise the result is the failure that got furthest, so a wrong signature in one mode
 * outranks a missing one in another. A mode without a key is reported only if no mode with a key applies.
 */
record Verification(List<BoundMode> modes) {
    SignatureResult of(Scope scope) throws UnreadableException {
        try {
            return tryModes(scope);
        } catch (UnreadableException e) {
            // Choosing the mode may need the body, but a missing signature header is the more useful reason.
            if (isUnsigned(scope)) {
                return signatureMissing();
            }
            throw e;
        }
    }

    private boolean isUnsigned(Scope scope) {
        for (BoundMode bound : modes) {
            if (mayBeSigned(bound.mode(), scope)) {
                return false;
            }
        }
        return true;
    }

    /** An unreadable body may contain a signature, but an empty one cannot. */
    private static boolean mayBeSigned(Mode mode, Scope scope) {
        boolean hasBody = scope.request().body().length > 0;
        try {
            return mode.perItem().isPresent() ? hasBody : mode.form().in(scope).isPresent();
        } catch (UnreadableException _) {
            return hasBody;
        }
    }

    private SignatureResult tryModes(Scope scope) throws UnreadableException {
        SignatureResult.@Nullable Invalid mostSpecific = null;
        @Nullable Mode keyless = null;
        for (BoundMode bound : modes) {
            if (!bound.mode().when().matches(scope)) {
                continue;
            }
            if (bound.verifiers().isEmpty()) {
                keyless = keyless == null ? bound.mode() : keyless;
                continue;
            }
            switch (bound.check(scope)) {
                case SignatureResult.Valid signed -> {
                    return signed;
                }
                case SignatureResult.Invalid invalid ->
                    mostSpecific = mostSpecific == null || progress(invalid.reason()) > progress(mostSpecific.reason())
                            ? invalid
                            : mostSpecific;
            }
        }
        if (mostSpecific != null) {
            return mostSpecific;
        }
        return keyless != null && !isUnsigned(scope) ? withoutKey(keyless) : signatureMissing();
    }

    /** The request uses a mode for which no key is configured. */
    private static SignatureResult withoutKey(Mode mode) {
        return new SignatureResult.Invalid(
                mode,
                Reason.KEY_UNKNOWN,
                "signed in mode '" + mode.name() + "', for which the endpoint has no "
                        + String.join(" or ", mode.keys().slots()));
    }

    private SignatureResult signatureMissing() {
        return new SignatureResult.Invalid(
                modes.getFirst().mode(),
                Reason.SIGNATURE_MISSING,
                "the request has no signature in any of this provider's formats");
    }

    /** Ranks failures by how far verification got; later ones are more informative. */
    private static int progress(Reason reason) {
        return switch (reason) {
            case SIGNATURE_MISSING -> 0;
            case KEY_UNKNOWN -> 1;
            case SIGNATURE_MALFORMED -> 2;
            case ALGORITHM_NOT_ALLOWED -> 3;
            case TIMESTAMP_MISSING -> 4;
            case SIGNATURE_MISMATCH -> 5;
            default -> 6;
        };
    }
}
