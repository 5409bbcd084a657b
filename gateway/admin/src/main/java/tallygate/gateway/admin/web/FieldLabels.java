package tallygate.gateway.admin.web;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;

/**
 * The labels of the console's fields. A field's label is the message {@code field.NAME}, unless the first segment of
 * the path has its own: {@code from} is "From", but on {@code /privacy/revoke} it is {@code field.privacy.from}.
 */
final class FieldLabels {
    /** By the pattern of their action, the forms that have their own label for {@code reason}. */
    private static final Map<String, String> REASONS = Map.of(
            "/tasks/[^/]+/void", "ledger.void-reason",
            "/tasks/[^/]+/assign-order", "ledger.assign-reason",
            "/(conflicts|discrepancies)/[^/]+/resolve", "common.resolution-note",
            "/discrepancies/[^/]+/take|/approvals/[^/]+/agree", "common.note",
            "/jobs/[^/]+/start|/users/[^/]+/role|/lanes/[^/]+/(pause|resume)", "common.reason-audit-log");

    private FieldLabels() {}

    static Optional<Sentence> of(String path, String name) {
        String section = path.replaceFirst("^/([a-z-]*).*", "$1");
        Stream<String> ofForm = REASONS.entrySet().stream()
                .filter(form -> name.equals("reason") && path.matches(form.getKey()))
                .map(Map.Entry::getValue);
        return Stream.concat(ofForm, Stream.of("field." + section + "." + name, "field." + name))
                .filter(Messages.of("console", Language.ENGLISH)::has)
                .findFirst()
                .map(Sentence::of);
    }
}
