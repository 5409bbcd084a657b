package tallygate.gateway.cli.check;

import java.util.Map;
import java.util.Set;
import tallygate.config.key.BilingualText;

/** An operator's statement about something the gateway cannot check. It is always labelled as unverified. */
final class Attestation {
    /** Checks that the gateway cannot complete on its own. */
    static final Set<String> POINTS = Set.of(
            "saga-idempotent",
            "saga-intermediate",
            "consumer-commits-first",
            "broker-bounds",
            "receiver-path",
            "reconciliation",
            "encryption",
            "restore-tried",
            "approvals");

    private Attestation() {}

    static BilingualText words(Map<String, String> attested, String key) {
        String text = attested.getOrDefault(key, "");
        return text.isEmpty() ? BilingualText.NONE : Checkpoint.text("checklist.attested", text);
    }
}
