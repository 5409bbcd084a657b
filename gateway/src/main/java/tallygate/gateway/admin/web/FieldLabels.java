package tallygate.gateway.admin.web;

import java.util.Optional;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.discrepancy.Sentence;

/**
 * The labels of the console's fields. A field's label is the message {@code field.NAME}, unless the first segment of the
 * path has its own: {@code from} is "From", but on {@code /privacy/revoke} it is {@code field.privacy.from}.
 */
final class FieldLabels {
    private FieldLabels() {}

    static Optional<Sentence> of(String path, String name) {
        String section = path.replaceFirst("^/([a-z-]*).*", "$1");
        return Stream.of("field." + section + "." + name, "field." + name)
                .filter(Messages.of("console", Language.ENGLISH)::has)
                .findFirst()
                .map(Sentence::of);
    }
}
