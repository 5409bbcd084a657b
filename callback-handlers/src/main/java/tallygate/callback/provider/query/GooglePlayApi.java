package tallygate.callback.provider.query;

import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/** Reads objects of the Play Developer API. */
final class GooglePlayApi {
    /** Aborts a query that consists of several API calls. */
    static final class QueryFailure extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Found.Failed result;

        QueryFailure(Found.Failed result) {
            super(result.why().english(), null, false, false);
            this.result = result;
        }

        Found.Failed result() {
            return result;
        }
    }

    private final Api api;
    private final AccessTokenCache tokens;

    GooglePlayApi(Api api, AccessTokenCache tokens) {
        this.api = api;
        this.tokens = tokens;
    }

    JsonValue purchase(String packageName, String token, boolean isSubscription, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        return get(
                packageName,
                "/purchases/" + (isSubscription ? "subscriptionsv2" : "productsv2") + "/tokens/" + Api.encoded(token),
                tools);
    }

    JsonValue order(String packageName, String id, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        return get(packageName, "/orders/" + Api.encoded(id), tools);
    }

    /** Returns an empty value if Google itself says that the object is unknown or expired. */
    JsonValue get(String packageName, String resource, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        String token = switch (tokens.current(tools)) {
            case AccessTokenCache.Grant.None none ->
                throw new QueryFailure(none.why().asStateResult());
            case AccessTokenCache.Grant.Token granted -> granted.text();
        };
        OutboundRequest request =
                api.withBearer(token).get("/androidpublisher/v3/applications/" + Api.encoded(packageName) + resource);
        return switch (ApiResult.send(request, tools)) {
            case ApiResult.Failure failure -> {
                if (failure.needsOperator()) {
                    tokens.invalidate();
                }
                throw new QueryFailure(failure.asStateResult());
            }
            case ApiResult.Response response -> response.isSuccess() ? response.json() : requireUnknownObject(response);
        };
    }

    /**
     * Only a not-found response with Google's own reason proves that the object is unknown; any other error fails the
     * query.
     */
    private static JsonValue requireUnknownObject(ApiResult.Response response) throws QueryFailure {
        String reason;
        try {
            reason = ApiJson.errorCode(response.json().scalarAt("/error/errors/0/reason"));
        } catch (UnreadableException _) {
            reason = "";
        }
        if (response.isMissing() && !reason.isEmpty() && !reason.equals("applicationNotFound")) {
            return new JsonValue.Nothing();
        }
        Sentence why = Sentence.of(
                reason.isEmpty() ? "outcome.query.named-status" : "outcome.query.named-code",
                "Google Play",
                Sentence.status(response.status()),
                reason);
        throw new QueryFailure(
                response.isMissing()
                        ? Found.Failed.misconfigured(Sentence.of("outcome.query.check-package", why))
                        : Found.Failed.later(why));
    }
}
