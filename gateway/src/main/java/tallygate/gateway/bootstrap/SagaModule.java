package tallygate.gateway.bootstrap;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.saga.AmqpParticipant;
import tallygate.callback.saga.Reply;
import tallygate.callback.saga.StepResults;
import tallygate.config.GatewayConfig;
import tallygate.config.SagaConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.gateway.bootstrap.factory.ParticipantFactory;
import tallygate.gateway.bootstrap.factory.SagaDefinitionFactory;
import tallygate.gateway.bootstrap.factory.SagaFeeds;
import tallygate.gateway.database.Database;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.response.ResponseForms;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.monitor.MeasuredTimeouts;
import tallygate.gateway.saga.monitor.SagaMaintenance;
import tallygate.gateway.saga.run.PaymentStep;
import tallygate.gateway.saga.run.SagaCatalog;
import tallygate.gateway.saga.run.SagaMetrics;
import tallygate.gateway.saga.run.SagaWorker;
import tallygate.gateway.saga.sql.SagaDefinitionStore;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.gateway.saga.start.EarlierCartsHandler;
import tallygate.gateway.saga.start.SagaPaymentHandler;
import tallygate.gateway.saga.start.SagaStartHandler;
import tallygate.gateway.saga.start.SagaStarter;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.StartResult;

/** Builds and runs the saga worker and its maintenance jobs. */
public final class SagaModule {
    private static final Logger log = LoggerFactory.getLogger(SagaModule.class);

    private static final Duration UNDONE_INTERVAL = Duration.ofSeconds(5);

    private final Database database;
    private final RuntimeContext runtime;
    private final BookingContext booking;
    private final Function<String, AskableAccounts> askable;
    private final Predicate<String> isCatchingUp;
    private final BooleanSupplier isRestored;
    private final JobScheduler jobs;
    private final ParticipantFactory participants;

    private volatile @Nullable SagaWorker worker;
    private volatile @Nullable GatewayConfig config;
    private volatile @Nullable SagaFeeds feeds;
    private volatile @Nullable SagaMaintenance maintenance;

    /** False if no saga was ever configured, so that there is none to check. */
    private volatile boolean hasDefinitions;

    /**
     * @param askable by a definition's name, the accounts that pay its sagas and can be asked about an order
     * @param isCatchingUp by a definition's name, whether lost payments may still be recovered after the start; a saga
     *     then waits beyond its payment deadline
     * @param isRestored while it holds, no saga runs and no result is read
     */
    public SagaModule(
            Database database,
            RuntimeContext runtime,
            BookingContext booking,
            Function<String, AskableAccounts> askable,
            Predicate<String> isCatchingUp,
            ResponseForms forms,
            BooleanSupplier isRestored) {
        this.isRestored = isRestored;
        this.askable = askable;
        this.isCatchingUp = isCatchingUp;
        this.database = database;
        this.booking = booking;
        this.runtime = runtime;
        this.jobs = runtime.newScheduler();
        var tokens = new ResultTokens(database::resultKey);
        GatewayGauges.register(tokens, "step", runtime.meters());
        this.participants = new ParticipantFactory(runtime, new AmqpParticipant.Answers(new Results(), tokens), forms);
    }

    private final class Results implements StepResults {
        /** Returns AGAIN_LATER until the worker exists, so that the result is redelivered. */
        @Override
        public Taken take(String requestId, int sequence, Reply result) {
            SagaWorker current = worker;
            return current == null ? Taken.AGAIN_LATER : current.take(requestId, sequence, result);
        }

        @Override
        public boolean isPaused() {
            return isRestored.getAsBoolean();
        }
    }

    /** The database must have this version's schema. */
    public void open(GatewayConfig config, long incarnation) {

        this.config = config;
        var timeouts = new MeasuredTimeouts(database.timeoutChanges(), runtime.alerts());
        SagaMaintenance currentMaintenance = new SagaMaintenance(
                database.sagaAdmin(),
                database.sagaMonitor(),
                incarnation,
                () -> Objects.requireNonNull(worker).catalog().known(),
                timeouts,
                runtime.alerts(),
                runtime.clock(),
                config.sagas().reportAt());
        SagaWorker started = new SagaWorker(
                database.sagas(),
                currentMaintenance::raise,
                new SagaMetrics(runtime.meters()),
                runtime.nanos(),
                incarnation,
                config.work().lease(),
                config.work().crashesMax(),
                config.sagas().concurrency(),
                runtime.spans(),
                catalog(config),
                timeouts,
                runtime.newScheduler());
        worker = started;
        setSuspended(false);
        started.start();
        currentMaintenance.start(jobs);
        maintenance = currentMaintenance;
        jobs.schedulePaced(
                "undone-sagas",
                UNDONE_INTERVAL,
                () -> NextRun.after(
                        hasDefinitions && payments().checkUndone(this::feed)
                                ? Duration.ofMillis(200)
                                : UNDONE_INTERVAL));
    }

    /** Running sagas keep their definitions and participants. */
    void reload(GatewayConfig config) {
        this.config = config;
        SagaWorker current = worker;
        if (current != null) {
            current.catalog(catalog(config));
        }
        SagaMaintenance currentMaintenance = maintenance;
        if (currentMaintenance != null) {
            currentMaintenance.reminderTimes(config.sagas().reportAt());
        }
    }

    void setSuspended(boolean suspended) {
        SagaWorker current = worker;
        if (current != null) {
            current.setSuspended(suspended || isRestored.getAsBoolean());
        }
    }

    /** A route handler that starts the named saga for each task, or continues it if it waits for a payment. */
    Handler handler(SagaHandlerConfig handler) {
        SagaWorker current = worker;
        if (current == null) {
            return _ -> new Outcome.Misconfigured(Sentence.of("outcome.saga-worker"));
        }
        SagaFeeds links = Objects.requireNonNull(feeds);
        String saga = handler.saga();
        return Objects.requireNonNull(config).sagas().isContinuedBy(handler)
                ? new SagaPaymentHandler(
                        new SagaPaymentStore.Recipient(saga, feed(saga), Optional.empty()),
                        links::recipients,
                        payments(),
                        current::wake)
                : new EarlierCartsHandler(
                        new SagaStartHandler(saga, current), links::former, payments(), current::wake);
    }

    /** Starts a saga for the API. Throws until the database has been reached and the worker exists. */
    StartResult begin(String type, String key, String bizId, JsonValue payload, BooleanSupplier isStale) {
        SagaWorker current = worker;
        if (current == null) {
            throw new StoreException(StoreException.Kind.UNAVAILABLE, Sentence.of("outcome.saga-worker"));
        }
        return new SagaStarter(current, database.arrivals()).begin(type, key, bizId, payload, isStale);
    }

    private SagaPaymentStore payments() {
        return database.sagaPayments(booking, askable, isCatchingUp);
    }

    private PaymentFeed feed(String saga) {
        return Objects.requireNonNull(feeds).feed(saga);
    }

    /** Sagas executing on this node, excluding those waiting for a message or a delay. */
    public int runningCount() {
        SagaWorker current = worker;
        return current == null ? 0 : current.running();
    }

    int slotsInUse() {
        SagaWorker current = worker;
        return current == null ? 0 : current.slotsInUse();
    }

    public void drain(Duration wait) throws InterruptedException {
        jobs.close();
        SagaWorker current = worker;
        if (current != null) {
            current.drain(wait);
        }
    }

    private SagaCatalog catalog(GatewayConfig config) {
        SagaDefinitionStore definitionStore = database.definitions();
        for (SagaConfig saga : config.sagas().definitions().values()) {
            if (!definitionStore.save(SagaDefinitionFactory.of(saga))) {
                log.error(
                        "saga={} version={} differs from the stored definition, which stays in use; increment its"
                                + " version",
                        saga.name(),
                        saga.version());
            }
        }
        Map<NewSaga.Kind, SagaDefinition> definitions = definitionStore.all();
        hasDefinitions = !definitions.isEmpty();
        feeds = new SagaFeeds(config, payments());
        return new SagaCatalog(
                definitions,
                config.sagas().definitions().values().stream()
                        .collect(Collectors.toMap(SagaConfig::name, SagaConfig::version)),
                participants.of(config.sagas().participants()),
                Optional.of(new PaymentStep(payments(), this::feed)));
    }
}
