package tallygate.gateway.ingest.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tallygate.callback.Cause;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.encryption.BatchRequests;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.RecoveredRequests;

/**
 * Adjusts the few tasks whose insert depends on what is already stored: on whether the account is live, on its opening,
 * on rows under its former names or from earlier versions, or on a request that several events share. An ordinary event
 * costs no statement here.
 */
final class InsertPreparation {
    private static final String SAME_EVENT = """
        SELECT 1 FROM async_task WHERE source = ? AND event_id = ? AND content_digest = ? AND payment_flags & {flag.tracked} = 0
        """;
    private static final String SAME_EFFECT =
            "SELECT 1 FROM async_task WHERE effect_key = ? AND payment_flags & {flag.tracked} = 0";
    private static final String WITHOUT_EFFECT = """
        SELECT 1 FROM async_task
         WHERE source = ? AND provider_txn_id = ? AND payment_flags & {flag.tracked} = 0 AND effect_key IS NULL AND effect_of IS NULL
         LIMIT 1
        """;

    private final Transactor database;
    private final LiveAccounts liveAccounts;
    private final MySqlOpenings openings;
    private final PayloadCipher cipher;

    InsertPreparation(Transactor database, LiveAccounts liveAccounts, PayloadCipher cipher) {
        this.database = database;
        this.liveAccounts = liveAccounts;
        this.openings = new MySqlOpenings(database);
        this.cipher = cipher;
    }

    /** Returns the tasks as they are to be inserted, in the same order. */
    List<NewTask> prepare(List<NewTask> tasks) {
        List<NewTask> prepared = new ArrayList<>(tasks.size());
        Map<String, List<NewTask>> batches = new HashMap<>();
        for (NewTask given : RenamedAccounts.match(database, tasks)) {
            NewTask task = matchUntracked(applyOpening(applyEnvironment(given)));
            if (task.payment().event().sharesRequest()) {
                batches.computeIfAbsent(task.payment().batchId(), _ -> new ArrayList<>())
                        .add(task);
                task = BatchRequests.withoutRequest(task);
            }
            prepared.add(task);
        }
        batches.values().forEach(this::storeRequest);
        return prepared;
    }

    /**
     * Keeps test and live money apart where the configuration cannot. A sandbox's event that looks live counts as a
     * test unless the account has been live. A test event is held if its endpoint states no environment and the account
     * is live.
     */
    private NewTask applyEnvironment(NewTask task) {
        String account = task.payment().account(task.source());
        if (task.payment().event().isTestUnlessAccountIsLive()) {
            return task.asTest(
                    liveAccounts.assumeTest(database, account, task.payment().formerAccounts()));
        }
        if (task.payment().event().mode() == PaymentFacts.Mode.LIVE) {
            liveAccounts.mark(database, account);
        }
        return task.payment().event().isHeldIfAccountIsLive() && liveAccounts.isLive(database, account)
                ? task.held(Sentence.of("outcome.test-event"))
                : task;
    }

    /**
     * Records the account's first live webhook, which fixes its opening. An event that only repeats a movement from
     * before the opening is marked as an <em>opening fact</em>, so that its money is not booked.
     */
    private NewTask applyOpening(NewTask task) {
        String account = task.payment().account(task.source());
        boolean isTest = task.payment().event().isTest();
        if (!isTest && isProvidersWebhook(task)) {
            liveAccounts.markSwitched(openings, account);
        }
        return task.event()
                        .facts()
                        .restatedAt()
                        .filter(made -> openings.byDefault(
                                        account, task.payment().formerAccounts(), false)
                                .precedesRestated(made, task.event().occurredAt(), isTest))
                        .isPresent()
                ? task.asOpeningFact()
                : task;
    }

    /** Anybody can send a hint, so only the events that confirm it count. A provider's test button sends a probe. */
    private static boolean isProvidersWebhook(NewTask task) {
        String address = task.request().remoteAddress();
        return !address.isEmpty()
                && !address.startsWith(RecoveredRequests.MARK)
                && !task.event().eventId().startsWith(InquiryTasks.ID_PREFIX)
                && !task.event().hold().equals(VerificationResult.Genuine.PROBE);
    }

    /**
     * Makes an event collide with the row that an earlier version stored for it under another id or effect key, so that
     * it is not delivered twice. Such a row is <em>untracked</em>: it lacks the flag {@code TRACKED}.
     */
    private NewTask matchUntracked(NewTask task) {
        PaymentEvent event = task.event();
        PaymentFacts facts = event.facts();
        if (!facts.formerEventId().isEmpty()
                && exists(
                        SAME_EVENT,
                        IdColumns.column(task.source()),
                        IdColumns.column(facts.formerEventId()),
                        event.digest())) {
            return task.withKey(new DedupKey(task.source(), facts.formerEventId()));
        }
        if (task.effectKey().isEmpty()) {
            return task;
        }
        if (!facts.formerEffectKey().isEmpty()) {
            String formerKey = EffectKeys.scope(task.effectKey()) + ":" + facts.formerEffectKey();
            if (exists(SAME_EFFECT, IdColumns.column(formerKey))) {
                return task.withEffectKey(formerKey);
            }
        }
        // Earlier versions stored no effect keys for every-event routes, so their payments look missing to
        // reconciliation.
        if (task.payment().event().isRecovered()
                && task.payment().route().deliversEveryEvent()
                && !event.providerTxnId().isEmpty()
                && exists(WITHOUT_EFFECT, IdColumns.column(task.source()), IdColumns.column(event.providerTxnId()))) {
            return task.held(Sentence.of("outcome.maybe-delivered").causedBy(Cause.MAY_BE_DELIVERED));
        }
        return task;
    }

    private boolean exists(String sql, Object... values) {
        return database.exists("find untracked task", sql, values);
    }

    /** Duplicates store nothing, so a redelivery does not bring back a request that was erased. */
    private void storeRequest(List<NewTask> batch) {
        database.autocommit("store batch request", session -> {
            Map<StoredRow.Key, StoredRow> known = InsertConflictResolver.byKey(
                    session, batch.stream().map(StoredRow.Key::of).toList());
            known.values().removeIf(StoredRow::isCopy);
            List<NewTask> fresh = batch.stream()
                    .filter(task -> !known.containsKey(StoredRow.Key.of(task)))
                    .toList();
            if (!fresh.isEmpty()) {
                new BatchRequests(session, cipher).store(fresh);
            }
            return fresh.size();
        });
    }
}
