package tallygate.gateway.cli.check;

import tallygate.config.key.BilingualText;

/**
 * The result of one check of {@code tallygate checklist}. Only {@code NOT_HELD}, which means failed, fails the command.
 *
 * @param key stable across versions
 * @param point what is checked, as a title
 * @param evidence what was seen
 * @param remedy what the operator should do; may be empty
 */
record Checkpoint(String key, BilingualText point, Verdict verdict, BilingualText evidence, BilingualText remedy) {
    enum Verdict {
        HELD,
        NOT_HELD,
        /** Recommended, and not required. */
        ADVISED,
        NOT_APPLICABLE;

        BilingualText words() {
            return switch (this) {
                case HELD -> text("checklist.verdict.passed");
                case NOT_HELD -> text("checklist.verdict.failed");
                case ADVISED -> text("checklist.verdict.advised");
                case NOT_APPLICABLE -> text("checklist.verdict.not-applicable");
            };
        }
    }

    /** A message of the commands in both languages, because the JSON output carries both. */
    static BilingualText text(String key, Object... arguments) {
        return BilingualText.from("cli", key, arguments);
    }

    static Checkpoint evaluated(
            String key, BilingualText point, boolean hasPassed, BilingualText evidence, BilingualText remedy) {
        return hasPassed
                ? new Checkpoint(key, point, Verdict.HELD, evidence, BilingualText.NONE)
                : new Checkpoint(key, point, Verdict.NOT_HELD, evidence, remedy);
    }

    static Checkpoint advised(String key, BilingualText point, BilingualText evidence, BilingualText advice) {
        return new Checkpoint(key, point, Verdict.ADVISED, evidence, advice);
    }

    static Checkpoint notApplicable(String key, BilingualText point, BilingualText why) {
        return new Checkpoint(key, point, Verdict.NOT_APPLICABLE, why, BilingualText.NONE);
    }

    boolean hasFailed() {
        return verdict == Verdict.NOT_HELD;
    }
}
