package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.config.source.Node;

/**
 * Parses the three kinds of value in a provider's YAML definition: a {@link Template} builds a text from the request, a
 * {@link Condition} tests such texts, and a {@link Choice} takes the first of several templates that has a value.
 */
final class Expressions {
    private Expressions() {}

    /** Empty if the template is absent or invalid; an invalid one is reported. */
    static Optional<Template> template(Section section, String key) {
        return section.text(key).flatMap(text -> section.parsed(key, text, Template::parse));
    }

    static List<Template> templates(Section section, String key) {
        List<Template> templates = new ArrayList<>();
        for (String text : section.texts(key)) {
            section.parsed(key, text, Template::parse).ifPresent(templates::add);
        }
        return templates;
    }

    /** {@code when:} as a mapping from expressions to patterns. */
    static Condition condition(Section section, String key) {
        return section.section(key).map(Expressions::tests).orElse(Condition.ALWAYS);
    }

    /** A list of alternatives, each a mapping from expressions to patterns. */
    static List<Condition> conditions(Section section, String key) {
        return section.sections(key).stream().map(Expressions::tests).toList();
    }

    private static Condition tests(Section section) {
        List<Condition.Test> tests = new ArrayList<>();
        for (String expression : section.names()) {
            List<Condition.Matcher> anyOf = section.texts(expression).stream()
                    .map(Condition.Matcher::of)
                    .toList();
            section.parsed(expression, expression, Template::parse)
                    .ifPresent(value -> tests.add(new Condition.Test(value, anyOf)));
        }
        return new Condition(tests);
    }

    /**
     * A choice: an expression, or a list of expressions and of mappings {@code {when, value}}. A text that is neither
     * an expression nor a template is rejected, because it is probably a typing mistake: literals are written {@code
     * text:…}.
     */
    static Choice choice(Section section, String key) {
        List<Choice.Alternative> alternatives = new ArrayList<>();
        for (Node node : section.values(key)) {
            switch (node) {
                case Node.Scalar scalar ->
                    expression(section, key, Section.text(scalar))
                            .ifPresent(value -> alternatives.add(new Choice.Alternative(Condition.ALWAYS, value)));
                case Node.Mapping block -> {
                    Section alternative = section.child(key, block);
                    Condition when = condition(alternative, "when");
                    for (String text : alternative.texts("value")) {
                        expression(alternative, "value", text)
                                .ifPresent(value -> alternatives.add(new Choice.Alternative(when, value)));
                    }
                    alternative.rejectUnknownKeys();
                }
                default -> section.addError(key, "must be expressions, not lists of lists");
            }
        }
        return new Choice(alternatives);
    }

    private static Optional<Template> expression(Section section, String key, String text) {
        if (!text.contains("{") && !Sources.isExpression(text)) {
            section.addError(
                    key, "'" + text + "' is neither a value nor a template; a fixed text is written text:" + text);
            return Optional.empty();
        }
        return section.parsed(key, text, Template::parse);
    }
}
