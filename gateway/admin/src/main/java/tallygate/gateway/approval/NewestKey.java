package tallygate.gateway.approval;

import java.util.function.Function;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.runtime.StoreException;

/** Binds a request about the payload keys to the newest configured key. */
final class NewestKey {
    private NewestKey() {}

    static ActionHandler.Proposal propose(PayloadCipher cipher, String name, Function<String, Sentence> summary) {
        if (!cipher.isEnabled()) {
            throw new StoreException(
                    StoreException.Kind.REFUSED, "no key is configured: write privacy.keys and restart first");
        }
        String newest = cipher.keys().newest();
        return new ActionHandler.Proposal(
                new Approval.Action(name, "payload-key", "all"), newest, summary.apply(newest));
    }

    /** Whether this node's newest key is still the one that the request named. */
    static boolean isUnchanged(PayloadCipher cipher, ActionHandler.Approved approved) {
        return cipher.isEnabled() && cipher.keys().newest().equals(approved.detail());
    }
}
