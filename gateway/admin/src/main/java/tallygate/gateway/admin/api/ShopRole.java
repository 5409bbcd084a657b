package tallygate.gateway.admin.api;

import java.util.Collection;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tallygate.callback.Outcome;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.operations.ShopStore;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.intake.SubmittedTask;

/**
 * Keeps a token of the role {@code shop} from acting as a provider, and from discarding a provider's delivery.
 *
 * <p>For example, such a token may not submit a task under the account name {@code stripe}, where it would share that
 * account's event ids. Nor may it report "done" for a provider's payment that no receiver has been sent.
 */
public final class ShopRole {
    /** Where a route's deliveries go. */
    public enum Destination {
        /** An HTTP receiver or a broker, which may report later. */
        RECEIVER,
        /** A saga, a local handler or one of the gateway's own routes. */
        GATEWAY,
        /** This node does not have the route. */
        UNKNOWN
    }

    private final ShopStore store;
    private final Supplier<Collection<String>> accounts;
    private final Predicate<String> hasWebhooks;
    private final Function<String, Destination> destinations;

    /**
     * @param accounts the current and former names of the configured accounts
     * @param hasWebhooks whether an account has stored webhooks, though its endpoint may be gone
     */
    public ShopRole(
            ShopStore store,
            Supplier<Collection<String>> accounts,
            Predicate<String> hasWebhooks,
            Function<String, Destination> destinations) {
        this.store = store;
        this.accounts = accounts;
        this.hasWebhooks = hasWebhooks;
        this.destinations = destinations;
    }

    /**
     * Returns the source (the scope of the event id) under which a submitted task is stored. If a provider's account is
     * itself named {@code shop}, the default source is replaced by one that no account can have.
     *
     * @throws ProblemException 403 if the wanted one is a provider's
     */
    String source(String wanted, String eventId) {
        if (wanted.equals(SubmittedTask.SHOP)) {
            // A repeat must find the task that an earlier version stored beside the account's webhooks.
            return isConfigured(wanted) && !store.isSubmitted(new DedupKey(wanted, eventId))
                    ? SubmittedTask.SHOP_APART
                    : wanted;
        }
        // Scopes and idempotency keys continue an account's name with one of these characters.
        String account = wanted.split("[@:]", 2)[0].strip();
        if (isConfigured(account) || hasWebhooks.test(account)) {
            throw ProblemException.forbidden("error.shop-source");
        }
        return wanted;
    }

    /** Ignores case, as a receiver's table of idempotency keys may. */
    private boolean isConfigured(String account) {
        return accounts.get().stream().anyMatch(account::equalsIgnoreCase);
    }

    /**
     * The shop may report on a task that it has submitted, and on any other only once that was sent to a receiver. A
     * held task may be ended, but not made to run again.
     *
     * @throws ProblemException 403 if the role may not report this result, or 503 if only another node can tell
     */
    void requireMayReport(ShopStore.Unfinished task, Outcome outcome) {
        Destination destination = destinations.apply(task.route());
        if (destination == Destination.UNKNOWN) {
            throw ShopApi.againLater();
        }
        if (!task.isSubmitted() && !(task.wasSent() && destination == Destination.RECEIVER)) {
            throw ProblemException.forbidden("error.shop-result");
        }
        if (task.isHeld() && !(outcome instanceof Outcome.Done || outcome instanceof Outcome.Permanent)) {
            throw ProblemException.forbidden("error.shop-held");
        }
    }
}
