package tallygate.callback.provider.code;

import tallygate.signature.Hmac;

/**
 * An HMAC that is keyed once, when the endpoint is bound.
 *
 * @param id of the secret that it was made from
 */
record HmacKey(String id, Hmac hmac) {
    static HmacKey sha256(Secret secret) {
        return new HmacKey(secret.id(), Hmac.Hash.SHA256.keyed(secret.bytes()));
    }
}
