package tallygate.callback.provider.recipe;

/**
 * The valid and the forging signer for test callbacks.
 *
 * @param forger holds a key that the endpoint does not
 * @param keyId the id of the valid key
 */
record Signers(Signer genuineSigner, Signer forger, String keyId) {}
