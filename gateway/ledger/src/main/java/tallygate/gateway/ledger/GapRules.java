package tallygate.gateway.ledger;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;

/**
 * Finds a payment's <em>gaps</em>: events that tell of money which its entries do not explain. A gap that lasts becomes
 * an {@code unbooked-event} discrepancy. Most come from an <em>announcement</em>, money that an event mentions without
 * booking it. Others are doubtful running totals, and refunds beyond what the payment collected.
 *
 * <p>Example: an event announces that 20.00 has been refunded so far, but no refund event has come. That is a gap until
 * refunds of 20.00 are booked. The rules are more lenient for an <em>older payment</em>, whose collection the ledger
 * has not booked, because some of its movements may be older than the gateway.
 */
public final class GapRules {

    private final List<Fact> all;
    private final List<Fact> admitted;
    private final Balance balance;

    private GapRules(List<Fact> all, Balance balance) {
        this.all = all;
        this.admitted =
                all.stream().filter(fact -> balance.admits(fact.eventId())).toList();
        this.balance = balance;
    }

    /** By event id. */
    public static Map<String, Gap> of(List<Fact> facts, Balance balance) {
        List<List<Fact>> periods = Subscriptions.periods(facts);
        if (periods.size() == 1) {
            return ofPeriod(facts, balance);
        }
        Map<String, Gap> gaps = new LinkedHashMap<>();
        periods.forEach(period -> gaps.putAll(ofPeriod(period, Balance.of(period))));
        return gaps;
    }

    private static Map<String, Gap> ofPeriod(List<Fact> facts, Balance balance) {
        if (balance.positions().size() < 2
                && facts.stream().noneMatch(fact -> fact.announcement().isOfMoney() || isOutgoingTotal(fact))) {
            return Map.of();
        }
        var rules = new GapRules(facts, balance);
        Map<String, Gap> gaps = new LinkedHashMap<>();
        for (Fact fact : rules.admitted) {
            rules.unmatched(fact).ifPresent(cause -> gaps.put(fact.eventId(), new Gap(fact, cause)));
        }
        rules.firstTotal().ifPresent(fact -> gaps.put(fact.eventId(), new Gap(fact, Gap.Cause.FIRST_TOTAL)));
        rules.excessRefund().ifPresent(fact -> gaps.put(fact.eventId(), new Gap(fact, Gap.Cause.EXCESS_REFUND)));
        return Collections.unmodifiableMap(gaps);
    }

    /** Why this event is a gap; empty if the ledger explains all the money that it tells of. */
    private Optional<Gap.Cause> unmatched(Fact fact) {
        if (fact.source().isHistory()) {
            return Optional.empty();
        }
        if (fact.isOpening()) {
            // With a total, the definition says that the shop may have waited for this event.
            boolean mayBeAwaited = fact.announcement().totalMinor() > 0
                    && fact.report()
                            .filter(report -> report.effect().sign() < 0)
                            .isPresent()
                    && balance.counted().stream().noneMatch(position -> fact.reports(position.effect()));
            return mayBeAwaited ? Optional.of(Gap.Cause.MONEY_OUT) : Optional.empty();
        }
        if (fact.report().filter(this::voidsBookedRefund).isPresent()) {
            return Optional.of(Gap.Cause.VOIDED_REFUND);
        }
        if (lowersTotal(fact)) {
            return Optional.of(Gap.Cause.LOWERED_TOTAL);
        }
        if (fact.report().filter(report -> report.reverses().isEmpty()).isPresent()
                && fact.announcement().totalMinor() > 0) {
            return isShortOfTotal(fact) ? Optional.of(Gap.Cause.SHORT_OF_TOTAL) : Optional.empty();
        }
        return switch (fact.announcement().direction()) {
            case NOTHING -> Optional.empty();
            case UNKNOWN -> Optional.of(Gap.Cause.UNKNOWN_TYPE);
            case THIN -> Optional.of(Gap.Cause.THIN_EVENT);
            case IN -> isMatched(fact, 1) ? Optional.empty() : Optional.of(Gap.Cause.MONEY_IN);
            case OUT -> isMatched(fact, -1) ? Optional.empty() : Optional.of(Gap.Cause.MONEY_OUT);
        };
    }

    /** A running total only adds, so the ledger keeps the higher amount until an operator enters the difference. */
    private boolean lowersTotal(Fact fact) {
        return isIncomingTotal(fact)
                && admitted.stream().noneMatch(Fact::isAdjustment)
                && admitted.stream()
                        .anyMatch(other -> isIncomingTotal(other)
                                && other.time().isBefore(fact.time())
                                && other.report().orElseThrow().minor()
                                        > fact.report().orElseThrow().minor());
    }

    private static boolean isIncomingTotal(Fact fact) {
        return fact.collects() && fact.report().orElseThrow().basis() == Report.Basis.RUNNING_TOTAL;
    }

    /** Some providers send the same event for a voided payment and a voided refund. Only the payment's is booked. */
    private boolean voidsBookedRefund(Report report) {
        if (!report.effect().is(EffectKind.PAYMENT_REVERSED)
                || report.reverses().isEmpty()) {
            return false;
        }
        List<EffectKey> sameId = balance.positions().stream()
                .filter(position -> position.amount().isPresent())
                .map(Position::effect)
                .filter(effect -> effect.reference().equals(report.effect().reference()))
                .toList();
        return sameId.size() == 1 && sameId.getFirst().is(EffectKind.REFUNDED);
    }

    /** An operator who voided a movement has dealt with its announcement too. */
    private List<Report> reports(int sign) {
        return all.stream()
                .filter(other ->
                        balance.admits(other.eventId()) || other.admission().coversMovement())
                .flatMap(other -> other.report().stream())
                .filter(report -> report.effect().sign() == sign)
                .toList();
    }

    /**
     * True if the event books one movement and states a total that all known movements do not reach. Never for an older
     * payment, whose total includes what the shop has booked itself.
     */
    private boolean isShortOfTotal(Fact fact) {
        Map<EffectKey, Long> amounts = new HashMap<>();
        reports(fact.report().orElseThrow().effect().sign())
                .forEach(report -> amounts.merge(report.effect(), report.minor(), Math::max));
        return isCollected()
                && amounts.values().stream().mapToLong(Long::longValue).sum()
                        < fact.announcement().totalMinor();
    }

    /**
     * A running total is counted from zero, which is known to be right only for a payment that was followed from its
     * start.
     */
    private Optional<Fact> firstTotal() {
        return balance.positions().stream()
                .map(Position::source)
                .filter(GapRules::isOutgoingTotal)
                .min(Comparator.comparingLong(
                        fact -> fact.report().orElseThrow().minor()))
                .filter(fact -> !fact.isOpening() && !fact.source().isHistory() && !isCollected());
    }

    private static boolean isOutgoingTotal(Fact fact) {
        return fact.report()
                .filter(report -> report.basis() == Report.Basis.RUNNING_TOTAL
                        && report.effect().sign() < 0
                        && report.minor() > 0)
                .isPresent();
    }

    private boolean isMatched(Fact fact, int sign) {
        if (fact.report().isPresent()) {
            return isExplained(fact);
        }
        Announcement announced = fact.announcement();
        List<Report> reports = reports(sign);
        if (!announced.reference().equals(Announcement.ANY)) {
            return reports.stream()
                    .map(report -> report.effect().reference())
                    .anyMatch(reference -> reference.equals(announced.reference())
                            || reference.startsWith(announced.reference() + ":"));
        }
        Map<EffectKey, Long> amounts = new HashMap<>();
        reports.stream()
                .filter(report -> report.effect().isOfDispute() == announced.isDispute())
                .forEach(report -> amounts.merge(report.effect(), report.minor(), Math::max));
        if (sign < 0 && !announced.isDispute() && hasPendingStep()) {
            return true;
        }
        // Some of an older payment's refunds may be older than the gateway too.
        return !amounts.isEmpty()
                && (!isCollected()
                        || amounts.values().stream().mapToLong(Long::longValue).sum() >= announced.totalMinor());
    }

    /**
     * An event with an effect announces money only if the movement that it depends on may be missing. Of a payment that
     * was followed from its start, nothing is missing: its refund failed before it succeeded, for example.
     */
    private boolean isExplained(Fact fact) {
        Report report = fact.report().orElseThrow();
        if (report.reverses().isEmpty()) {
            return admitted.stream().anyMatch(other -> other.collects() || other.source() == Fact.Source.OPERATOR);
        }
        return isCollected()
                || hasPendingStep()
                || balance.positions().stream()
                        .anyMatch(position -> position.effect().equals(report.effect())
                                && position.amount().isPresent());
    }

    private boolean isCollected() {
        return admitted.stream().anyMatch(fact -> fact.collects() && !fact.isOpening());
    }

    /** A refund or dispute is under way, so its own events do reach the gateway. */
    private boolean hasPendingStep() {
        return admitted.stream()
                .anyMatch(fact -> fact.report().isEmpty()
                        && !fact.announcement().isOfMoney()
                        && !fact.isAdjustment()
                        && !fact.eventId().startsWith(Fact.BY_HAND_PREFIX)
                        && fact.reference().tier() == OrderReference.Tier.MODIFICATION);
    }

    /**
     * The latest refund, if more was refunded in a currency than collected. A chargeback may come on top of a refund.
     * A provider may refund in a currency that the payment lacks, but an operator who does so has probably mistyped.
     */
    private Optional<Fact> excessRefund() {
        Map<String, Long> collected = new HashMap<>();
        Map<String, Long> refunded = new HashMap<>();
        for (Position position : balance.positions()) {
            if (position.amount().isEmpty()) {
                if (position.effect().collects()) {
                    return Optional.empty();
                }
            } else if (position.effect().collects()) {
                collected.merge(position.amount().get().currency(), position.minor(), Long::sum);
            } else if (position.effect().is(EffectKind.REFUNDED)
                    || position.effect().is(EffectKind.REFUND_REVERSED)) {
                refunded.merge(position.amount().get().currency(), -position.minor(), Long::sum);
            }
        }
        return balance.counted().reversed().stream()
                .filter(position -> position.effect().is(EffectKind.REFUNDED)
                        && position.amount()
                                .map(Money::currency)
                                .filter(currency -> collected.containsKey(currency)
                                        ? refunded.getOrDefault(currency, 0L) > collected.get(currency)
                                        : !collected.isEmpty()
                                                && position.source().isAdjustment()
                                                && refunded.getOrDefault(currency, 0L) > 0)
                                .isPresent())
                .map(Position::source)
                .findFirst();
    }
}
