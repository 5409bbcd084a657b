package tallygate.gateway.cli.reconcile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.gateway.admin.api.DiscrepanciesApi;
import tallygate.gateway.admin.api.DiscrepancyMoves;
import tallygate.gateway.admin.api.PaymentsApi;
import tallygate.gateway.admin.api.StatementsApi;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.AdminRouter;
import tallygate.gateway.admin.web.Upload;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.ApiAccess.Response;
import tallygate.gateway.cli.support.ApiAccess.Unreachable;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.database.Database;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Caller;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** The management API as the {@code reconcile} commands call it. */
sealed interface ReconcileApi {
    Response get(String path) throws Unreachable, IOException;

    Response post(String path, Map<String, ?> body) throws Unreachable, IOException;

    Response upload(String path, Path file) throws Unreachable, IOException;

    /** Of a running gateway. */
    record Remote(ApiAccess api) implements ReconcileApi {
        @Override
        public Response get(String path) throws Unreachable {
            return api.get(path);
        }

        @Override
        public Response post(String path, Map<String, ?> body) throws Unreachable {
            return api.postLongRunning(path, body);
        }

        @Override
        public Response upload(String path, Path file) throws Unreachable, IOException {
            return api.upload(path, file);
        }
    }

    /** The same routes in this process. */
    record Local(OfflineDatabase database, AdminRouter router) implements ReconcileApi {
        static Local of(OfflineDatabase database) {
            Database stores = database.stores();
            ReconciliationFactory factory = database.reconciliation();
            StatementService service = factory.statementService();
            List<AdminRoute> routes = new ArrayList<>(List.of(PaymentsApi.backfillRoute(factory.backfill())));
            routes.addAll(
                    new StatementsApi(service, stores.statements(), stores.fetches(), stores.inquiries()).routes());
            var moves = new DiscrepancyMoves(stores.discrepancies(), stores.statements(), service, stores.sagaAdmin());
            routes.addAll(new DiscrepanciesApi(moves).routes());
            routes.addAll(factory.shopComparisons().routes());
            return new Local(database, new AdminRouter(routes));
        }

        @Override
        public Response get(String path) throws IOException {
            return call("GET", path, Map.of(), Upload.NONE);
        }

        @Override
        public Response post(String path, Map<String, ?> body) throws IOException {
            return call("POST", path, body, Upload.NONE);
        }

        @Override
        public Response upload(String path, Path file) throws IOException {
            // An unreadable file is the user's error, not a failed job.
            try (InputStream in = Files.newInputStream(file)) {
                var _ = in.read();
            }
            return call("POST", path, Map.of(), Upload.of(file));
        }

        private Response call(String method, String path, Map<String, ?> body, Upload upload) throws IOException {
            var json = List.of(new Header("Content-Type", "application/json"));
            var request =
                    new RawRequest(method, "http", "", path, json, PlainJson.MAPPER.writeValueAsBytes(body), "cli");
            var user = new Caller.ApiClient(System.getProperty("user.name", "cli"), Set.of());
            HttpReply reply = router.callLocally(request, user, upload);
            return new Response(reply.status(), PlainJson.MAPPER.readTree(reply.body()));
        }
    }
}
