package tallygate.gateway.cli.check;

import tallygate.config.key.BilingualText;

/** One sentence on what a receiver's responses have shown. */
record ReceiverFinding(Kind kind, BilingualText text) {
    enum Kind {
        PASSED,
        /** The responses do not show whether the path works. */
        UNPROVEN,
        FAILED
    }

    static ReceiverFinding passed(String key, Object... arguments) {
        return new ReceiverFinding(Kind.PASSED, text(key, arguments));
    }

    static ReceiverFinding unproven(String key, Object... arguments) {
        return new ReceiverFinding(Kind.UNPROVEN, text(key, arguments));
    }

    static ReceiverFinding failed(String key, Object... arguments) {
        return new ReceiverFinding(Kind.FAILED, text(key, arguments));
    }

    static BilingualText text(String key, Object... arguments) {
        return BilingualText.from("receiver", key, arguments);
    }

    ReceiverFinding about(String subject) {
        return new ReceiverFinding(
                kind, new BilingualText(subject + ": " + text.english(), subject + "：" + text.chinese()));
    }
}
