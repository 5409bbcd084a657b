package tallygate.callback.provider.code;

import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SignatureMaker;

/**
 * A private key for signing test callbacks that the endpoint accepts.
 *
 * @param id of the configured public key that it pairs with
 */
record TestKey(String id, PublicKeyAlgorithm algorithm, SignatureMaker maker) {
    CallbackGenerator<SignatureMaker> generator(CallbackGenerator.Build<SignatureMaker> build) {
        return CallbackGenerator.of(maker, () -> Forger.of(algorithm), build);
    }
}
