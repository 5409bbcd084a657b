package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentIds;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;

/**
 * Makes one payment of the events that reach several accounts of a provider, so that its money is booked once.
 * Examples: one Stripe account has two endpoints; or a WeChat Pay v2 order is found by a query at the merchant's v3
 * account, and its webhook reaches the v2 account later. The class also chooses such a payment's main route
 * ({@link #withScopes}), and finds money that was booked twice for the ledger's check ({@code doubled}).
 *
 * <p>A payment's key is normally {@code account:id}. Each event also stores {@code *provider:id}, so that a race
 * between accounts fails on the unique index. A payment from before the second account was configured lacks that key.
 * An event therefore also reads the keys of its merchant's other accounts, in the SQL query that reads its own. A
 * <em>copy</em>, an event recovered from a provider's statement file or API, stores those too, since its account is a
 * guess. Example: a webhook at account {@code eu} stores {@code eu:pi_1} and {@code *stripe:pi_1}. One at {@code us}
 * reads {@code us:pi_1} and those two keys, and so joins the same payment.
 */
final class SharedPayments {
    private static final String PROVIDER_KEY = "*";

    private static final String SET_FLAGS =
            "UPDATE async_task SET payment_flags = ? WHERE id = ? AND payment_flags = ?";

    private static final String DOUBLED = """
        SELECT account, provider FROM ledger_entry FORCE INDEX (k_order)
         WHERE order_id = ? AND SUBSTRING(COALESCE(corrects, effect_key), LENGTH(account) + 2) = ?
         GROUP BY account, provider
        HAVING SUM(delta_minor) <> 0
        """;

    /** A route that has a task of the payment. */
    private record Use(String account, String route, boolean isMain) {}

    private final PaymentRows payments;
    private final BookingContext context;

    /** The tasks whose scope has changed, as they were read. */
    private final Map<TaskId, PaymentTask> rescoped = new HashMap<>();

    SharedPayments(PaymentRows payments, BookingContext context) {
        this.payments = payments;
        this.context = context;
    }

    /** The keys that the task's payment may have beyond its account; none if the provider has no other account. */
    List<String> candidates(PaymentTask task) {
        Fact fact = task.fact();
        // True leaves out the accounts of other merchants. A copy passes false, and so looks at those too.
        List<String> accounts = context.otherAccounts(task.event(), !isCopy(fact));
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

    private static boolean isCopy(Fact fact) {
        return fact.source() == Fact.Source.RECOVERED && !fact.eventId().startsWith(Fact.BY_HAND_PREFIX);
    }

    /** Those of the loaded candidates that the task joins or stores. Test never joins live. */
    List<String> joinable(PaymentTask task, List<String> candidates) {
        return candidates.stream()
                .filter(key -> payments.exists(key)
                        ? payments.intact(key)
                                .filter(other -> isTest(other) == (task.fact().mode() == Mode.TEST))
                                .isPresent()
                        : key.startsWith(PROVIDER_KEY) || isCopy(task.fact()))
                .toList();
    }

    private static boolean isTest(Payment payment) {
        List<Mode> modes = payment.facts().stream().map(Fact::mode).toList();
        return modes.contains(Mode.TEST) && !modes.contains(Mode.LIVE);
    }

    /**
     * Whether two accounts have entered the same movement in two stored payments, as earlier versions did. The caller
     * then keeps those payments apart, since their receivers have had both entries. A <em>root</em> is the key of the
     * row that holds a payment: {@code roots} are those that the task has joined so far, and {@code others} those that
     * it would join next.
     */
    boolean clash(PaymentTask task, Collection<String> roots, Collection<String> others) {
        return roots.stream()
                .filter(payments::exists)
                .anyMatch(root -> others.stream()
                        .filter(other -> payments.exists(other) && !other.equals(root))
                        .anyMatch(other -> entries(root)
                                .anyMatch(entry -> entries(other).anyMatch(same -> isDouble(task, entry, same)))));
    }

    private Stream<Entry> entries(String root) {
        return payments.intact(root).stream().flatMap(payment -> payment.entries().stream());
    }

    private static boolean isDouble(PaymentTask task, Entry one, Entry other) {
        return one.key().equals(other.key())
                && !one.account().equals(other.account())
                && !task.accounts().containsAll(List.of(one.account(), other.account()));
    }

    /**
     * Decides for each new task whether its route is the payment's main route or an additional one, which is its
     * <em>scope</em>. A payment has one main route, and each of its accounts may name another. A new task therefore
     * takes the scope that its receiver has in the payment, and counts as additional if the receiver is new to it. An
     * entry has one carrier per scope, so two main tasks deliver it once, and a main and an additional task deliver it
     * to both routes.
     */
    List<PaymentTask> withScopes(Payment before, List<PaymentTask> tasks) {
        List<String> own = tasks.getFirst().accounts();
        // If all events belong to one account, under its present or an earlier name, no scope needs to change.
        if (Stream.concat(before.facts().stream(), tasks.stream().map(PaymentTask::fact))
                        .allMatch(fact -> own.contains(fact.account()))
                && before.members().stream().allMatch(member -> member.account().isEmpty())) {
            return tasks;
        }
        List<Use> uses = new ArrayList<>();
        for (Payment.Member member : before.members()) {
            before.accountOf(member)
                    .ifPresent(account -> context.routeOf(member, account)
                            .ifPresent(route -> uses.add(new Use(
                                    account, route.name(), member.scope().equals(Payment.MAIN)))));
        }
        List<PaymentTask> scoped = new ArrayList<>();
        for (PaymentTask task : tasks.stream()
                .sorted(Comparator.comparingLong(one -> one.id().value()))
                .toList()) {
            boolean isNew =
                    !before.taskIds().contains(task.id()) && !task.scope().equals(Payment.IGNORED);
            scoped.add(isNew ? withScope(task, uses) : task);
        }
        return scoped;
    }

    private PaymentTask withScope(PaymentTask task, List<Use> uses) {
        boolean wasMain = task.scope().equals(Payment.MAIN);
        // The route may have been renamed since the task was stored.
        String route = context.route(task.event(), task.event().route(), wasMain)
                .map(BookingContext.Route::name)
                .orElse(task.event().route());
        List<Use> elsewhere = uses.stream()
                .filter(use -> !task.accounts().contains(use.account()))
                .toList();
        // The task keeps its scope if no other account has a route in the payment. Otherwise it takes the scope that
        // its route has there, or else that of another account's route to the same receiver. Failing both, it is main
        // only if it was main and no other account has a main route in the payment.
        boolean isMain = elsewhere.isEmpty()
                ? wasMain
                : uses.stream()
                        .filter(use -> use.route().equals(route))
                        .findFirst()
                        .or(() -> elsewhere.stream()
                                .filter(use -> context.haveSameReceiver(use.route(), route))
                                .findFirst())
                        .map(Use::isMain)
                        .orElse(wasMain && elsewhere.stream().noneMatch(Use::isMain));
        uses.add(new Use(task.event().account(), route, isMain));
        if (isMain == wasMain) {
            return task;
        }
        rescoped.putIfAbsent(task.id(), task);
        return task.with(task.info().onAdditionalRoute(!isMain));
    }

    /** Stores the changed scopes. The updates that follow are guarded by them. */
    void write(JdbcSession session, List<TaskChange> changes) throws SQLException {
        for (TaskChange change : changes) {
            PaymentTask read = rescoped.get(change.task().id());
            if (read != null
                    && session.update(
                                    SET_FLAGS,
                                    change.task().info().flags(),
                                    read.id(),
                                    read.info().flags())
                            != 1) {
                throw new StoreException(StoreException.Kind.TRANSIENT, "a task changed while it was being booked");
            }
        }
    }

    /** Names the recovered movements that another account has entered too, as version 0.11.0 could. */
    static List<LedgerCheckStore.Difference> doubled(JdbcSession session, Map<String, Payment> byKey)
            throws SQLException {
        List<LedgerCheckStore.Difference> found = new ArrayList<>();
        for (Map.Entry<String, Payment> payment : byKey.entrySet()) {
            if (payment.getValue().facts().stream().anyMatch(SharedPayments::isCopy)) {
                found.addAll(doubled(session, payment.getKey(), payment.getValue()));
            }
        }
        return found;
    }

    private static List<LedgerCheckStore.Difference> doubled(JdbcSession session, String key, Payment payment)
            throws SQLException {
        List<LedgerCheckStore.Difference> found = new ArrayList<>();
        for (Entry entry : EntryRules.standing(payment.entries()).values()) {
            if (entry.order().isEmpty()
                    || payment.facts().stream().noneMatch(fact -> isCopy(fact) && fact.reports(entry.effect()))) {
                continue;
            }
            Map<String, String> providers = session.prepare(
                            DOUBLED,
                            IdColumns.column(entry.order()),
                            IdColumns.column(entry.effect().toString()))
                    .map(row -> row.text("account"), row -> PaymentIds.family(row.getString("provider")));
            String provider = providers.getOrDefault(entry.account(), "");
            providers.forEach((account, other) -> {
                if (!account.equals(entry.account())
                        && other.equals(provider)
                        && PaymentIds.areUniqueAcrossMerchants(provider)) {
                    found.add(new LedgerCheckStore.Difference(
                            key,
                            entry.order(),
                            List.of(Sentence.of(
                                    "check.booked-at-two-accounts",
                                    entry.amount().text(),
                                    entry.order(),
                                    entry.publicKey(),
                                    account + ":" + entry.effect(),
                                    entry.account()))));
                }
            });
        }
        return found;
    }
}
