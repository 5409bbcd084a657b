package tallygate.gateway.ledger;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;

/**
 * Decides which order number each billing <em>period</em> of a subscription gets. All periods are stored in one payment
 * record, so that a renewal can inherit the order that the subscription began with. In every other respect, each period
 * is a payment of its own. Example: January's checkout names order A, and February's renewal names none, so it is
 * booked on A. An <em>assignment</em> is an operator's choice of an order.
 */
public final class Subscriptions {
    /** The rank of a subscription's order in one of its periods. */
    public static final int INHERITED_RANK = PaymentFacts.PROVISIONAL_RANK - 1;

    private static final Comparator<Fact> BY_TIME =
            Comparator.comparing(Fact::time).thenComparing(Fact::eventId);

    private Subscriptions() {}

    /** Those of a payment's ids that name its subscription. */
    public static List<String> idsAmong(List<String> ids) {
        return ids.stream()
                .filter(id -> id.startsWith(PaymentFacts.SUBSCRIPTION))
                .toList();
    }

    /** Whether these ids are those of a subscription's payment. At Stripe, each has an invoice. */
    public static boolean isRecurring(List<String> ids) {
        return ids.stream().anyMatch(id -> id.startsWith(PaymentFacts.SUBSCRIPTION) || id.startsWith("in_"));
    }

    /** Whether such an event may be about a subscription. PayPal calls a subscription's payments sales. */
    public static boolean mayRecur(String bizType, String eventType) {
        return bizType.matches("subscription|invoice")
                || eventType.matches("(?i).*(subscri|recurring|renew).*|PAYMENT\\.SALE\\..*");
    }

    /** Whether the facts name a subscription whose start no webhook has reported, so that it may have earlier periods. */
    public static boolean beganEarlier(List<Fact> facts) {
        return anyNames(facts) && starts(facts).stream().allMatch(start -> start.isOpening() || isLookedUp(start));
    }

    /**
     * Splits the facts into periods: groups that share an id other than the subscription's. There is one group if they
     * name no subscription.
     */
    public static List<List<Fact>> periods(List<Fact> facts) {
        if (!anyNames(facts)) {
            return List.of(facts);
        }
        Map<String, String> parents = new HashMap<>();
        for (Fact fact : facts) {
            String root = root(parents, fact.paymentKey());
            fact.keys().stream()
                    .filter(key -> !key.startsWith(PaymentFacts.SUBSCRIPTION))
                    .forEach(key -> parents.put(root(parents, key), root));
        }
        return List.copyOf(facts.stream()
                .collect(Collectors.groupingBy(
                        fact -> root(parents, fact.paymentKey()), LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private static boolean anyNames(List<Fact> facts) {
        for (Fact fact : facts) {
            for (String id : fact.ids()) {
                if (id.startsWith(PaymentFacts.SUBSCRIPTION)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String root(Map<String, String> parents, String key) {
        String parent = parents.getOrDefault(key, key);
        return parent.equals(key) ? key : root(parents, parent);
    }

    /**
     * The operator's assignments that later periods take over, by the id of the event that collects such a period's
     * money. Example: in May, the payment of March is assigned to order B. June then gets B unless it names an order.
     * April gets B only if its entry has no order yet.
     */
    public static Map<String, Fact> carriedAssignments(List<Fact> facts, List<Entry> entries) {
        if (!anyNames(facts) || facts.stream().noneMatch(Subscriptions::isAssignment)) {
            return Map.of();
        }
        Set<EffectKey> settled = entries.stream()
                .filter(entry -> !entry.order().isEmpty())
                .map(Entry::effect)
                .collect(Collectors.toSet());
        List<List<Fact>> periods = periods(facts);
        Map<String, Fact> carried = new HashMap<>();
        for (List<Fact> period : periods) {
            if (!namesOrder(period)
                    && period.stream()
                            .flatMap(fact -> fact.report().stream())
                            .noneMatch(report -> settled.contains(report.effect()))) {
                assignmentBefore(period, periods)
                        .ifPresent(assignment -> period.stream()
                                .filter(fact ->
                                        fact.collects() && fact.admission().state() == Fact.Admission.State.ADMITTED)
                                .forEach(fact -> carried.put(fact.eventId(), assignment)));
            }
        }
        return Map.copyOf(carried);
    }

    /**
     * The conflict of a period that took over an assignment, and whose own event then named another order. Its entry
     * may have been delivered, so it stays until an operator assigns this period.
     */
    static Optional<Conflict> carriedConflict(List<Fact> period, List<List<Fact>> periods) {
        return period.stream()
                .filter(Subscriptions::isAssignment)
                .max(BY_TIME)
                .flatMap(assignment -> ownClaim(period)
                        .filter(own -> !own.reference()
                                        .order()
                                        .equals(assignment.reference().order())
                                && isCarried(assignment, period, periods))
                        .map(own -> new Conflict(Conflict.Subject.ORDER, assignment, own)));
    }

    private static Optional<Fact> ownClaim(List<Fact> period) {
        return period.stream()
                .filter(fact -> !fact.reference().order().isEmpty()
                        && fact.reference().tier() == OrderReference.Tier.PAYMENT
                        && fact.reference().rank() < INHERITED_RANK)
                .min(Comparator.comparingInt((Fact fact) -> fact.reference().rank())
                        .thenComparing(BY_TIME));
    }

    /**
     * True if the period took the assignment over from an earlier period. Such an assignment keeps its original time,
     * so it is older than its period, or an earlier period has it too.
     */
    private static boolean isCarried(Fact assignment, List<Fact> period, List<List<Fact>> periods) {
        Instant start = start(period);
        return periods.stream()
                .filter(other -> start(other).isBefore(start))
                .flatMap(List::stream)
                .filter(Subscriptions::isAssignment)
                .anyMatch(earlier -> assignment.time().isBefore(start)
                        || (earlier.time().equals(assignment.time())
                                && earlier.reference().equals(assignment.reference())));
    }

    private static Optional<Fact> assignmentBefore(List<Fact> period, List<List<Fact>> periods) {
        Instant start = start(period);
        return periods.stream()
                .filter(other -> !start(other).isAfter(start))
                .flatMap(List::stream)
                .filter(Subscriptions::isAssignment)
                .max(BY_TIME);
    }

    private static Instant start(List<Fact> period) {
        return period.stream()
                .filter(fact -> !isAssignment(fact))
                .map(Fact::time)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    private static boolean isAssignment(Fact fact) {
        return fact.reference().tier() == OrderReference.Tier.OPERATOR;
    }

    private static boolean namesOrder(List<Fact> period) {
        return period.stream().anyMatch(fact -> !fact.reference().order().isEmpty() && !isLookedUp(fact));
    }

    /** Whether the provider's API has supplied the event with the order that its subscription began with. */
    private static boolean isLookedUp(Fact fact) {
        return fact.report().isPresent() && fact.reference().rank() >= INHERITED_RANK && isStart(fact);
    }

    /**
     * The claims that one period inherits. An order that was looked up comes late, so it must not move a period that
     * has any order, even a refund's. A period without money, such as a failed renewal, follows an assignment at once.
     *
     * @param starts see {@link #starts}
     */
    static List<Fact> claimsFor(List<Fact> period, List<List<Fact>> periods, List<Fact> starts) {
        if (namesOrder(period)) {
            return inheritedClaims(
                    starts.stream().filter(fact -> !isLookedUp(fact)).toList());
        }
        Optional<Fact> assignment =
                period.stream().allMatch(fact -> fact.report().isEmpty())
                        ? assignmentBefore(period, periods)
                        : Optional.empty();
        return assignment.map(List::of).orElseGet(() -> inheritedClaims(starts));
    }

    /** The facts that name the start of a subscription, sorted by time. */
    static List<Fact> starts(List<Fact> facts) {
        return facts.stream().filter(Subscriptions::isStart).sorted(BY_TIME).toList();
    }

    private static boolean isStart(Fact fact) {
        return fact.ids().stream().anyMatch(id -> id.startsWith(PaymentFacts.SUBSCRIPTION_START));
    }

    /** The claims of the events that began the subscription, ranked after every reference of a period's own payment. */
    static List<Fact> inheritedClaims(List<Fact> facts) {
        return facts.stream()
                .flatMap(fact -> fact.ids().stream()
                        .filter(id -> id.startsWith(PaymentFacts.SUBSCRIPTION_START))
                        .map(id -> new Fact(
                                fact.eventId(),
                                fact.account(),
                                List.of(id),
                                Optional.empty(),
                                new OrderReference(
                                        fact.reference().order(), OrderReference.Tier.PAYMENT, INHERITED_RANK),
                                fact.time(),
                                fact.mode(),
                                fact.source(),
                                fact.admission(),
                                Announcement.NOTHING)))
                .toList();
    }
}
