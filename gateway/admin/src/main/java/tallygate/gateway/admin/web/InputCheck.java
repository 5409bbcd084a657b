package tallygate.gateway.admin.web;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.config.key.Suggestion;
import tallygate.signature.Header;

/**
 * Compares an API request with the parameters and fields that its route declares, before the action runs.
 *
 * <p>A write is refused with 400 if ignoring part of it would do something other than what was asked. Example:
 * {@code ?dryRun=true} on a route without a preview would really execute, and a misspelt filter would make a bulk retry
 * select too much. Other unknown query parameters are ignored, and named in the response header {@link #IGNORED}.
 */
public final class InputCheck {
    public static final String IGNORED = "Tallygate-Ignored";

    private static final int IGNORED_MAX = 20;

    /**
     * Typos are only looked for in names at least this long. A shorter one is one letter away from too many others, as
     * {@code to} is from the cache breaker {@code ts}.
     */
    private static final int SLIP_LENGTH_MIN = 4;

    /** The filters of other routes. A bulk action that dropped one would select too much. */
    private static final List<String> FILTERS = List.of(
            "orderId",
            "bizId",
            "order",
            "orderPrefix",
            "account",
            "route",
            "endpoint",
            "provider",
            "eventId",
            "eventType",
            "status",
            "error",
            "cause",
            "q",
            "range",
            "from",
            "since",
            "day");

    private final AdminRoute route;
    private final AdminRequest call;
    private final Map<String, List<String>> query;
    private final List<RecordComponent> fields;
    private final Map<String, List<String>> body;
    private final Set<String> ignored = new LinkedHashSet<>();

    /**
     * A query parameter, body field or path variable that the route declares.
     *
     * @param given the values that the request has for it, in the declared place
     * @param form the error that says how to send it
     */
    private record Declared(String name, ValueType<?> type, List<String> given, boolean mayBeEmpty, Sentence form) {
        boolean agreesWith(String text) {
            return text.isEmpty()
                    ? mayBeEmpty
                    : type.parse(text).isPresent()
                            && given.stream().map(type::parse).anyMatch(type.parse(text)::equals);
        }
    }

    private InputCheck(AdminRoute route, AdminRequest call) {
        this.route = route;
        this.call = call;
        this.query = FormFields.read(call.request().query());
        this.fields = route.doc().body().map(JsonBody::fields).orElse(List.of());
        this.body = route.isWrite() ? fieldsOf(call.request().body()) : Map.of();
    }

    /** @throws ProblemException 400 or 415, before the action has had any effect */
    static AdminResponse run(AdminRoute route, AdminRequest call, AdminRoute.Action action) {
        if (!route.isApi()) {
            return action.handle(call);
        }
        var check = new InputCheck(route, call);
        check.checkQuery();
        check.checkBody();
        AdminResponse response = action.handle(route.isUpload() ? call.with(check.checkedUpload()) : call);
        return naming(check.ignored, response);
    }

    /** Tells the caller that these parameters had no effect. */
    public static AdminResponse naming(Collection<String> ignored, AdminResponse response) {
        return ignored.isEmpty()
                ? response
                : response.with(new Header(
                        IGNORED,
                        ignored.stream()
                                .limit(IGNORED_MAX)
                                .map(LocalUrls::encode)
                                .map(name -> name.substring(0, Math.min(name.length(), 64)))
                                .collect(Collectors.joining(", "))));
    }

    /** {@code curl -d dryRun=true} sends a form, which a route without a body would not look at. */
    private static Map<String, List<String>> fieldsOf(byte[] body) {
        return body.length > 0 && Character.isLetter(body[0])
                ? FormFields.read(
                        new String(body, StandardCharsets.UTF_8).strip().replace("%", "%25"))
                : JsonBody.simpleFields(body);
    }

    private void checkQuery() {
        Map<String, List<String>> unknown = new LinkedHashMap<>(query);
        route.doc()
                .query()
                .values()
                .forEach(parameter -> parameter.namesIn(query).forEach(unknown::remove));
        unknown.forEach((name, texts) -> {
            if (route.isWrite()) {
                texts.forEach(text -> checkUnknown(name, text));
            }
            ignored.add(name);
        });
        route.doc().query().values().forEach(this::checkDeclared);
    }

    private void checkDeclared(Parameter<?> parameter) {
        List<String> names = parameter.namesIn(query);
        int values = parameter.valuesIn(query).size();
        if (values > 1 && parameter.use() != Parameter.Use.REPEATED) {
            if (route.isWrite() || Synonyms.PERIOD_END.contains(parameter.name())) {
                throw ProblemException.badRequest(names.getLast(), "error.disagrees", String.join(", ", names));
            }
            ignored.add(names.getLast());
        }
        boolean isEmptyFilter =
                values == 0 && !route.isWrite() && !parameter.name().equals("after");
        if (isEmptyFilter || (values > 0 && parameter.use() == Parameter.Use.UNUSED)) {
            ignored.addAll(names);
        }
    }

    /**
     * Checks a write's value under a name that is not declared in that place. If the name is a declared one that is
     * misplaced or misspelt, the value must agree with what was sent in the right place. Otherwise it is refused only
     * if it looks like a filter.
     */
    private void checkUnknown(String name, String text) {
        checkPreview(name, text);
        Optional<Declared> meant = declared()
                .filter(own -> own.name().equals(name))
                .findFirst()
                .or(() -> declared()
                        .filter(own -> isMeant(own.name(), name, text))
                        .findFirst());
        if (meant.isPresent()) {
            boolean declinesPreview =
                    Previews.isName(name) && meant.get().given().isEmpty();
            if (!declinesPreview && !meant.get().agreesWith(text)) {
                throw ProblemException.badRequest(
                        AdminRequest.truncate(name), meant.get().form());
            }
        } else if (narrows(name) && !text.isEmpty() && !Synonyms.isSortOrder(name, text)) {
            throw ProblemException.badRequest(name, "error.no-such-filter");
        }
    }

    private static boolean isMeant(String own, String name, String text) {
        // Callers tag their requests with source=cron and the like, which does not mean an account.
        return !Synonyms.isSortOrder(name, text)
                && Synonyms.of(own).stream()
                        .filter(known -> known.equals(own) || !known.equals("source"))
                        .anyMatch(known -> known.length() < SLIP_LENGTH_MIN
                                ? known.equalsIgnoreCase(name)
                                : Suggestion.isSlip(AdminRequest.truncate(name).replace("[]", ""), known));
    }

    private boolean narrows(String name) {
        return Synonyms.PERIOD_END.contains(name)
                || (FILTERS.contains(name)
                        && fields.stream().anyMatch(field -> JsonBody.has(field, Input.Rule.FILTER)));
    }

    /** Refuses any spelling of a request for a preview, unless the route's own flag for that is set too. */
    private void checkPreview(String name, String text) {
        if (!Previews.isName(name) || Previews.isDeclined(text)) {
            return;
        }
        Optional<Declared> offered =
                declared().filter(own -> own.name().equals(Previews.DRY_RUN)).findFirst();
        if (offered.filter(own -> own.agreesWith(text)).isEmpty()) {
            throw ProblemException.badRequest(
                    AdminRequest.truncate(name),
                    offered.map(Declared::form)
                            .or(() -> route.doc().preview().map(form -> Sentence.of("error.preview-elsewhere", form)))
                            .orElse(Sentence.of("error.no-preview")));
        }
    }

    private void checkBody() {
        Optional<Class<?>> strict =
                route.doc().body().filter(type -> !type.isAnnotationPresent(JsonIgnoreProperties.class));
        body.forEach((name, texts) -> texts.forEach(text -> {
            Optional<RecordComponent> own = fields.stream()
                    .filter(field -> field.getName().equals(name))
                    .findFirst();
            if (own.isEmpty()) {
                checkUnknownField(name, text);
            } else if (strict.isEmpty() && !text.isEmpty()) {
                var _ = JsonBody.typeOf(own.get()).read(name, text);
            }
        }));
        strict.ifPresent(call::body);
    }

    /**
     * Refuses an undeclared body field only if it asks for a preview, is a filter, or resembles a query parameter that
     * is not plain text. Upload libraries add text fields of their own, such as a file's name.
     */
    private void checkUnknownField(String name, String text) {
        checkPreview(name, text);
        if (route.doc().query().values().stream()
                        .anyMatch(own -> !own.type().equals(ValueType.TEXT) && isMeant(own.name(), name, text))
                || (fields.isEmpty() && narrows(name))) {
            checkUnknown(name, text);
        }
    }

    /** A form's fields may follow its file, so they are checked once that is saved. */
    private Upload checkedUpload() {
        Upload upload = call.upload();
        return new Upload(
                upload.fields(),
                folder -> {
                    Map<Path, String> files = upload.content().saveIn(folder);
                    upload.fields().forEach(this::checkUnknownField);
                    return files;
                },
                upload.release());
    }

    private Stream<Declared> declared() {
        Stream<Declared> inQuery = route.doc().query().values().stream()
                .map(own -> new Declared(
                        own.name(),
                        own.type(),
                        texts(query, own.name()),
                        own.use() != Parameter.Use.NOT_EMPTY,
                        Sentence.of("error.belongs-in-query", own.name())));
        Stream<Declared> inBody = fields.stream()
                .map(own -> new Declared(
                        own.getName(),
                        JsonBody.typeOf(own),
                        texts(body, own.getName()),
                        JsonBody.mayBeEmpty(own),
                        Sentence.of("error.belongs-in-body", own.getName())));
        Stream<Declared> inPath = route.names().stream()
                .map(own -> new Declared(
                        own,
                        ValueType.TEXT,
                        List.of(call.path(own)),
                        true,
                        Sentence.of("error.belongs-in-path", route.pattern())));
        return Stream.of(inQuery, inBody, inPath).flatMap(place -> place);
    }

    private static List<String> texts(Map<String, List<String>> given, String name) {
        return Synonyms.of(name).stream()
                .flatMap(each -> given.getOrDefault(each, List.of()).stream())
                .toList();
    }
}
