package tallygate.config;

import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;
import tallygate.config.value.UnfitException;

/**
 * Payload encryption and audit log anchoring.
 *
 * @param keys the newest first; empty disables encryption
 * @param auditHeads the file for hourly audit digests; if empty, one in the data directory
 */
public record PrivacyConfig(List<PayloadKey> keys, Optional<Path> auditHeads) {
    /**
     * A key that wraps the payloads' data keys.
     *
     * @param key 32 bytes in base64
     */
    public record PayloadKey(String id, Secret key) {
        private static final int BYTES = 32;
        private static final Key<String> ID = Key.of("privacy.id", Kinds.name()).atRestart();
        private static final Key<Secret> KEY = Key.of(
                        "privacy.key",
                        Kinds.secret(Kinds.text(
                                PayloadKey::parse, Secret::toString, BilingualText.of("privacy.key.format"), "^.+$")))
                .atRestart();

        static final Group GROUP = Group.of("privacy.keys[]", "privacy.payload-key.section", ID, KEY);

        static Optional<PayloadKey> from(Section section) {
            Optional<String> id = section.required(ID);
            Optional<Secret> key = section.required(KEY);
            return id.flatMap(i -> key.map(k -> new PayloadKey(i, k)));
        }

        private static Secret parse(String text) {
            try {
                int length = Base64.getDecoder().decode(text.strip()).length;
                if (length != BYTES) {
                    throw new UnfitException("decodes to " + length + " bytes");
                }
                return new Secret(text.strip());
            } catch (IllegalArgumentException e) {
                throw new UnfitException("is not base64");
            }
        }

        /** The 32 bytes. */
        public byte[] bytes() {
            return Base64.getDecoder().decode(key.reveal());
        }
    }

    private static final Key<Path> AUDIT_HEADS = Key.of(
                    "privacy.audit-heads", Kinds.path(BilingualText.of("privacy.audit-heads.format")))
            .orAbsent(BilingualText.same("DATA-DIR/audit-heads.jsonl"))
            .atRestart()
            .ofNode();

    static final Group GROUP =
            Group.of("privacy", "privacy.section", AUDIT_HEADS).with(Group.Branch.list("keys", PayloadKey.GROUP));

    public PrivacyConfig {
        keys = List.copyOf(keys);
    }

    static PrivacyConfig from(Section section) {
        List<PayloadKey> keys = section.list("keys", PayloadKey::from);
        Set<String> ids = new HashSet<>();
        for (PayloadKey key : keys) {
            if (!ids.add(key.id())) {
                section.problem("keys", "duplicate key id \"" + key.id() + "\"; ids must be unique");
            }
        }
        return new PrivacyConfig(keys, section.optional(AUDIT_HEADS));
    }
}
