package tallygate.gateway.admin.web;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.operations.InvalidArgumentException;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * Runs an API write once per {@code Idempotency-Key} and replays its response. Responses that hold a secret are not
 * stored.
 *
 * <p>A key without a response belongs to a call that is running or was interrupted, and a repeat normally gets 409. The
 * routes for the merchant's services ({@link AdminRoute#forShop}) are safe to repeat, so they run again instead. Their
 * keys therefore need no cleaning up after a failure, when the database or the node may be gone.
 */
final class IdempotencyFilter {
    private static final int KEY_MAX = 128;
    private static final HttpReply SHOWN = Problem.of(
                    409,
                    "shown-once",
                    "Already processed",
                    "A request with this key was processed. Its response held a secret and was not stored.")
            .reply(List.of());

    private final IdempotencyStore idempotencyStore;

    IdempotencyFilter(IdempotencyStore idempotencyStore) {
        this.idempotencyStore = idempotencyStore;
    }

    /** @throws ProblemException if the key is invalid, belongs to another request or is still in use */
    AdminResponse runOnce(AdminRequest call, AdminRoute route, String key) {
        if (key.isEmpty() || key.length() > KEY_MAX || !key.chars().allMatch(c -> c > ' ' && c < 127)) {
            throw ProblemException.badRequest("Idempotency-Key", "error.idempotency-key", KEY_MAX);
        }
        String caller = call.caller().name();
        RawRequest request = call.request();
        String digest = Secrets.digest(request.method() + " " + request.target() + "\n"
                + Secrets.digest(new String(request.body(), StandardCharsets.ISO_8859_1)));
        return switch (idempotencyStore.begin(caller, key, digest)) {
            case IdempotencyStore.Known.Fresh() -> run(call, route, key);
            case IdempotencyStore.Known.Done done ->
                new AdminResponse.Whole(new HttpReply(
                        done.status(),
                        List.of(new Header("Idempotency-Replayed", "true")),
                        done.contentType(),
                        done.body()));
            case IdempotencyStore.Known.Unfinished() when route.isShopCall() -> run(call.asRepeat(), route, key);
            case IdempotencyStore.Known.Unfinished() ->
                throw new ProblemException(Problem.of(
                        409,
                        "unfinished",
                        "Not finished",
                        "A request with this key has started but not finished. Check its result before you retry."));
            case IdempotencyStore.Known.Other() ->
                throw new ProblemException(Problem.of(
                        422, "key-reused", "Key used before", "This Idempotency-Key belongs to another request."));
        };
    }

    private AdminResponse run(AdminRequest call, AdminRoute route, String key) {
        String caller = call.caller().name();
        try {
            AdminResponse reply = route.action().handle(call);
            if (reply instanceof AdminResponse.Whole(HttpReply http)) {
                HttpReply kept = route.isShownOnce() ? SHOWN : http;
                idempotencyStore.end(
                        caller,
                        key,
                        Optional.of(new IdempotencyStore.Known.Done(kept.status(), kept.contentType(), kept.body())));
            }
            return reply;
        } catch (ProblemException | InvalidArgumentException e) {
            // A refusal frees the key. A shop's call that may have taken effect keeps it, so that its next try is known
            // to be a repeat.
            boolean mayHaveTakenEffect = call.isRepeat()
                    || (e instanceof ProblemException failure
                            && failure.problem().status() >= 500);
            if (!(route.isShopCall() && mayHaveTakenEffect)) {
                idempotencyStore.end(caller, key, Optional.empty());
            }
            throw e;
        }
    }
}
