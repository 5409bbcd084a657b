package tallygate.callback.provider.read;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.callback.Announcement;
import tallygate.callback.Announcement.Direction;
import tallygate.callback.Customer;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;

/**
 * Builds a {@link PaymentEvent} from a provider's fields. Characters that a database text column would reject are
 * replaced.
 *
 * <p>An event's <em>effect</em> is the movement of money that it books, such as {@code paid:pi_123}. An event without
 * one may <em>announce</em> money, and the ledger reports it to an operator until an entry matches. Unless the reader
 * declares otherwise, such a refund or dispute announces outgoing money, and a payment an unknown movement.
 *
 * <p>The event's digest tells a redelivery from a different event under the same id. It covers the fields given to
 * {@link #digestField} and the standard fields as of {@link #freezeDigest}.
 */
@SuppressWarnings("InlineMeSuggester") // its annotation is not on the class path
public final class EventBuilder {
    private static final char REPLACEMENT = '\uFFFD';

    /** Events about these change no order's balance. */
    private static final Set<String> OTHER_BUSINESS =
            Set.of("payout", "transfer", "customer", "mandate", "report", "risk", "logistics");

    private String eventId;
    private final BusinessDigest digest = new BusinessDigest();
    private String type = "";
    private String bizType = "payment";
    private String order = "";
    private int orderRank = PaymentFacts.FIRST_RANK;
    private String transaction = "";
    private String amount = "";
    private OptionalLong amountMinor = OptionalLong.empty();
    private String currency = "";
    private String status = "";
    private String hold = "";
    private Optional<Instant> occurredAt = Optional.empty();
    private Optional<PaymentEvent.Effect> effect = Optional.empty();
    private boolean isDigestFrozen;
    private String payment = "";
    private final List<String> references = new ArrayList<>();
    private boolean inheritsOrder;
    private PaymentFacts.Basis basis = PaymentFacts.Basis.INCREMENT;
    private String reverses = "";
    private long uncapturedMinor;
    private PaymentFacts.Mode mode = PaymentFacts.Mode.UNKNOWN;
    private String formerEventId = "";
    private String formerEffectKey = "";
    private boolean movesNoMoney;
    private boolean booksMoney = true;
    private boolean booksOutcomes;
    private Optional<Direction> announced = Optional.empty();
    private String denied = "";
    private String announcedReference = "";
    private boolean announcesTotal;
    private OptionalLong totalMinor = OptionalLong.empty();
    private Customer customer = Customer.NONE;
    private Optional<Instant> restatedAt = Optional.empty();

    /** @param eventId the provider's event id, or one derived from other fields */
    public EventBuilder(String eventId) {
        this.eventId = clean(eventId);
    }

    /** The provider's event type. */
    public EventBuilder type(String provided) {
        type = clean(provided);
        return this;
    }

    /** The event's category, such as {@code refund}; {@code payment} by default. */
    public EventBuilder bizType(String word) {
        bizType = word;
        return this;
    }

    /** The merchant's order id. */
    public EventBuilder order(String id) {
        return order(id, PaymentFacts.FIRST_RANK);
    }

    /** @param rank the field's position, from 1, among the provider's order references */
    public EventBuilder order(String id, int rank) {
        order = clean(id);
        orderRank = rank;
        return this;
    }

    /** Takes the first of the provider's order references that is not empty, and ranks it by its position. */
    public EventBuilder firstOrder(String... references) {
        for (int i = 0; i < references.length; i++) {
            if (!references[i].isEmpty()) {
                return order(references[i], PaymentFacts.FIRST_RANK + i);
            }
        }
        return order("");
    }

    /** If the event has no order, takes the provider's own id until a related event names the shop's. */
    public EventBuilder orProvisionalOrder(String id) {
        return order.isEmpty() ? order(id, PaymentFacts.PROVISIONAL_RANK) : this;
    }

    /** The provider's id of the payment, refund or dispute. */
    public EventBuilder transaction(String id) {
        transaction = clean(id);
        return this;
    }

    /**
     * @param text as on the wire
     * @param code the currency as on the wire
     */
    public EventBuilder amount(String text, Amounts rule, String code) {
        amount = clean(text);
        currency = Amounts.currency(code);
        amountMinor = rule.minor(text, currency);
        return this;
    }

    public EventBuilder status(String provided) {
        status = clean(provided);
        return this;
    }

    public EventBuilder occurredAt(Optional<Instant> instant) {
        occurredAt = instant;
        return this;
    }

    /** The event only repeats a movement that was made at this time. See {@link PaymentFacts#restatedAt}. */
    public EventBuilder restates(Optional<Instant> madeAt) {
        restatedAt = madeAt;
        return this;
    }

    /** Declares the money effect; an empty reference declares none. */
    public EventBuilder effect(String kind, String reference) {
        effect = reference.isEmpty() ? Optional.empty() : Optional.of(new PaymentEvent.Effect(kind, clean(reference)));
        return this;
    }

    public EventBuilder effect(EffectKind kind, String reference) {
        return effect(kind.code(), reference);
    }

    /** Declares the money effect if the condition holds. */
    public EventBuilder effectIf(boolean condition, EffectKind kind, String reference) {
        return condition ? effect(kind, reference) : this;
    }

    /**
     * Declares an effect that undoes the effect of kind {@code undone} with the same reference, if that one is
     * reported.
     */
    public EventBuilder reversal(EffectKind kind, EffectKind undone, String reference) {
        return effect(kind, reference).reverses(undone, reference);
    }

    /** Declares that the event announces nothing if it has no effect: it is pending, has failed or only informs. */
    public EventBuilder movesNoMoneyIf(boolean condition) {
        movesNoMoney |= condition;
        return this;
    }

    /** Declares that the event is reported if it has no effect, whatever else its payment has. */
    public EventBuilder mayMoveMoneyIf(boolean condition) {
        return condition && effect.isEmpty() ? announces(Direction.UNKNOWN, Announcement.ANY) : this;
    }

    /**
     * Declares money that the event does not book itself. This takes precedence over {@link #movesNoMoneyIf}.
     *
     * @param reference that of the effect which would book it, or {@link Announcement#ANY}; empty for the event's
     *     transaction
     */
    public EventBuilder announces(Direction direction, String reference) {
        announced = Optional.of(direction);
        announcedReference = clean(reference);
        return this;
    }

    /** Declares that the payment's movements in this direction add up to at least the event's amount. */
    public EventBuilder announcesTotal(Direction direction) {
        announcesTotal = true;
        return announces(direction, Announcement.ANY);
    }

    /** Declares that the movements in this direction add up to at least this total. Call it after {@link #amount}. */
    public EventBuilder announcesTotal(Direction direction, String total, Amounts rule) {
        totalMinor = rule.minor(total, currency);
        return announcesTotal(direction);
    }

    /** Whether the event has an effect that counts on its own, so that it has nothing more to announce. */
    public boolean isPlainEffect() {
        return effect.isPresent() && reverses.isEmpty() && amountMinor.orElse(0) >= 0;
    }

    /** For a provider whose won disputes are booked. An undeclared event of a dispute may then be one that returns money. */
    public EventBuilder booksOutcomes() {
        booksOutcomes = true;
        return this;
    }

    /** For a provider whose payments are never booked: only its refunds and disputes announce money. */
    public EventBuilder booksNoMoney() {
        booksMoney = false;
        return this;
    }

    /** Makes the effect count only if the effect with this key is reported too. */
    public EventBuilder reverses(String effectKey) {
        reverses = clean(effectKey);
        return this;
    }

    public EventBuilder reverses(EffectKind kind, String reference) {
        return reverses(kind.code() + ":" + reference);
    }

    public EventBuilder basis(PaymentFacts.Basis counted) {
        basis = counted;
        return this;
    }

    /** Names the payment. Without it, an event that collects money belongs to the payment in its effect's reference. */
    public EventBuilder payment(String id) {
        payment = clean(id);
        return this;
    }

    /** Adds another id of the same payment, unless it is empty. */
    public EventBuilder reference(String id) {
        if (!id.isEmpty()) {
            references.add(clean(id));
        }
        return this;
    }

    /**
     * Adds the provider's customer ids and the customer's e-mail addresses, by which the payment can be found. Empty
     * ones are left out.
     */
    public EventBuilder customer(String... terms) {
        customer = customer.plus(List.of(terms));
        return this;
    }

    /** If true, the event's own order field is not the shop's order, and the order is taken from its payment. */
    public EventBuilder inheritsOrder(boolean inherits) {
        inheritsOrder = inherits;
        return this;
    }

    /** Records how much of the authorised amount was not captured. Call it after {@link #amount}. */
    public EventBuilder authorised(String text, Amounts rule) {
        uncapturedMinor = amountMinor.isEmpty()
                ? 0
                : Math.max(0, rule.minor(text, currency).orElse(0) - amountMinor.getAsLong());
        return this;
    }

    /** Reduces an authorised amount to what was captured. The amount becomes unknown if the rest is invalid. */
    public EventBuilder subtractUncaptured(String text, Amounts rule) {
        subtract(text, rule);
        uncapturedMinor = amountMinor.isEmpty() ? 0 : rule.minor(text, currency).orElse(0);
        return this;
    }

    /** Reduces the amount, by a discount for example. It becomes unknown if the part is invalid. */
    public EventBuilder subtract(String text, Amounts rule) {
        long rest = rule.minor(text, currency).orElse(-1);
        if (rest < 0 || rest > amountMinor.orElse(-1)) {
            amountMinor = OptionalLong.empty();
            return this;
        }

        return amount(rule.text(amountMinor.getAsLong() - rest, currency), rule, currency);
    }

    public EventBuilder test(boolean isTest) {
        mode = isTest ? PaymentFacts.Mode.TEST : PaymentFacts.Mode.LIVE;
        return this;
    }

    /** Replaces an ambiguous event id. The former one still identifies events that are already stored. */
    public EventBuilder replaceId(String id) {
        if (!id.equals(eventId)) {
            formerEventId = eventId;
            eventId = clean(id);
        }
        return this;
    }

    /** The key under which earlier versions stored this effect, so that it is not booked again. */
    public EventBuilder formerEffectKey(String key) {
        formerEffectKey = clean(key);
        return this;
    }

    /**
     * Adds type, order, transaction, amount and status to the digest as they are now. Stored digests decide whether a
     * redelivery is a duplicate or a conflict, so a reader must never change what it sets before this call. It may
     * override any field afterwards.
     */
    public EventBuilder freezeDigest() {
        if (!isDigestFrozen) {
            isDigestFrozen = true;
            digest.add("type", type)
                    .add("order", order)
                    .add("transaction", transaction)
                    .add("amount", amount)
                    .add("currency", currency)
                    .add("status", status);
        }
        return this;
    }

    /** Stores the event without delivering it. */
    public EventBuilder hold(String why) {
        hold = why;
        return this;
    }

    /** Adds a field to the digest. */
    public EventBuilder digestField(String name, String value) {
        digest.add(name, value);
        return this;
    }

    /** Adds a JSON value to the digest. */
    public EventBuilder digestField(String name, JsonValue value) {
        digest.add(name, value);
        return this;
    }

    /** @param content the readable content as UTF-8 */
    public PaymentEvent build(byte[] content) {
        freezeDigest();
        Optional<EffectKind> kind = effect.flatMap(declared -> EffectKind.of(declared.kind()));
        boolean isOutgoing = kind.filter(known -> known.sign() < 0).isPresent();
        // Some providers write outgoing money as negative. A negative payment is not a payment.
        boolean isNegative = amountMinor.orElse(0) < 0;
        Optional<PaymentEvent.Effect> booked = isNegative && !isOutgoing ? Optional.empty() : effect;
        Announcement announcement =
                announcement(booked.isPresent() ? bookedDirection(kind) : unbookedDirection(isNegative));
        return new PaymentEvent(
                eventId,
                type,
                bizType,
                order,
                transaction,
                amount,
                isNegative && isOutgoing ? OptionalLong.of(-amountMinor.getAsLong()) : amountMinor,
                currency,
                status,
                occurredAt,
                booked,
                digest.bytes(),
                content,
                hold,
                facts(kind, announcement));
    }

    /**
     * Money that comes back has moved even if the gateway never saw it leave. A cancelled payment may never have been
     * paid.
     */
    private Direction bookedDirection(Optional<EffectKind> kind) {
        boolean comesBack = !reverses.isEmpty()
                && kind.filter(known -> known.isReversal() && known.sign() > 0).isPresent();
        return announced
                .filter(direction -> direction != Direction.UNKNOWN && direction != Direction.THIN)
                .orElse(comesBack ? Direction.IN : Direction.NOTHING);
    }

    /**
     * The event says that the effect with this reference has failed. The ledger reports it if another event has booked
     * that.
     */
    public EventBuilder denies(String reference) {
        denied = reference;
        return announces(Direction.NOTHING, reference);
    }

    private Direction unbookedDirection(boolean isNegative) {
        if (announced.isPresent()) {
            return announced.get();
        }
        if (movesNoMoney || OTHER_BUSINESS.contains(bizType)) {
            return Direction.NOTHING;
        }
        if (booksOutcomes && bizType.equals("dispute")) {
            return Direction.UNKNOWN;
        }
        if (bizType.equals("refund") || bizType.equals("dispute") || isNegative) {
            return Direction.OUT;
        }
        return booksMoney ? Direction.UNKNOWN : Direction.NOTHING;
    }

    private Announcement announcement(Direction direction) {
        String reference = announcedReference.isEmpty() ? transaction : announcedReference;
        return switch (direction) {
            case NOTHING -> denied.isEmpty() ? Announcement.NOTHING : new Announcement(direction, denied, false, 0);
            case UNKNOWN, THIN -> new Announcement(direction, Announcement.ANY, false, 0);
            case IN, OUT ->
                new Announcement(
                        direction,
                        reference.isEmpty() ? Announcement.ANY : reference,
                        bizType.equals("dispute"),
                        announcesTotal ? Math.abs(totalMinor.orElse(amountMinor.orElse(0))) : 0);
        };
    }

    private PaymentFacts facts(Optional<EffectKind> kind, Announcement announcement) {
        boolean collects =
                kind.filter(known -> known.sign() >= 0 && !known.isReversal()).isPresent();
        String paymentId = payment.isEmpty() && collects ? effect.orElseThrow().reference() : payment;
        return new PaymentFacts(
                paymentId,
                references.stream()
                        .filter(id -> !id.equals(paymentId))
                        .distinct()
                        .toList(),
                inheritsOrder,
                basis,
                reverses,
                uncapturedMinor,
                mode,
                formerEventId,
                formerEffectKey,
                orderRank,
                announcement,
                customer,
                restatedAt);
    }

    /** Replaces NUL and lone surrogates. The database rejects them, so a valid event would fail on every retry. */
    public static String clean(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == 0 || Character.isSurrogate(c)) {
                return replaced(text);
            }
        }
        return text;
    }

    private static String replaced(String text) {
        StringBuilder out = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            boolean isLone = c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE;
            out.appendCodePoint(c == 0 || isLone ? REPLACEMENT : c);
        });
        return out.toString();
    }
}
