package tallygate.gateway.admin.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Caller;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.operations.InvalidArgumentException;
import tallygate.gateway.runtime.StoreException;
import tallygate.signature.Header;

/**
 * Lets a console form act once, however often the browser sends it, as after a double click. Each rendered form has a
 * random hidden field {@code once}. A digest of the submitted form is stored like the API's idempotency keys, with the
 * address of the page that followed, and a repeat is redirected there.
 *
 * <p>A browser shows only the response to the last click. So a response that has a secret, such as a new password,
 * stays in this node's memory for a moment, and is never stored.
 */
final class RepeatedForms {
    private final IdempotencyStore store;

    private final Cache<String, CompletableFuture<AdminResponse>> recent = Caffeine.newBuilder()
            .maximumSize(200)
            .expireAfterWrite(Duration.ofSeconds(10))
            .build();

    RepeatedForms(IdempotencyStore store) {
        this.store = store;
    }

    static boolean hasKey(AdminRequest call, AdminRoute route) {
        return !route.isApi()
                && route.isWrite()
                && !route.isUpload()
                && call.caller() instanceof Caller.SessionUser
                // These check or replace the session itself, and say so in place if they are refused.
                && !Set.of("/login", "/logout", "/confirm", "/password").contains(route.pattern())
                && call.form("once").isPresent();
    }

    AdminResponse runOnce(AdminRequest call, AdminRoute route) {
        // Keyed by the session, so that nothing typed can be guessed from what is stored.
        String key = Secrets.derive(
                call.cookie(),
                call.request().target() + "\n" + new String(call.request().body(), StandardCharsets.ISO_8859_1));
        var own = new CompletableFuture<AdminResponse>();
        CompletableFuture<AdminResponse> first = recent.asMap().putIfAbsent(key, own);
        // This node has just had the same form. Share its response, or run again if it failed.
        if (first != null) {
            AdminResponse response = first.exceptionally(_ -> null).join();
            return response == null ? runOnce(call, route) : response;
        }
        try {
            own.complete(runUnlessStored(call, route, key));
            return own.join();
        } catch (RuntimeException | Error e) {
            recent.invalidate(key);
            own.completeExceptionally(e);
            throw e;
        }
    }

    private AdminResponse runUnlessStored(AdminRequest call, AdminRoute route, String key) {
        return switch (store.begin(call.caller().name(), key, Secrets.digest(key))) {
            case IdempotencyStore.Known.Fresh() -> run(call, route, key);
            case IdempotencyStore.Known.Done done
            when done.body().length > 0 -> AdminResponse.seeOther(new String(done.body(), StandardCharsets.UTF_8));
            case IdempotencyStore.Known.Done _ ->
                Notice.done("notice.done-before").showOnFormPage(call, "/");
            case IdempotencyStore.Known.Unfinished _, IdempotencyStore.Known.Other _ ->
                Notice.notDone("notice.sent-before").showOnFormPage(call, "/");
        };
    }

    private AdminResponse run(AdminRequest call, AdminRoute route, String key) {
        Optional<IdempotencyStore.Known.Done> done = Optional.empty();
        try {
            AdminResponse response = route.action().handle(call);
            if (response instanceof AdminResponse.Whole(HttpReply reply)
                    && (reply.status() == 303 || route.isShownOnce())) {
                String next = reply.headers().stream()
                        .filter(header -> header.name().equalsIgnoreCase("Location"))
                        .map(Header::value)
                        .findFirst()
                        .orElse("");
                done = Optional.of(
                        new IdempotencyStore.Known.Done(reply.status(), "", next.getBytes(StandardCharsets.UTF_8)));
            }
            store.end(call.caller().name(), key, done);
            return response;
        } catch (ProblemException | InvalidArgumentException | StoreException e) {
            // After any other failure it may have taken effect, so the key stays taken.
            if (!(e instanceof StoreException failure) || failure.kind() == StoreException.Kind.REFUSED) {
                store.end(call.caller().name(), key, Optional.empty());
            }
            throw e;
        }
    }
}
