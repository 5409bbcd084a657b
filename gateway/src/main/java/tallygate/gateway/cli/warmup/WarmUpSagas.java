package tallygate.gateway.cli.warmup;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.helpers.NOPLogger;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.saga.AmqpParticipant;
import tallygate.callback.saga.StepResults;
import tallygate.config.GatewayConfig;
import tallygate.gateway.admin.account.AccountAuthenticator;
import tallygate.gateway.admin.account.SessionTimes;
import tallygate.gateway.admin.api.SagasApi;
import tallygate.gateway.admin.web.AdminDispatcher;
import tallygate.gateway.admin.web.AdminRouter;
import tallygate.gateway.admin.web.PendingForms;
import tallygate.gateway.admin.web.WebServer;
import tallygate.gateway.bootstrap.factory.ParticipantFactory;
import tallygate.gateway.bootstrap.factory.SagaDefinitionFactory;
import tallygate.gateway.cli.support.Secrets;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.response.ResponseForms;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.monitor.MeasuredTimeouts;
import tallygate.gateway.saga.run.SagaCatalog;
import tallygate.gateway.saga.run.SagaMetrics;
import tallygate.gateway.saga.run.SagaWorker;
import tallygate.gateway.saga.start.SagaStartHandler;
import tallygate.gateway.saga.start.SagaStarter;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.task.work.ArrivalStore;
import tallygate.signature.Header;

/** Warms up the saga code with a worker that stores nothing, and a private API listener that starts its one saga. */
final class WarmUpSagas {
    static final String NAME = "warm-up";

    private final RuntimeContext runtime;
    private final SagaWorker worker;
    private final String token = Secrets.hex(new SecureRandom(), 32);
    private final WebServer api;

    /** @param config the warm-up's own */
    WarmUpSagas(GatewayConfig config, InetSocketAddress bind, RuntimeContext runtime) {
        this.runtime = runtime;
        SagaDefinition definition = SagaDefinitionFactory.of(
                Objects.requireNonNull(config.sagas().definitions().get(NAME)));
        var noBroker = new AmqpParticipant.Answers(
                Absent.store(StepResults.class),
                new HandlerTools(runtime.clock(), runtime.nanos(), runtime.random()).tokens());
        worker = new SagaWorker(
                new DiscardingSagaStore(),
                runtime.alerts()::raise,
                new SagaMetrics(runtime.meters()),
                runtime.nanos(),
                1,
                config.work().lease(),
                config.work().crashesMax(),
                config.sagas().concurrency(),
                runtime.spans(),
                new SagaCatalog(
                        Map.of(new NewSaga.Kind(NAME, definition.version()), definition),
                        new ParticipantFactory(runtime, noBroker, new ResponseForms(new DiscardingFormStore()))
                                .of(config.sagas().participants())),
                new MeasuredTimeouts(Absent.store(MeasuredTimeouts.ChangeLog.class), runtime.alerts()),
                runtime.newScheduler());
        api = WebServer.start(bind, Optional.empty(), dispatcher(config));
        worker.start();
    }

    private AdminDispatcher dispatcher(GatewayConfig config) {
        var sagas = new SagasApi(
                Absent.store(SagaAdminStore.class),
                Absent.store(ApprovalStore.class),
                new SagaStarter(worker, Absent.store(ArrivalStore.class))::begin);
        return new AdminDispatcher(
                new AdminRouter(sagas.routes()),
                new AccountAuthenticator(
                        Absent.store(IdentityStore.class),
                        Absent.store(TokenStore.class),
                        runtime.clock(),
                        SessionTimes.standard(),
                        token),
                Absent.store(IdempotencyStore.class),
                Absent.store(AdminDispatcher.ErrorPages.class),
                new PendingForms(),
                error -> error,
                config.database().poolSize(),
                runtime.nanos());
    }

    /** It logs nothing, so that the log names only real sagas. */
    Handler handler() {
        return new SagaStartHandler(NAME, worker, NOPLogger.NOP_LOGGER);
    }

    WarmUpSender.Source apiCalls() {
        HttpTarget target = HttpTarget.of(URI.create("http://127.0.0.1:" + api.port() + "/api/v1/sagas"));
        List<Header> headers =
                List.of(new Header("Content-Type", "application/json"), new Header("Authorization", "Bearer " + token));
        return () -> {
            String id = Long.toHexString(runtime.random().nextLong());
            String body = "{\"saga\": \"" + NAME + "\", \"key\": \"" + id + "\", \"bizId\": \"" + id
                    + "\", \"payload\": {\"goods\": \"tea\", \"amountMinor\": 1099}}";
            return List.of(new HttpCall("POST", target, headers, body.getBytes(StandardCharsets.UTF_8)));
        };
    }

    void drain(Duration timeout) throws InterruptedException {
        api.close();
        worker.drain(timeout);
    }
}
