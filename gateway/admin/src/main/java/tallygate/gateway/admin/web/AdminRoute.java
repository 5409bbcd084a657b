package tallygate.gateway.admin.web;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.identity.Permission;

/**
 * A page, form target or API operation. The OpenAPI document and the role matrix test are generated from these.
 *
 * @param pattern a path whose segments may be {@code {names}}
 * @param doc what it takes and returns, used under {@code /api/} only
 * @param isUpload the action streams the body from {@link AdminRequest#upload}
 */
public record AdminRoute(String method, String pattern, Access access, Doc doc, Action action, boolean isUpload) {

    /** The response type of a route that streams {@code text/csv}. */
    public record Csv() {}

    /** The response type of a route whose results and own errors are {@code text/plain}. */
    public record Text() {}

    /** The response type of a route that streams a workbook, one of its sheets as CSV, or a zip of them. */
    public record Workbook() {}

    /** Handles a request; may block. */
    @FunctionalInterface
    public interface Action {
        AdminResponse handle(AdminRequest call);
    }

    /**
     * Access rules.
     *
     * @param needs empty for a public route
     * @param alternatives permissions that admit a caller too
     * @param requiresConfirmation users need a recent password confirmation
     * @param isShownOnce the response contains a secret and must not be stored
     */
    public record Access(
            Optional<Permission> needs,
            List<Permission> alternatives,
            boolean requiresConfirmation,
            boolean isShownOnce) {
        public static final Access OPEN = new Access(Optional.empty(), List.of(), false, false);

        static Access of(Permission needs) {
            return new Access(Optional.of(needs), List.of(), false, false);
        }

        public boolean admits(Predicate<Permission> holds) {
            return needs.isEmpty()
                    || holds.test(needs.get())
                    || alternatives.stream().anyMatch(holds);
        }
    }

    /**
     * What {@link InputCheck} enforces and the OpenAPI document describes.
     *
     * @param summaryKey a key of the message bundle {@code api}
     * @param query the query parameters by name
     * @param body the record that is read from the request, if any
     * @param responseType the response record, if any
     * @param isList the response is a page of them
     * @param otherResponses records that it may return instead, by status
     * @param preview the call that shows what this write would do, unless that is its own {@code dryRun}
     */
    public record Doc(
            String summaryKey,
            Map<String, Parameter<?>> query,
            Optional<Class<?>> body,
            Optional<Class<?>> responseType,
            boolean isList,
            Map<Integer, Class<?>> otherResponses,
            Optional<String> preview) {
        public Doc {
            query = new LinkedHashMap<>(query);
        }

        public String summary(Language language) {
            return Messages.of("api", language).get(summaryKey);
        }
    }

    public static AdminRoute get(String pattern, Permission needs, String summaryKey, Action action) {
        return of("GET", pattern, Access.of(needs), summaryKey, action);
    }

    public static AdminRoute post(String pattern, Permission needs, String summaryKey, Action action) {
        return of("POST", pattern, Access.of(needs), summaryKey, action);
    }

    /** A console page, which the OpenAPI document omits. */
    public static AdminRoute get(String pattern, Permission needs, Action action) {
        return get(pattern, needs, "", action);
    }

    /** The target of a console form. */
    public static AdminRoute post(String pattern, Permission needs, Action action) {
        return post(pattern, needs, "", action);
    }

    /** A route that needs no authentication. */
    public static AdminRoute open(String method, String pattern, String summaryKey, Action action) {
        return of(method, pattern, Access.OPEN, summaryKey, action);
    }

    private static AdminRoute of(String method, String pattern, Access access, String summaryKey, Action action) {
        Doc doc = new Doc(summaryKey, Map.of(), Optional.empty(), Optional.empty(), false, Map.of(), Optional.empty());
        return new AdminRoute(method, pattern, access, doc, action, false);
    }

    /** Also admits callers with one of these permissions. The action decides what each may do. */
    public AdminRoute alsoFor(List<Permission> alternatives) {
        var wider = new Access(access.needs(), alternatives, access.requiresConfirmation(), access.isShownOnce());
        return new AdminRoute(method, pattern, wider, doc, action, isUpload);
    }

    /**
     * Marks a call that the merchant's own services make. It admits {@link Permission#SHOP}, and has no rate limit for
     * a valid token. Its action must be safe to repeat, even while it is running.
     */
    public AdminRoute forShop() {
        return alsoFor(List.of(Permission.SHOP));
    }

    public boolean isShopCall() {
        return access.alternatives().contains(Permission.SHOP);
    }

    /** Requires a recent password confirmation from users. */
    public AdminRoute requiringConfirmation() {
        return new AdminRoute(
                method,
                pattern,
                new Access(access.needs(), access.alternatives(), true, access.isShownOnce()),
                doc,
                action,
                isUpload);
    }

    /** The response contains a secret and must not be stored. */
    public AdminRoute shownOnce() {
        return new AdminRoute(
                method,
                pattern,
                new Access(access.needs(), access.alternatives(), access.requiresConfirmation(), true),
                doc,
                action,
                isUpload);
    }

    boolean isShownOnce() {
        return access.isShownOnce();
    }

    /** Streams the request body to the action. */
    public AdminRoute uploads() {
        return new AdminRoute(method, pattern, access, doc, action, true);
    }

    public AdminRoute query(Parameter<?>... parameters) {
        Map<String, Parameter<?>> more = new LinkedHashMap<>(doc.query());
        Stream.of(parameters).forEach(parameter -> more.put(parameter.name(), parameter));
        return with(new Doc(
                doc.summaryKey(),
                more,
                doc.body(),
                doc.responseType(),
                doc.isList(),
                doc.otherResponses(),
                doc.preview()));
    }

    public AdminRoute body(Class<?> type) {
        return with(new Doc(
                doc.summaryKey(),
                doc.query(),
                Optional.of(type),
                doc.responseType(),
                doc.isList(),
                doc.otherResponses(),
                doc.preview()));
    }

    public AdminRoute responseType(Class<?> type) {
        return with(new Doc(
                doc.summaryKey(),
                doc.query(),
                doc.body(),
                Optional.of(type),
                false,
                doc.otherResponses(),
                doc.preview()));
    }

    /** Declares that the response is a list of this type that always has only one page. */
    public AdminRoute lists(Class<?> type) {
        String meaning = "has no effect: this list has one page";
        return pages(type, Parameter.text("after", meaning).as(Parameter.Use.UNUSED))
                .query(Parameter.of("limit", ValueType.WHOLE, meaning).as(Parameter.Use.UNUSED));
    }

    /** Declares that the response is one page of a list of this type, selected by a limit and the given cursor. */
    public AdminRoute pages(Class<?> type, Parameter<?> after) {
        return with(new Doc(
                        doc.summaryKey(),
                        doc.query(),
                        doc.body(),
                        Optional.of(type),
                        true,
                        doc.otherResponses(),
                        doc.preview()))
                .query(Parameter.LIMIT, after);
    }

    public AdminRoute orResponds(int status, Class<?> type) {
        Map<Integer, Class<?>> more = new TreeMap<>(doc.otherResponses());
        more.put(status, type);
        return with(new Doc(
                doc.summaryKey(), doc.query(), doc.body(), doc.responseType(), doc.isList(), more, doc.preview()));
    }

    public AdminRoute previewedBy(String call) {
        return with(new Doc(
                doc.summaryKey(),
                doc.query(),
                doc.body(),
                doc.responseType(),
                doc.isList(),
                doc.otherResponses(),
                Optional.of(call)));
    }

    private AdminRoute with(Doc changed) {
        return new AdminRoute(method, pattern, access, changed, action, isUpload);
    }

    public boolean isApi() {
        return pattern.startsWith("/api/");
    }

    public boolean isWrite() {
        return !method.equals("GET");
    }

    /** Names in the pattern, from left to right. */
    List<String> names() {
        List<String> names = new ArrayList<>();
        for (String segment : pattern.split("/", -1)) {
            if (segment.startsWith("{")) {
                names.add(segment.substring(1, segment.length() - 1));
            }
        }
        return names;
    }
}
