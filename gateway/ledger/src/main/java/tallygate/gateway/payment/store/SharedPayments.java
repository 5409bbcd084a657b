package tallygate.gateway.payment.store;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentIds;
import tallygate.gateway.payment.PaymentTask;

/**
 * Makes one payment of the events that reach several accounts of a provider, so that its money is booked once. That
 * happens if one Stripe account has two endpoints, for example.
 *
 * <p>Booking finds a payment by its keys, which are normally {@code account:id}. If the provider has several accounts,
 * this class adds further keys for an event at account {@code us}:
 *
 * <ul>
 *   <li>{@code *stripe:pi_1}, which is the same at every account. It is stored, so if two accounts book the payment at
 *       once, one fails on the unique index and tries again.
 *   <li>{@code eu:pi_1}, for each other account. It finds a payment from before {@code us} was configured, which lacks
 *       the first key. Only an event that was recovered from a statement or the provider's API stores it, since that
 *       event's account is a guess.
 * </ul>
 */
final class SharedPayments {
    private static final String PROVIDER_KEY = "*";

    private final PaymentRows payments;
    private final BookingContext context;

    SharedPayments(PaymentRows payments, BookingContext context) {
        this.payments = payments;
        this.context = context;
    }

    /** The keys that the task's payment may have beyond its account; none if the provider has no other account. */
    List<String> candidates(PaymentTask task) {
        Fact fact = task.fact();
        // A recovered event may even belong to another merchant's account.
        boolean sameMerchantOnly = !isRecovered(fact);
        List<String> accounts = context.otherAccounts(task.event(), sameMerchantOnly);
        if (accounts.isEmpty() || fact.ids().isEmpty() || fact.isAdjustment()) {
            return List.of();
        }
        // No account's name starts with an asterisk.
        String provider =
                PROVIDER_KEY + PaymentIds.family(task.event().provider()) + (fact.mode() == Mode.TEST ? "-test" : "");
        Stream<String> ids = Stream.concat(
                Stream.of(fact.paymentKey()),
                fact.report().stream().map(report -> report.effect().lookupKey()));
        return Stream.concat(
                        ids.distinct().map(id -> PaymentRows.key(provider, id)),
                        accounts.stream().map(account -> PaymentRows.key(account, fact.paymentKey())))
                .toList();
    }

    /** True for an event that was made from a statement or a query, and not by an operator. */
    static boolean isRecovered(Fact fact) {
        return fact.source() == Fact.Source.RECOVERED && !fact.eventId().startsWith(Fact.BY_HAND_PREFIX);
    }

    /** The candidates that become keys of the task's payment. The caller has loaded their rows. */
    List<String> joinable(PaymentTask task, List<String> candidates) {
        return candidates.stream().filter(key -> isJoinable(task.fact(), key)).toList();
    }

    private boolean isJoinable(Fact fact, String key) {
        if (!payments.exists(key)) {
            return key.startsWith(PROVIDER_KEY) || isRecovered(fact);
        }
        // A test event never joins a live payment, nor the other way round.
        return payments.intact(key)
                .filter(other -> isTest(other) == (fact.mode() == Mode.TEST))
                .isPresent();
    }

    private static boolean isTest(Payment payment) {
        List<Mode> modes = payment.facts().stream().map(Fact::mode).toList();
        return modes.contains(Mode.TEST) && !modes.contains(Mode.LIVE);
    }

    /**
     * True if the task would merge two stored payments that each have an entry for the same movement, at different
     * accounts (see {@link DoubledEntries}). The caller keeps them apart, since their receivers have had both entries.
     *
     * @param joined the keys of the payments that the task has joined so far
     * @param next the keys of those that it would join now
     */
    boolean clash(PaymentTask task, Collection<String> joined, Collection<String> next) {
        for (String one : joined) {
            for (String other : next) {
                if (!one.equals(other) && payments.exists(one) && payments.exists(other) && clash(task, one, other)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean clash(PaymentTask task, String one, String other) {
        return entries(one).anyMatch(entry -> entries(other).anyMatch(same -> isDouble(task, entry, same)));
    }

    private Stream<Entry> entries(String key) {
        return payments.intact(key).stream().flatMap(payment -> payment.entries().stream());
    }

    /** The task's accounts are the present and the earlier names of one account, which do not count as two. */
    private static boolean isDouble(PaymentTask task, Entry one, Entry other) {
        return one.key().equals(other.key())
                && !one.account().equals(other.account())
                && !task.accounts().containsAll(List.of(one.account(), other.account()));
    }
}
