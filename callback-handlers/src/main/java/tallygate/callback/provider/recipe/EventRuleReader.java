package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.Announcement.Direction;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;

/**
 * Parses the {@code events} section of a provider's YAML definition into an {@link EventRule}. A mistake does not
 * throw: it is recorded in the {@link Section}, so that all errors of a file are reported together.
 */
final class EventRuleReader {
    private final Section section;

    EventRuleReader(Section section) {
        this.section = section;
    }

    EventRule read() {
        EventRule.Fields fields = new EventRule.Fields(
                Expressions.choice(section, "id"),
                Expressions.choice(section, "type"),
                bizType(),
                Expressions.choice(section, "order"),
                Expressions.choice(section, "transaction"),
                Expressions.choice(section, "status"),
                Expressions.choice(section, "customer"));
        EventRule rule = new EventRule(
                ModeReader.batch(section, "each"),
                inner(),
                fields,
                amounts(section),
                times("time"),
                times("restates"),
                Expressions.templates(section, "digest"),
                effects(),
                new EventRule.Identity(
                        Expressions.templates(section, "merchant"), Expressions.templates(section, "app")),
                Expressions.conditions(section, "test"),
                section.enumValue("body", EventRule.BodyForm.class, usualBody()),
                new EventRule.Links(
                        Expressions.choice(section, "payment"),
                        Expressions.choice(section, "references"),
                        Expressions.conditions(section, "inherits-order"),
                        Expressions.conditions(section, "provisional-order")),
                section.section("overrides").map(EventRuleReader::overrides).orElse(EventRule.Overrides.NONE),
                Expressions.conditions(section, "ping"),
                Expressions.conditions(section, "no-movement"),
                announces());
        section.rejectUnknownKeys();
        return rule;
    }

    /** The format that the definition's sources imply. */
    private EventRule.BodyForm usualBody() {
        if (section.has("each") || Stream.of("json", "item", "name", "digest").anyMatch(section::mentionsSource)) {
            return EventRule.BodyForm.JSON;
        }
        if (section.mentionsSource("form")) {
            return EventRule.BodyForm.FORM;
        }
        if (section.mentionsSource("field")) {
            return EventRule.BodyForm.JSON_OR_FORM;
        }
        return section.mentionsSource("query") ? EventRule.BodyForm.QUERY : EventRule.BodyForm.JSON;
    }

    private Optional<Source> inner() {
        if (!section.has("inner") && section.mentionsSource("inner")) {
            section.addError("inner", "is missing: name the value that holds the JSON for inner:, such as form:data");
        }
        return section.text("inner").flatMap(word -> section.parsed("inner", word, Sources::parse));
    }

    private Choice bizType() {
        Choice choice = Expressions.choice(section, "biz-type");
        for (Choice.Alternative alternative : choice.alternatives()) {
            for (String word : alternative.value().expressions()) {
                String biz = word.startsWith("text:") ? word.substring("text:".length()) : "";
                if (!EventRule.BIZ_TYPES.contains(biz)) {
                    section.addError(
                            "biz-type", "must be text:WORD with one of " + String.join(", ", EventRule.BIZ_TYPES));
                }
            }
        }
        return choice;
    }

    private static EventRule.Overrides overrides(Section section) {
        var overrides = new EventRule.Overrides(
                Expressions.choice(section, "id"),
                Expressions.choice(section, "order"),
                Expressions.choice(section, "transaction"),
                Expressions.choice(section, "status"),
                amounts(section));
        section.rejectUnknownKeys();
        return overrides;
    }

    private static List<EventRule.AmountChoice> amounts(Section section) {
        List<EventRule.AmountChoice> amounts = new ArrayList<>();
        for (Section amount : section.sections("amount")) {
            amounts.add(new EventRule.AmountChoice(
                    Expressions.condition(amount, "when"),
                    Expressions.choice(amount, "value"),
                    Expressions.choice(amount, "less"),
                    Expressions.choice(amount, "currency"),
                    unit(amount)));
            amount.rejectUnknownKeys();
        }
        return amounts;
    }

    /** {@code unit:} and {@code decimals:} of amounts. */
    static Amounts unit(Section amount) {
        Map<String, Integer> decimals = new HashMap<>();
        amount.section("decimals").ifPresent(section -> {
            for (String currency : section.names()) {
                decimals.put(currency, section.number(currency, 2));
            }
        });
        return new Amounts(amount.enumValue("unit", AmountUnit.class, AmountUnit.MINOR), decimals);
    }

    private List<EventRule.TimeChoice> times(String key) {
        List<EventRule.TimeChoice> times = new ArrayList<>();
        for (Section time : section.sections(key)) {
            Optional<Template> value = Expressions.template(time, "value");
            TimeUnit unit = ModeReader.unit(time);
            Condition when = Expressions.condition(time, "when");
            value.ifPresent(template -> times.add(new EventRule.TimeChoice(when, template, unit)));
            time.rejectUnknownKeys();
        }
        return times;
    }

    private List<EventRule.EffectChoice> effects() {
        List<EventRule.EffectChoice> effects = new ArrayList<>();
        for (Section effect : section.sections("effects")) {
            effects.add(new EventRule.EffectChoice(
                    Expressions.condition(effect, "when"),
                    effect.required("kind"),
                    Expressions.choice(effect, "reference"),
                    effect.enumValue("basis", PaymentFacts.Basis.class, PaymentFacts.Basis.INCREMENT),
                    Expressions.choice(effect, "reverses"),
                    Expressions.choice(effect, "authorised"),
                    Expressions.choice(effect, "uncaptured"),
                    Expressions.choice(effect, "former-key")));
            effect.rejectUnknownKeys();
        }
        return effects;
    }

    /** The rules of {@code announces}, followed by those of {@code unbooked}, whose direction is unknown. */
    private List<EventRule.AnnouncementChoice> announces() {
        List<EventRule.AnnouncementChoice> rules = new ArrayList<>();
        for (Section rule : section.sections("announces")) {
            rule.required("money");
            // "total" is either true, if the event's amount is the total, or an expression such as json:/refund_amount.
            boolean namesTotal = rule.text("total", "").contains(":");
            rules.add(new EventRule.AnnouncementChoice(
                    Expressions.condition(rule, "when"),
                    rule.enumValue("money", Direction.class, Direction.UNKNOWN),
                    Expressions.choice(rule, "reference"),
                    !namesTotal && rule.flag("total"),
                    namesTotal ? Expressions.choice(rule, "total") : Choice.NONE));
            rule.rejectUnknownKeys();
        }
        for (Condition when : Expressions.conditions(section, "unbooked")) {
            rules.add(new EventRule.AnnouncementChoice(when, Direction.UNKNOWN, Choice.NONE, false, Choice.NONE));
        }
        return rules;
    }
}
