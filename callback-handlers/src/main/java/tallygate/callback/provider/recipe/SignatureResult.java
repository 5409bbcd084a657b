package tallygate.callback.provider.recipe;

import tallygate.signature.Reason;

/** The result of checking a request's signature. */
sealed interface SignatureResult {
    /** @param keyId the matching key */
    record Valid(Mode mode, String keyId, ParsedSignature parsedSignature, String secret) implements SignatureResult {
        @Override
        public String toString() {
            return "Signed[" + mode.name() + ", " + keyId + "]";
        }
    }

    record Invalid(Mode mode, Reason reason, String detail) implements SignatureResult {}
}
