package tallygate.callback.provider.recipe;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.read.Amounts;

/**
 * The {@code events} section of a provider's YAML definition: the rules by which {@link EventReader} extracts events
 * from a verified request. An event <em>announces</em> money that it mentions but does not book, and the ledger reports
 * the event until an entry matches.
 *
 * @param each the location of a batch; empty for a single event
 * @param inner the location of JSON embedded as a string
 * @param restates the events that only repeat a movement, each with the time of that movement
 * @param digest additional values for the content digest
 * @param effects which events book which movement of money; the first that matches applies
 * @param test conditions of which any marks a test event
 * @param ping conditions of which any marks a signed URL test
 * @param noMovement conditions of which any marks an event that announces nothing
 * @param announces what events say about money that they do not book; the first that matches applies
 */
record EventRule(
        Optional<Batch> each,
        Optional<Source> inner,
        Fields fields,
        List<AmountChoice> amounts,
        List<TimeChoice> times,
        List<TimeChoice> restates,
        List<Template> digest,
        List<EffectChoice> effects,
        Identity identity,
        List<Condition> test,
        BodyForm body,
        Links links,
        Overrides overrides,
        List<Condition> ping,
        List<Condition> noMovement,
        List<AnnouncementChoice> announces) {
    EventRule {
        amounts = List.copyOf(amounts);
        times = List.copyOf(times);
        restates = List.copyOf(restates);
        digest = List.copyOf(digest);
        effects = List.copyOf(effects);
        test = List.copyOf(test);
        ping = List.copyOf(ping);
        noMovement = List.copyOf(noMovement);
        announces = List.copyOf(announces);
    }

    /** The event types, and the patterns of types, that the rules about money name. */
    Stream<String> types() {
        return Stream.of(
                        effects.stream().map(EffectChoice::when),
                        announces.stream().map(AnnouncementChoice::when),
                        noMovement.stream(),
                        ping.stream())
                .flatMap(conditions -> conditions)
                .flatMap(condition -> condition.tests().stream())
                .filter(test -> test.value().expressions().equals(Set.of("event:type")))
                .flatMap(test -> test.anyOf().stream())
                .map(Condition.Matcher::pattern);
    }

    /** The expected format of the body. */
    enum BodyForm {
        JSON,
        FORM,
        /** Detected from the first character. */
        JSON_OR_FORM,
        /** Everything is in the query. */
        QUERY
    }

    record Fields(
            Choice id, Choice type, Choice bizType, Choice order, Choice transaction, Choice status, Choice customer) {}

    /**
     * @param less a part of the value that the merchant does not get
     * @param rule unit and decimals
     */
    record AmountChoice(Condition when, Choice value, Choice less, Choice currency, Amounts rule) {}

    record TimeChoice(Condition when, Template value, TimeUnit unit) {}

    /**
     * A rule by which an event books the movement {@code kind:reference}, such as {@code paid:pi_123}.
     *
     * @param reverses the key of the effect that this one undoes
     * @param authorised the authorised amount, where the uncaptured rest is reported as a refund
     * @param uncaptured that rest, where the event's amount still includes it
     * @param formerKey the key under which earlier versions stored this effect, so that it is not booked again
     */
    record EffectChoice(
            Condition when,
            String kind,
            Choice reference,
            PaymentFacts.Basis basis,
            Choice reverses,
            Choice authorised,
            Choice uncaptured,
            Choice formerKey) {}

    /**
     * @param isTotal whether the event's amount is the sum of the payment's movements in that direction
     * @param total the field that holds that sum, for an event that may also book one of the movements itself
     */
    record AnnouncementChoice(
            Condition when, Announcement.Direction direction, Choice reference, boolean isTotal, Choice total) {}

    /** How an event is tied to its payment; see {@link PaymentFacts}. */
    record Links(Choice payment, Choice references, List<Condition> inheritsOrder, List<Condition> provisionalOrder) {}

    /**
     * Values that take precedence where present. They stay out of the digest, so adding one keeps redeliveries
     * duplicates.
     */
    record Overrides(Choice id, Choice order, Choice transaction, Choice status, List<AmountChoice> amounts) {
        static final Overrides NONE = new Overrides(Choice.NONE, Choice.NONE, Choice.NONE, Choice.NONE, List.of());
    }

    /** The locations of merchant and application ids. Any value present must match the configuration. */
    record Identity(List<Template> merchant, List<Template> app) {
        Identity {
            merchant = List.copyOf(merchant);
            app = List.copyOf(app);
        }
    }

    /** The bizTypes that a definition may use, so that routes can rely on them. */
    static final Set<String> BIZ_TYPES = Set.of(
            "payment",
            "refund",
            "dispute",
            "payout",
            "transfer",
            "subscription",
            "mandate",
            "invoice",
            "customer",
            "risk",
            "report",
            "notice");
}
