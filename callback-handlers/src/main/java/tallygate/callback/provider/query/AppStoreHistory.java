package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.EventList.ListedEvent;
import tallygate.callback.provider.EventList.Span;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.read.CompactJws;
import tallygate.callback.provider.read.Es256;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.SigningKey;

/** Lists the notifications that Apple has sent or tried to send (App Store Server API, Get Notification History). */
final class AppStoreHistory implements EventList {
    private static final String PRIVATE_KEY = "api-private-key";
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(5);

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "app-store",
            List.of(
                    QueryDefinition.plain("issuer-id", "the issuer id of an In-App Purchase key: for gap checks"),
                    QueryDefinition.plain("key-id", "the id of that key"),
                    QueryDefinition.secret(PRIVATE_KEY, "the content of its .p8 file")),
            AppStoreHistory::bind);

    /** An In-App Purchase key of App Store Connect. */
    record ApiKey(String issuer, String id, SigningKey key) {
        /** @throws UnusableKeyException if the key cannot sign */
        String token(String bundleId, Instant now) {
            return Es256.sign(
                    "{\"alg\":\"ES256\",\"typ\":\"JWT\",\"kid\":" + JsonWriter.quoted(id) + "}",
                    "{\"iss\":" + JsonWriter.quoted(issuer) + ",\"aud\":\"appstoreconnect-v1\",\"bid\":"
                            + JsonWriter.quoted(bundleId) + ",\"iat\":" + now.getEpochSecond() + ",\"exp\":"
                            + now.plus(TOKEN_LIFETIME).getEpochSecond() + "}",
                    key);
        }

        /** Omits the key. */
        @Override
        public String toString() {
            return "ApiKey[" + id + "]";
        }
    }

    private final Api api;
    private final ApiKey key;
    private final List<String> bundleIds;
    private final Duration retention;

    /** @param bundleIds each app has a history of its own */
    AppStoreHistory(Api api, ApiKey key, List<String> bundleIds, Duration retention) {
        this.api = api;
        this.key = key;
        this.bundleIds = bundleIds;
        this.retention = retention;
    }

    private static Queries bind(ApiKeys keys) {
        Api api = keys.api("https://api.storekit.itunes.apple.com", "https://api.storekit-sandbox.itunes.apple.com");
        if (!keys.has("issuer-id", "key-id", PRIVATE_KEY)) {
            return Queries.NONE;
        }
        Duration retention =
                Duration.ofDays(keys.options().environment() == EndpointOptions.Environment.TEST ? 30 : 180);
        return keys.read(PRIVATE_KEY, () -> usableKey(keys))
                .map(key -> Queries.ofList(
                        new AppStoreHistory(api, key, keys.credentials().texts("bundle-id"), retention)))
                .orElse(Queries.NONE);
    }

    private static ApiKey usableKey(ApiKeys keys) {
        var key = new ApiKey(keys.text("issuer-id"), keys.text("key-id"), SigningKey.read(keys.text(PRIVATE_KEY)));
        key.token("", Instant.EPOCH);
        return key;
    }

    /** Apple sends every type. */
    @Override
    public Duration retention() {
        return retention;
    }

    @Override
    public Set<String> assumedTypes() {
        return Set.of("*");
    }

    @Override
    public Listed page(Span span, String cursor, QueryTools tools) throws InterruptedException {
        AppCursor at = AppCursor.parse(cursor);
        // Apple rejects a range that ends in the future.
        Instant now = tools.clock().instant();
        Instant until = span.until().isAfter(now) ? now : span.until();
        OutboundRequest request = api.withBearer(key.token(bundleIds.get(at.app()), now))
                .postJson(
                        "/inApps/v1/notifications/history"
                                + (at.token().isEmpty() ? "" : "?paginationToken=" + Api.encoded(at.token())),
                        "{\"startDate\":" + span.since().toEpochMilli() + ",\"endDate\":" + until.toEpochMilli() + "}");
        return ApiResult.queryPage(request, tools, response -> notifications(response.json(), at));
    }

    private Page notifications(JsonValue history, AppCursor at) throws UnreadableException {
        List<ListedEvent> events = new ArrayList<>();
        for (JsonValue item : ApiJson.list(history, "notificationHistory")) {
            String signed = item.scalarAt("/signedPayload");
            JsonValue notification = CompactJws.parse(signed).payload();
            events.add(new ListedEvent(
                    notification.scalarAt("/notificationUUID"),
                    notification.scalarAt("/notificationType"),
                    Moments.epochMillis(notification.scalarAt("/signedDate"))
                            .orElseThrow(() -> ApiJson.missing("signedDate")),
                    ("{\"signedPayload\":" + JsonWriter.quoted(signed) + "}").getBytes(StandardCharsets.UTF_8)));
        }
        boolean hasMore = history.scalarAt("/hasMore").equals("true");
        return new Page(events, at.next(hasMore ? history.scalarAt("/paginationToken") : "", bundleIds.size()));
    }
}
