package tallygate.gateway.admin.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tallygate.gateway.identity.Caller;

/**
 * Holds a user's form while they confirm their password, or from its refusal until the page that shows it again. Forms
 * stay in this node's memory, for ten minutes.
 */
public final class PendingForms {
    /** @param fields without the CSRF token, which changes when the password is confirmed */
    public record Form(String action, Map<String, List<String>> fields) {}

    private record Key(String user, String page) {}

    private record Refusal(String session, String notice) {}

    /** Each cache holds 100 ordinary forms, or ten of the largest. */
    private static final int CHARS_MAX = 10 << 20;

    private final Cache<Key, Form> forms = cache(Form::fields);

    /** By session and notice, so that only the page that follows the refusal gets the input. */
    private final Cache<Refusal, RefusedForm> refused = cache(RefusedForm::fields);

    private static <K, V> Cache<K, V> cache(Function<V, Map<String, List<String>>> fields) {
        return Caffeine.newBuilder()
                .maximumWeight(CHARS_MAX)
                .<K, V>weigher((_, form) -> Math.max(CHARS_MAX / 100, chars(fields.apply(form))))
                .expireAfterWrite(Duration.ofMinutes(10))
                .build();
    }

    private static int chars(Map<String, List<String>> fields) {
        return fields.entrySet().stream()
                .mapToInt(field -> field.getKey().length()
                        + field.getValue().stream().mapToInt(String::length).sum())
                .sum();
    }

    /** @param page the page that the form is on */
    void save(AdminRequest call, String page) {
        Map<String, List<String>> fields =
                FormFields.read(new String(call.request().body(), StandardCharsets.UTF_8));
        fields.remove("form");
        forms.put(
                new Key(call.caller().name(), page),
                new Form(LocalUrls.path(call.request().path()), fields));
    }

    public Optional<Form> take(Caller caller, String page) {
        return Optional.ofNullable(forms.asMap().remove(new Key(caller.name(), page)));
    }

    void saveRefused(AdminRequest call, Notice notice) {
        if (call.caller() instanceof Caller.SessionUser user) {
            refused.put(new Refusal(user.session().key(), notice.parameter(call.cookie())), RefusedForm.of(call));
        }
    }

    Optional<RefusedForm> takeRefused(AdminRequest call) {
        return call.caller() instanceof Caller.SessionUser user
                ? Notice.parameterOf(call.request().target())
                        .map(notice -> refused.asMap()
                                .remove(new Refusal(user.session().key(), notice)))
                : Optional.empty();
    }
}
