package tallygate.gateway.reconcile.books;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.provider.query.ApiFeature;

/**
 * When an endpoint's lost webhook is found, what would make that sooner, and where a found payment waits for a person.
 * {@code init}, the console and the manual's table of providers all use these words.
 *
 * @param offered what the provider's API has, whether or not the endpoint has keys for it
 * @param importsStatements they are downloaded, or a folder is watched
 * @param forwardsOriginals a route has {@code format: original}
 */
public record LostWebhooks(
        String account,
        Set<ApiFeature> offered,
        boolean hasEventList,
        OpenOrders openOrders,
        boolean importsStatements,
        StatementRows statementRows,
        boolean forwardsOriginals) {

    /** Which open orders the provider is asked about, or why none is. From the best to the worst. */
    public enum OpenOrders {
        /** Those that a checkout saga waits for, and those that the shop reports. */
        CHECKOUTS,
        /** Those that the shop reports. It may report none. */
        REPORTED,
        /** They are asked about, but the queries have failed to find an order that is known to be paid. */
        UNSEEN,
        /** {@code asking.open-orders} is off. An operator can still ask. */
        OFF,
        NO_KEYS,
        ORDER_FIELD,
        UNSUPPORTED
    }

    /** What becomes of a payment that only a statement has. */
    public enum StatementRows {
        /** It is recovered, or the account has no statement settings. */
        RECOVERED,
        /** {@code recover: never}. */
        NEVER_RECOVERED,
        /** {@code recover: ask}, but there is no API to ask. */
        UNCONFIRMED
    }

    /** With the provider's API keys. */
    public static LostWebhooks withKeys(String provider) {
        Set<ApiFeature> offered = ApiFeature.of(provider);
        return new LostWebhooks(
                provider,
                offered,
                listsEvents(offered),
                findsByOrder(offered) ? OpenOrders.REPORTED : OpenOrders.UNSUPPORTED,
                offered.contains(ApiFeature.STATEMENTS),
                StatementRows.RECOVERED,
                false);
    }

    public static boolean findsByOrder(Set<ApiFeature> offered) {
        return offered.contains(ApiFeature.ORDER_QUERY) || offered.contains(ApiFeature.CARD_ORDER_QUERY);
    }

    private static boolean listsEvents(Set<ApiFeature> offered) {
        return offered.contains(ApiFeature.EVENT_LIST) || offered.contains(ApiFeature.REFUND_LIST);
    }

    /** Queries about open orders do not count here, because they depend on the shop and find no refund. */
    public Coverage.Detection detection() {
        if (hasEventList) {
            return Coverage.Detection.EVENT_LIST;
        }
        return importsStatements ? Coverage.Detection.STATEMENTS : Coverage.Detection.NONE;
    }

    private boolean listsPayments() {
        return hasEventList && !offered.contains(ApiFeature.REFUND_LIST);
    }

    /** Completes "A lost webhook is found". */
    public Sentence when() {
        if (listsPayments()) {
            return Sentence.of("lost.by-event-list");
        }
        Sentence otherwise = Sentence.of(importsStatements ? "lost.by-statement" : "lost.by-upload");
        return conditionForMinutes()
                .map(condition -> Sentence.of("lost.in-minutes-if", condition, otherwise))
                .orElse(otherwise);
    }

    private Optional<Sentence> conditionForMinutes() {
        if (hasEventList) {
            return Optional.of(Sentence.of("lost.if-refund"));
        }
        Optional<Sentence> isOpen = switch (openOrders) {
            case CHECKOUTS -> Optional.of(Sentence.of("lost.if-checkout"));
            case REPORTED -> Optional.of(Sentence.of("lost.if-reported"));
            case UNSEEN, OFF, NO_KEYS, ORDER_FIELD, UNSUPPORTED -> Optional.empty();
        };
        return isOpen.map(
                open -> offered.contains(ApiFeature.CARD_ORDER_QUERY) ? Sentence.of("lost.if-card", open) : open);
    }

    /** When it is found, then what would make that sooner, then where it waits. */
    public List<Sentence> sentences() {
        List<Sentence> sentences = new ArrayList<>(List.of(Sentence.of("lost.found", when())));
        if (!listsPayments()) {
            sentences.addAll(advice());
        }
        if (forwardsOriginals) {
            sentences.add(Sentence.of(listsPayments() ? "lost.waits-listed" : "lost.waits-copy"));
        }
        switch (statementRows) {
            case RECOVERED -> {}
            case NEVER_RECOVERED -> sentences.add(Sentence.of("lost.waits-never"));
            case UNCONFIRMED -> sentences.add(Sentence.of("lost.waits-unconfirmed"));
        }
        return sentences;
    }

    private List<Sentence> advice() {
        List<Sentence> advice = new ArrayList<>();
        if (!hasEventList && listsEvents(offered)) {
            advice.add(Sentence.of(
                    offered.contains(ApiFeature.EVENT_LIST) ? "lost.add-keys-for-list" : "lost.add-keys-for-refunds"));
        }
        switch (openOrders) {
            case CHECKOUTS, UNSUPPORTED -> {}
            case REPORTED -> advice.add(Sentence.of("lost.report-orders", account));
            case UNSEEN -> advice.add(Sentence.of("lost.unseen", account));
            case OFF -> advice.add(Sentence.of("lost.switch-on"));
            case NO_KEYS -> advice.add(Sentence.of("lost.add-keys-for-orders"));
            case ORDER_FIELD -> advice.add(Sentence.of("lost.order-field"));
        }
        if (!importsStatements) {
            advice.add(Sentence.of(offered.contains(ApiFeature.STATEMENTS) ? "lost.fetch" : "lost.folder", account));
        }
        return advice;
    }
}
