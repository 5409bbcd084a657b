package tallygate.gateway.payment.hand;

import java.util.List;
import java.util.OptionalLong;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.HandQuestion.Outcome;
import tallygate.gateway.payment.HandQuestion.Side;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.text.SentenceJson;

/**
 * Words the discrepancies about operators' hand bookings. There are two: {@code booked-by-hand} asks whether a
 * provider's movement is the same money as a hand booking, and says what each answer would do.
 * {@code correction-undelivered} asks a person to check the receivers, because the ledger no longer agrees with what
 * was booked there by hand.
 */
public final class HandFindings {
    private HandFindings() {}

    static DiscrepancyFinding of(HandQuestion question) {
        Side booked = question.booking();
        Sentence asked = Sentence.of(
                question.isUndoing()
                        ? "by-hand.question-undoes"
                        : question.isPart() ? "by-hand.question-includes" : "by-hand.question",
                describe(question.account(), question.movement()),
                amount(booked),
                order(booked),
                Sentence.of(question.isOfAdjustment() ? "by-hand.adjusted" : "by-hand.accepted", question.bookingId()));
        Sentence advice = question.outcome() == Outcome.NOTHING
                ? ifSame(question)
                : Sentence.of("by-hand.answers", ifSame(question), Long.toString(question.task()), ifAnother(question));
        Money ours = booked.amount().orElseThrow();
        OptionalLong theirs = question.movement().amount().stream()
                .filter(amount -> amount.currency().equals(ours.currency()))
                .mapToLong(amount -> amount.absolute().minor())
                .findFirst();
        return finding(
                LedgerFindings.BOOKED_BY_HAND,
                question.account(),
                question.reference(),
                question.task(),
                booked,
                theirs,
                asked.then(advice));
    }

    /** What the answer "same money" delivers. */
    public static Sentence ifSame(HandQuestion question) {
        Side movement = question.movement();
        Side booked = question.booking();
        String reversal = booked.amount().orElseThrow().negated().text();
        Sentence order = order(movement.order().isEmpty() ? booked : movement);
        Sentence result = switch (question.outcome()) {
            case REPLACE -> Sentence.of("by-hand.same-replaces", amount(movement), order);
            case REPLACE_AND_CHECK ->
                !question.isUndoing()
                        ? Sentence.of("by-hand.same-differs", amount(movement), order)
                        : Sentence.of("by-hand.same-undoes");
            case CORRECT -> Sentence.of("by-hand.same-corrects", reversal, order(booked), amount(movement), order);
            case TAKE_BACK -> Sentence.of("by-hand.same-takes-back", reversal, order(booked));
            case DROP_EVENT -> Sentence.of("by-hand.same-drops-event");
            case DROP_ADJUSTMENT -> Sentence.of("by-hand.same-drops-adjustment");
            case NOTHING -> Sentence.of("by-hand.too-late");
        };
        boolean mayAskAgain = question.isPart()
                && List.of(Outcome.CORRECT, Outcome.REPLACE_AND_CHECK).contains(question.outcome());
        return mayAskAgain ? result.then(Sentence.of("by-hand.same-asks-on")) : result;
    }

    /** What the answer "another movement" delivers. */
    public static Sentence ifAnother(HandQuestion question) {
        Side movement = question.movement();
        Side booked = question.booking();
        if (question.outcome() == Outcome.DROP_ADJUSTMENT) {
            return Sentence.of("by-hand.another-adjustment", amount(booked), order(booked));
        }
        if (question.isUndoing()) {
            return Sentence.of("by-hand.another-reversal");
        }
        Sentence delivered = Sentence.of("by-hand.another-event", amount(movement), order(movement));
        return movement.effect().collects() ? delivered.then(Sentence.of("by-hand.unless-refunded")) : delivered;
    }

    static DiscrepancyFinding check(HandPair pair, long task) {
        return check(
                pair.booking(),
                task,
                Sentence.of("by-hand.reported", describe(pair.booking().account(), Side.of(pair.movement()))));
    }

    static DiscrepancyFinding overwritten(HandPair pair, long task) {
        return check(
                pair.booking(),
                task,
                Sentence.of("by-hand.overwritten", describe(pair.booking().account(), Side.of(pair.movement()))));
    }

    /** Asks a person to check the receivers, because the ledger no longer has what was booked there by hand. */
    static DiscrepancyFinding check(HandBooking booking, long task, Sentence cause) {
        Side booked = Side.of(booking);
        Sentence detail = Sentence.of("by-hand.check", describe(booking.account(), booked), cause);
        return finding(
                LedgerFindings.UNDELIVERED,
                booking.account(),
                booking.effect()
                        + HandQuestion.suffix(
                                booking.id(), SentenceJson.write(detail).toString()),
                task,
                booked,
                OptionalLong.empty(),
                detail);
    }

    private static Sentence describe(String account, Side side) {
        return Sentence.of("ledger.entry", amount(side), order(side), account + ":" + side.effect());
    }

    private static String amount(Side side) {
        return side.amount().map(Money::text).orElse("?");
    }

    private static Sentence order(Side side) {
        return side.order().isEmpty() ? Sentence.of("by-hand.no-order") : Sentence.verbatim(side.order());
    }

    private static DiscrepancyFinding finding(
            String kind,
            String account,
            String reference,
            long task,
            Side booked,
            OptionalLong theirs,
            Sentence detail) {
        Money amount = booked.amount().orElseThrow().absolute();
        return DiscrepancyFinding.of(kind, account, reference, LedgerFindings.FOUND_BY, detail)
                .about(task == 0 ? OptionalLong.empty() : OptionalLong.of(task), booked.order())
                .withAmounts(OptionalLong.of(amount.minor()), theirs, amount.currency());
    }
}
