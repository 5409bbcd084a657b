package tallygate.gateway.discrepancy;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.runtime.StoreException;

/** Stores discrepancies between our records and those of a provider or the merchant. */
public interface DiscrepancyStore {
    /** The actor recorded for automatic resolutions and reopenings. */
    Actor RECONCILE = new Actor("reconcile", "gateway");

    /** The result of opening a discrepancy, with the committed row. */
    sealed interface Opened {
        long id();

        /** Not seen before. */
        record Fresh(long id) implements Opened {}

        /** Already open; its amounts, detail and last-seen time were updated. */
        record Known(long id) implements Opened {}

        /** It recurred after an automatic resolution, and was reopened with an audit entry. */
        record Reopened(long id) implements Opened {}

        /** An operator has resolved it, so it stays resolved and nothing was written. */
        record Settled(long id) implements Opened {}
    }

    /** The result of a transition, which commits together with its audit entry. */
    sealed interface Moved {
        /** Committed. */
        record Made(DiscrepancyRow after) implements Moved {}

        /** The version is outdated or the transition is illegal. Nothing was written. */
        record Stale(DiscrepancyRow now) implements Moved {}

        /** It cannot be resolved, because that would cancel its approved delivery. Nothing was written. */
        record DeliveryApproved(long id) implements Moved {}

        /** There is none with this id. */
        record Missing() implements Moved {}
    }

    /**
     * The number of unresolved discrepancies of one account and kind.
     *
     * @param oldestSeconds age of the oldest, by the database's clock
     */
    record Count(String source, String kind, long unsettled, long oldestSeconds) {}

    /**
     * Opens or updates a discrepancy. Idempotent on source, reference and kind.
     *
     * @throws StoreException if the commit is not confirmed
     */
    Opened open(DiscrepancyFinding finding);

    /** @param seenVersion the version the actor saw */
    Moved move(long id, int seenVersion, DiscrepancyMove move, Actor actor);

    /**
     * Resolves a discrepancy that later data explains, audited as {@code reconcile}.
     *
     * @return false if it is missing or already resolved
     */
    boolean explain(String source, String reference, String kind, Sentence how);

    /** The discrepancy if it is <em>accepted</em>: resolved by an operator, and not by the gateway. */
    Optional<DiscrepancyRow> findAccepted(String source, String reference, String kind);

    default boolean isAccepted(String source, String reference, String kind) {
        return findAccepted(source, reference, kind).isPresent();
    }

    Optional<DiscrepancyRow> find(long id);

    List<DiscrepancyRow> list(DiscrepancyQuery query);

    /** For each of these orders, how many unresolved discrepancies concern it. */
    ToIntFunction<String> openOfOrders(Collection<String> orders);

    /** Counts unresolved discrepancies by source and kind. */
    List<Count> counts();

    /** Counts the unresolved discrepancies about thin events whose full form is being fetched. */
    long countUnfetchedEvents();

    /** Reads every page of the selection as the stream advances. */
    default Stream<DiscrepancyRow> stream(DiscrepancyQuery query) {
        return Stream.iterate(
                        list(query),
                        page -> !page.isEmpty(),
                        page -> page.size() < query.limit()
                                ? List.of()
                                : list(query.page(page.getLast().id(), query.limit())))
                .flatMap(List::stream);
    }
}
