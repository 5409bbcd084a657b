package tallygate.gateway.reconcile.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.StateQuery;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.recovery.Inquiry;
import tallygate.gateway.reconcile.recovery.ProviderClients;
import tallygate.gateway.reconcile.recovery.Recovery;
import tallygate.gateway.reconcile.recovery.RefundRule;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.signature.HashAlgorithm;

/**
 * Turns statement rows that have no callback into events, which are then booked and delivered. Effect key, amount and
 * currency must be certain, which {@link RecoveryPolicy} checks. Depending on the account's {@code recover} setting,
 * the event comes from the provider's API, is built from the row alone, or is left to an operator. An instance serves
 * one run, and stops at the account's limit per run.
 */
final class RowRecovery {
    /** The key of the sentence with which a discrepancy says that its row was beyond the limit. */
    static final String LIMIT_REACHED = "not-recovered.limit";

    private final Account account;
    private final Recovery recovery;
    private final ProviderClients providerClients;
    private int recovered;

    RowRecovery(Account account, Recovery recovery, ProviderClients providerClients) {
        this.account = account;
        this.recovery = recovery;
        this.providerClients = providerClients;
    }

    void useUpLimit() {
        recovered = account.rules().recoveredMax();
    }

    /**
     * The outcome for one row.
     *
     * @param result {@code Recovered} if a new task was stored; the row's earlier result if recovery was refused
     * @param why an explanation for the operator
     * @param isInconclusive the provider gave no definite response, so the caller schedules an inquiry to ask again
     */
    record Outcome(MatchResult result, Optional<Sentence> why, boolean isInconclusive) {
        Outcome(MatchResult result, Optional<Sentence> why) {
            this(result, why, false);
        }
    }

    /**
     * @param isApproved an operator has asked for the delivery, which overrides the policy's other checks and the
     *     account's mode
     */
    Outcome tryRecover(
            StatementRow listed,
            MatchResult result,
            RowMatcher.Context known,
            Supplier<UnlistedAmounts> unlisted,
            boolean isApproved)
            throws InterruptedException {
        long collected =
                Math.max(0, listed.grossMinor() - known.related().parts().notCapturedMinor());
        StatementRow row = listed.as(listed.kind(), collected, listed.currency());
        boolean hasRefund = known.related().refundedMinor() > 0;
        if (isApproved && isDeliverable(row, result, known)) {
            // The voided event may be an earlier recovery of this row, whose id is taken.
            String idSuffix =
                    known.voided(row).map(voided -> ":after-" + voided.id()).orElse("");
            return store(List.of(event(row, idSuffix)), Recovery.OPERATOR, hasRefund);
        }
        if (result.action() != MatchResult.Action.ASK) {
            return new Outcome(result, Optional.empty());
        }
        if (account.rules().recoveryMode() == Account.RecoveryMode.NEVER) {
            return new Outcome(result, RecoveryPolicy.refusal("off"));
        }
        Optional<Sentence> refused = RecoveryPolicy.check(account, row, result, known, unlisted);
        if (refused.isPresent()) {
            return new Outcome(result, refused);
        }
        return account.rules().recoveryMode() == Account.RecoveryMode.ASK
                ? queryProvider(row, result, known)
                : recover(row, result, List.of(event(row, "")), "statement", hasRefund);
    }

    /**
     * Whether an operator can have the row delivered. Its callback must find the same effect key if it comes after all.
     */
    boolean isDeliverable(StatementRow row, MatchResult result, RowMatcher.Context known) {
        return (result instanceof MatchResult.CallbackMissing
                        || result instanceof MatchResult.RefundUnknown
                        || result instanceof MatchResult.DisputeUnknown)
                && known.voided(row).filter(LocalPayment::staysVoided).isEmpty()
                && RecoveryPolicy.checkEffectKey(account, row, result, known).isEmpty()
                && !row.ids().effects().getFirst().startsWith("authorised:");
    }

    private Outcome queryProvider(StatementRow row, MatchResult result, RowMatcher.Context known)
            throws InterruptedException {
        for (Account.Target target : account.endpoints()) {
            Optional<StateQuery> query = providerClients.state(target.endpoint());
            if (query.isPresent()) {
                String payment = querySubject(row);
                StateQuery.Subject subject =
                        StateQuery.Subject.of(payment, row.ids().order());
                StateQuery.Found found = row.ids().refund().isEmpty() || row.kind() != RowKind.REFUND
                        ? query.get().ask(subject, providerClients.tools())
                        : query.get().queryRefund(subject, row.ids().refund(), providerClients.tools());
                return lacksRefunds(row, known, query.get(), found)
                        ? new Outcome(result, RecoveryPolicy.refusal("refunded"), true)
                        : handleResponse(row, result, found);
            }
        }
        return new Outcome(result, RecoveryPolicy.refusal("no-query"));
    }

    /**
     * Whether the payment must wait, because the provider says that money has gone back and neither a statement nor the
     * ledger has that refund. A refund that a statement lists is recovered or reported with its own row.
     */
    private static boolean lacksRefunds(
            StatementRow row, RowMatcher.Context known, StateQuery query, StateQuery.Found found) {
        return row.kind() == RowKind.PAY
                && known.related().refundedMinor() == 0
                && found instanceof StateQuery.Found.Known(var standing, var events)
                && standing == StateQuery.PaymentStatus.PAID_THEN_REFUNDED
                && known.link().paymentTasks().stream().noneMatch(LocalPayment::collects)
                && events.stream()
                        .anyMatch(event -> isSame(row, event)
                                && RefundRule.lacksRefunds(
                                        query, event, known.link().paymentTasks()));
    }

    private Outcome handleResponse(StatementRow row, MatchResult result, StateQuery.Found found) {
        return switch (found) {
            case StateQuery.Found.Known known -> {
                List<PaymentEvent> same = known.events().stream()
                        .filter(event -> isSame(row, event))
                        .toList();
                yield same.isEmpty()
                        ? notReported(row, result, known)
                        : recover(
                                row,
                                result,
                                same,
                                "query",
                                known.standing() == StateQuery.PaymentStatus.PAID_THEN_REFUNDED);
            }
            case StateQuery.Found.NoSuch none ->
                new Outcome(
                        result, RecoveryPolicy.refusal("unknown", none.detail().english()));
            case StateQuery.Found.NotAskable not ->
                new Outcome(
                        result,
                        RecoveryPolicy.refusal("not-askable", not.detail().english()));
            case StateQuery.Found.Failed failed ->
                new Outcome(
                        result,
                        RecoveryPolicy.refusal("query-failed", failed.why().english()),
                        true);
        };
    }

    /**
     * Handles a response that lacks the row's movement. It is a contradiction if it gives the payment another final
     * outcome.
     */
    private static Outcome notReported(StatementRow row, MatchResult result, StateQuery.Found.Known known) {
        Optional<Sentence> stated = RecoveryPolicy.refusal("api-differs", known.standing());
        if (result instanceof MatchResult.RefundUnderWay) {
            return new Outcome(result, stated, true);
        }
        boolean isOfThePayment = known.standing() == StateQuery.PaymentStatus.ENDED_UNPAID
                || known.events().stream()
                        .flatMap(event -> event.effect().stream())
                        .anyMatch(effect -> row.ids().effects().contains(effect.key()));
        return row.kind() == RowKind.PAY && isOfThePayment
                ? new Outcome(
                        new MatchResult.Contradiction(Sentence.of("contradiction.api", known.standing())),
                        Optional.empty())
                : new Outcome(result, stated);
    }

    /** The inquiry that retries an inconclusive query. */
    Inquiry inquiry(StatementRow row, String reference) {
        String payment = querySubject(row);
        String endpoint = account.endpoints().stream()
                .map(Account.Target::endpoint)
                .filter(name -> providerClients.state(name).isPresent())
                .findFirst()
                .orElse(account.endpoints().getFirst().endpoint());
        return new Inquiry(
                account.source(),
                Inquiry.Reason.CALLBACK_MISSING,
                reference,
                endpoint,
                payment,
                row.ids().order(),
                OptionalLong.of(row.grossMinor()),
                row.currency(),
                Optional.empty());
    }

    private static boolean isSame(StatementRow row, PaymentEvent event) {
        return event.effect().isPresent()
                && row.ids().effects().contains(event.effect().get().key())
                && event.amountMinor().equals(OptionalLong.of(row.grossMinor()))
                && event.currency().equals(row.currency());
    }

    private Outcome recover(
            StatementRow row, MatchResult result, List<PaymentEvent> events, String origin, boolean hasRefund) {
        if (recovered + events.size() > account.rules().recoveredMax()) {
            return new Outcome(
                    result,
                    Optional.of(Sentence.of(LIMIT_REACHED, account.rules().recoveredMax())));
        }
        // The provider's response may name another order than the row, or none.
        if (Stream.concat(Stream.of(event(row, "")), events.stream())
                .distinct()
                .filter(event -> !event.bizId().isEmpty()
                        || (row.ids().order().isEmpty()
                                && events.getFirst().bizId().isEmpty()))
                .anyMatch(event -> recovery.mayBeImported(account.source(), event))) {
            return new Outcome(result, RecoveryPolicy.refusal("imported"));
        }
        return store(events, origin, hasRefund);
    }

    private Outcome store(List<PaymentEvent> events, String origin, boolean hasRefund) {
        Account.Target target = account.endpoints().getFirst();
        if (hasRefund) {
            events.forEach(event -> recovery.expectRefund(account.source(), target, event));
        }
        List<Recovery.Result> all = events.stream()
                .map(event -> recovery.recover(account.source(), target, event, origin))
                .toList();
        List<Recovery.Result> fresh =
                all.stream().filter(Recovery.Result.Fresh.class::isInstance).toList();
        recovered += fresh.size();
        MatchResult now = fresh.isEmpty()
                ? new MatchResult.TaskOpen(all.getFirst().task())
                : new MatchResult.Recovered(fresh.getFirst().task());
        return new Outcome(now, Optional.empty());
    }

    /** Reconstructs the callback's event from the row. */
    private PaymentEvent event(StatementRow row, String idSuffix) {
        String effect = row.ids().effects().getFirst();
        int colon = effect.indexOf(':');
        ObjectNode content = PlainJson.MAPPER
                .createObjectNode()
                .put("recovered", "statement")
                .put("effect", effect)
                .put("transactionId", row.ids().transaction())
                .put("originalTransactionId", row.ids().original())
                .put("orderId", row.ids().order())
                .put("refundId", row.ids().refund())
                .put("amountMinor", row.grossMinor())
                .put("currency", row.currency())
                .put("status", row.status())
                .put("occurredAt", row.occurredAt().toString());
        byte[] bytes = content.toString().getBytes(StandardCharsets.UTF_8);
        return new PaymentEvent(
                RecoveredRequests.MARK + effect + idSuffix,
                "recovered",
                RowMatcher.bizType(row.kind()),
                row.ids().order(),
                row.ids().transaction(),
                "",
                OptionalLong.of(row.grossMinor()),
                row.currency(),
                row.status(),
                Optional.of(row.occurredAt()),
                Optional.of(new PaymentEvent.Effect(effect.substring(0, colon), effect.substring(colon + 1))),
                HashAlgorithm.SHA256.of(bytes),
                bytes,
                "",
                PaymentFacts.ofPayment(row.ids().payment()));
    }

    /** Stripe and PayPal look up a refund by its own id. The others are queried by its payment. */
    private String querySubject(StatementRow row) {
        String provider = account.endpoints().getFirst().provider();
        boolean byOwnId =
                row.kind() != RowKind.REFUND || Set.of("stripe", "paypal").contains(provider);
        return byOwnId ? row.ids().transaction() : row.ids().payment();
    }
}
