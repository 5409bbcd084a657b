package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.BusinessDigest;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;

/**
 * Extracts events from a verified request by the {@code events} section of a <em>recipe</em>, which is a provider's
 * YAML definition. The {@link Scope} gives the recipe's templates access to the request.
 */
final class EventReader {
    private final EventRule rule;

    EventReader(EventRule rule) {
        this.rule = rule;
    }

    /**
     * @param isBodySigned whether the signature covers the whole body, in which case unparsable content is held for an
     *     operator
     * @throws UnreadableException if the content is unsafe to interpret
     */
    List<PaymentEvent> read(Scope scope, boolean isBodySigned) throws UnreadableException {
        scope.innerFrom(rule.inner());
        try {
            checkBodyFormat(scope);
            return rule.each().isEmpty()
                    ? List.of(event(scope, scope.request().body(), isBodySigned))
                    : batch(scope, rule.each().get(), isBodySigned);
        } catch (UnreadableException e) {
            boolean isEmptyBody = scope.request().body().length == 0;
            if (e.kind() == UnreadableException.Kind.REFUSED || isEmptyBody || !isBodySigned) {
                throw e;
            }
            return List.of(unreadable(scope.request().body()));
        }
    }

    /**
     * Whether the recipe reads no amounts, so that the receiver fetches them and books under the effect key. That is
     * safe only for plain increments: other effects may report the same money under several keys.
     */
    boolean leavesAmountsToReceiver() {
        return rule.amounts().isEmpty()
                && rule.overrides().amounts().isEmpty()
                && rule.effects().stream()
                        .allMatch(effect -> effect.basis() == PaymentFacts.Basis.INCREMENT
                                && effect.reverses().alternatives().isEmpty());
    }

    private void checkBodyFormat(Scope scope) throws UnreadableException {
        switch (rule.body()) {
            case JSON -> scope.json();
            case FORM -> rejectDuplicate(scope.form().repeated());
            case JSON_OR_FORM -> scope.fields();
            case QUERY -> rejectDuplicate(scope.query().repeated());
        }
    }

    private static void rejectDuplicate(Optional<String> repeated) throws UnreadableException {
        if (repeated.isPresent()) {
            throw UnreadableException.refused("a form field appears more than once");
        }
    }

    private List<PaymentEvent> batch(Scope scope, Batch batch, boolean isBodySigned) throws UnreadableException {
        Optional<List<JsonValue>> items = batch.in(scope.json());
        if (items.isEmpty()) {
            throw UnreadableException.notThisForm("the body has no list of events");
        }
        List<PaymentEvent> events = new ArrayList<>();
        for (JsonValue item : items.get()) {
            scope.item(item);
            events.add(event(scope, JsonWriter.write(item).getBytes(StandardCharsets.UTF_8), isBodySigned));
        }
        scope.item(null);
        return events;
    }

    /**
     * Reads one event. The main fields come first and make up the digest, by which a redelivery is recognised. Then
     * come the overrides, the links to the payment, the effect (the money that is booked), and the announcement.
     */
    private PaymentEvent event(Scope scope, byte[] content, boolean isBodySigned) throws UnreadableException {
        EventRule.Fields fields = rule.fields();
        String type = readField(scope, "type", fields.type());
        String status = readField(scope, "status", fields.status());
        Choice.Match order = fields.order().match(scope).orElse(new Choice.Match("", PaymentFacts.FIRST_RANK));
        scope.event("order", order.text());
        String transaction = readField(scope, "transaction", fields.transaction());
        String id = readField(scope, "id", fields.id());

        if (id.isEmpty() && type.isEmpty() && !isBodySigned) {
            throw UnreadableException.refused(
                    "the event has neither id nor type, and the signature does not cover the whole body");
        }
        EventBuilder draft = new EventBuilder(id.isEmpty() ? idOf(scope, content) : id)
                .type(type)
                .status(status)
                .order(order.text(), order.position())
                .transaction(transaction);
        String bizType = fields.bizType().text(scope);
        draft.bizType(bizType.isEmpty() ? "payment" : bizType);
        Optional<Amounts> unit = amount(scope, draft);
        draft.occurredAt(time(scope, rule.times()));
        digest(scope, draft);
        override(scope, draft.freezeDigest());
        if (Condition.anyMatches(rule.links().provisionalOrder(), scope)) {
            draft.order(scope.event("order"), PaymentFacts.PROVISIONAL_RANK);
        }
        draft.payment(readField(scope, "payment", rule.links().payment()))
                .inheritsOrder(Condition.anyMatches(rule.links().inheritsOrder(), scope));
        rule.links().references().all(scope).forEach(draft::reference);
        draft.customer(fields.customer().all(scope).toArray(String[]::new));
        effect(scope, draft, unit);
        announce(scope, draft, unit);
        draft.restates(time(scope, rule.restates()));
        if (!rule.test().isEmpty()) {
            markLiveOrTest(scope, draft);
        }
        if (Condition.anyMatches(rule.ping(), scope)) {
            draft.hold(VerificationResult.Genuine.PROBE);
        }
        return draft.build(content);
    }

    private void override(Scope scope, EventBuilder draft) throws UnreadableException {
        EventRule.Overrides overrides = rule.overrides();
        overridden(scope, "status", overrides.status()).ifPresent(draft::status);
        overrideOrder(scope, draft);
        overridden(scope, "transaction", overrides.transaction()).ifPresent(draft::transaction);
        overridden(scope, "id", overrides.id()).ifPresent(draft::replaceId);
        for (EventRule.AmountChoice choice : overrides.amounts()) {
            if (choice.when().matches(scope)) {
                // Even if empty: a refund without an amount must not fall back to the amount of the whole payment.
                draft.amount(
                        readField(scope, "amount", choice.value()),
                        choice.rule(),
                        choice.currency().text(scope));
                subtract(scope, draft, choice);
                return;
            }
        }
    }

    /**
     * Applies {@code overrides.order}, whose position is the order's rank. A list that begins with {@code event:order}
     * extends the main {@code order:} list, so its further entries rank after all of those.
     */
    private void overrideOrder(Scope scope, EventBuilder draft) throws UnreadableException {
        Choice overrides = rule.overrides().order();
        Optional<Choice.Match> match =
                overrides.match(scope).filter(found -> !found.text().isEmpty());
        if (match.isEmpty()) {
            return;
        }
        boolean extendsOrder =
                overrides.alternatives().getFirst().value().written().equals("event:order");
        if (!extendsOrder || match.get().position() > 1) {
            int preceding = extendsOrder ? rule.fields().order().alternatives().size() : 0;
            draft.order(match.get().text(), preceding + match.get().position());
            scope.event("order", match.get().text());
        }
    }

    private static Optional<String> overridden(Scope scope, String name, Choice choice) throws UnreadableException {
        Optional<String> value = Optional.of(choice.text(scope)).filter(text -> !text.isEmpty());
        value.ifPresent(text -> scope.event(name, text));
        return value;
    }

    /** An event that lacks the provider's flag is neither live nor a test. */
    private void markLiveOrTest(Scope scope, EventBuilder draft) throws UnreadableException {
        for (Condition condition : rule.test()) {
            for (Condition.Test flag : condition.tests()) {
                if (!flag.value().text(scope).isEmpty()) {
                    draft.test(Condition.anyMatches(rule.test(), scope));
                    return;
                }
            }
        }
    }

    /** Reads a field and makes it available to later templates as {@code event:NAME}. */
    private static String readField(Scope scope, String name, Choice choice) throws UnreadableException {
        String text = choice.text(scope);
        scope.event(name, text);
        return text;
    }

    /** @return the unit that the amount was read in */
    private Optional<Amounts> amount(Scope scope, EventBuilder draft) throws UnreadableException {
        for (EventRule.AmountChoice choice : rule.amounts()) {
            if (choice.when().matches(scope)) {
                String text = readField(scope, "amount", choice.value());
                if (!text.isEmpty()) {
                    draft.amount(text, choice.rule(), choice.currency().text(scope));
                    subtract(scope, draft, choice);
                    return Optional.of(choice.rule());
                }
            }
        }
        return Optional.empty();
    }

    private static void subtract(Scope scope, EventBuilder draft, EventRule.AmountChoice choice)
            throws UnreadableException {
        String part = choice.less().text(scope);
        if (!part.isEmpty()) {
            draft.subtract(part, choice.rule());
        }
    }

    private static Optional<Instant> time(Scope scope, List<EventRule.TimeChoice> choices) throws UnreadableException {
        for (EventRule.TimeChoice choice : choices) {
            Optional<String> text = choice.value().renderIfComplete(scope);
            if (text.isPresent() && choice.when().matches(scope)) {
                return choice.unit().read(text.get());
            }
        }
        return Optional.empty();
    }

    private void digest(Scope scope, EventBuilder draft) throws UnreadableException {
        for (int i = 0; i < rule.digest().size(); i++) {
            Template part = rule.digest().get(i);
            String name = Integer.toString(i);
            Optional<Sources.Pointer> pointer = part.solePointer();
            Optional<JsonValue> tree = pointer.isPresent() ? pointer.get().value(scope) : Optional.empty();
            if (tree.isPresent()) {
                draft.digestField(name, tree.get());
            } else {
                draft.digestField(name, part.text(scope));
            }
        }
    }

    private void effect(Scope scope, EventBuilder draft, Optional<Amounts> unit) throws UnreadableException {
        for (EventRule.EffectChoice choice : rule.effects()) {
            if (choice.when().matches(scope)) {
                String reference = choice.reference().text(scope);
                if (reference.isEmpty()) {
                    // Money moved, but there is no id to book it under.
                    draft.mayMoveMoneyIf(!Condition.anyMatches(rule.noMovement(), scope));
                }
                draft.effect(choice.kind(), reference)
                        .basis(choice.basis())
                        .reverses(choice.reverses().text(scope))
                        .formerEffectKey(choice.formerKey().text(scope));
                String authorised = choice.authorised().text(scope);
                if (!authorised.isEmpty()) {
                    unit.ifPresent(amounts -> draft.authorised(authorised, amounts));
                }
                String uncaptured = choice.uncaptured().text(scope);
                if (!uncaptured.isEmpty()) {
                    unit.ifPresent(amounts -> draft.subtractUncaptured(uncaptured, amounts));
                }
                return;
            }
        }
    }

    /**
     * Sets the event's <em>announcement</em>: money that it mentions but does not book, and that the ledger reports
     * until an entry matches. A total in a field of its own, such as the sum refunded so far, comes first. Otherwise an
     * event with an ordinary effect announces nothing, and any other takes the first matching rule or the builder's
     * default.
     */
    private void announce(Scope scope, EventBuilder draft, Optional<Amounts> unit) throws UnreadableException {
        for (EventRule.AnnouncementChoice choice : rule.announces()) {
            String total = choice.total().text(scope);
            if (!total.isEmpty() && unit.isPresent() && choice.when().matches(scope)) {
                draft.announcesTotal(choice.direction(), total, unit.get());
                return;
            }
        }
        if (draft.isPlainEffect()) {
            return;
        }
        for (EventRule.AnnouncementChoice choice : rule.announces()) {
            if (choice.when().matches(scope)) {
                if (choice.isTotal()) {
                    draft.announcesTotal(choice.direction());
                } else if (choice.direction() == Announcement.Direction.NOTHING
                        && !choice.reference().text(scope).isEmpty()) {
                    draft.denies(choice.reference().text(scope));
                } else {
                    draft.announces(choice.direction(), choice.reference().text(scope));
                }
                return;
            }
        }
        draft.movesNoMoneyIf(Condition.anyMatches(rule.noMovement(), scope));
        if (rule.effects().isEmpty()) {
            draft.booksNoMoney();
        }
        if (rule.effects().stream().anyMatch(effect -> effect.kind().equals(EffectKind.CHARGEBACK_REVERSED.code()))) {
            draft.booksOutcomes();
        }
    }

    /** Derives an id from the content, ignoring member order. */
    private static String idOf(Scope scope, byte[] content) {
        try {
            byte[] digest = new BusinessDigest().add("", scope.item()).bytes();
            return "sha256:" + HexFormat.of().formatHex(digest);
        } catch (UnreadableException e) {
            byte[] query = scope.request().query().getBytes(StandardCharsets.UTF_8);
            return "sha256:" + HashAlgorithm.SHA256.hex(content, query);
        }
    }

    /** Signed but unparsable. It is held for an operator, since a retry would carry the same content. */
    private static PaymentEvent unreadable(byte[] content) {
        return new EventBuilder("sha256:" + HashAlgorithm.SHA256.hex(content))
                .bizType("notice")
                .booksNoMoney()
                .digestField("content", HashAlgorithm.SHA256.hex(content))
                .hold("unreadable")
                .build(content);
    }
}
