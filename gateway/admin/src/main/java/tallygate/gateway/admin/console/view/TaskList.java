package tallygate.gateway.admin.console.view;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.admin.api.ReceivedRange;
import tallygate.gateway.admin.api.SearchApi;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.operations.FailureGroups;
import tallygate.gateway.operations.FoundTasks;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.task.TaskState;

/** The filters of the list of deliveries and one page of results. */
public record TaskList(String headline, Filters filters, ConfigSummary config, FoundTasks found, boolean hasBefore) {
    public static final String FAILED = "/tasks?status=failed";

    private static final int ERROR_MAX = 100;
    private static final DateTimeFormatter FIELD = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss");
    /** The codes of the time range filter. */
    public static final List<String> RANGES = List.of("15m", "1h", "24h", "7d", "30d");

    /** The first stands for all. */
    public static final List<String> STATUSES = Stream.concat(
                    Stream.of(""), Stream.of(TaskState.values()).map(state -> TaskView.statusCode(state.word())))
            .toList();

    private static final List<String> TABS =
            List.of("", "pending", "held", "failed", TaskView.statusCode(TaskState.DELIVERED.word()));

    /** The filters that the list folds away. */
    private static final List<String> ADVANCED =
            List.of("endpoint", "provider", "error", "eventType", "orderPrefix", "from", "to");

    /**
     * The filters that are set, by parameter name. {@code q} is an exact id, and {@code attempted} a range
     * {@code FROM/TO} of delivery attempts, to which the history charts link. The other times are those of arrival.
     */
    public record Filters(Map<String, String> named) {
        /**
         * Reads query parameters or form fields. Times become instants, so that a shared URL means the same in every
         * zone.
         */
        public static Filters of(Function<String, Optional<String>> fields, PageContext context) {
            Map<String, String> named = new LinkedHashMap<>();
            Stream.concat(Stream.of("q", "status", "route", "range", "attempted"), ADVANCED.stream())
                    .forEach(name -> fields.apply(name)
                            .map(String::strip)
                            .filter(value -> !value.isEmpty())
                            .ifPresent(value -> named.put(name, value)));
            named.computeIfPresent(
                    "from", (_, at) -> ReceivedRange.from(at, context.zone()).toString());
            named.computeIfPresent(
                    "to", (_, at) -> ReceivedRange.to(at, context.zone()).toString());
            if (named.containsKey("from")
                    || named.containsKey("to")
                    || !RANGES.contains(named.getOrDefault("range", ""))) {
                named.remove("range");
            }
            // No filter is shown that does not apply.
            if (named.containsKey("q")) {
                named.keySet().retainAll(List.of("q"));
            } else if (named.containsKey("attempted")) {
                named.keySet().retainAll(List.of("attempted", "route", "endpoint"));
            }
            return new Filters(named);
        }

        public Optional<String> find(String name) {
            return Optional.ofNullable(named.get(name));
        }

        public String get(String name) {
            return find(name).orElse("");
        }

        /** An empty value removes the filter. */
        public Filters with(String name, String value) {
            Map<String, String> changed = new LinkedHashMap<>(named);
            changed.put(name, value);
            changed.remove(name, "");
            return new Filters(changed);
        }

        public TaskSearch.Filter toSearchFilter() {
            return SearchApi.filter(this::find);
        }

        public TaskSearch.Span span(PageContext context) {
            if (named.containsKey("attempted")) {
                List<String> ends = List.of(get("attempted").split("/", 2));
                return new TaskSearch.Span(
                        Optional.of(ReceivedRange.from(ends.getFirst(), context.zone())),
                        Optional.of(ReceivedRange.to(ends.getLast(), context.zone())),
                        true);
            }
            return named.containsKey("range")
                    ? ReceivedRange.within(get("range"), context.now())
                    : ReceivedRange.between(
                            find("from").map(Instant::parse), find("to").map(Instant::parse));
        }

        /** An id in the search field overrides the other filters. */
        public boolean selectsFailed() {
            return get("status").equals("failed") && get("q").isEmpty();
        }

        /** The list of this cause's tasks. */
        public String addressOf(FailureGroups.Cause cause) {
            String message = cause.message()
                    .english()
                    .codePoints()
                    .limit(ERROR_MAX)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            return with("route", cause.route()).with("error", message).listAddress(false);
        }

        public String listAddress(boolean isReplay) {
            return with("replay", isReplay ? "true" : "").address("/tasks");
        }

        public boolean mayReplay() {
            return get("q").isEmpty() && get("attempted").isEmpty();
        }

        public boolean hasAdvanced() {
            return ADVANCED.stream().anyMatch(named::containsKey);
        }

        public String address(String path) {
            return named.isEmpty()
                    ? path
                    : named.entrySet().stream()
                            .map(filter -> filter.getKey() + "=" + LocalUrls.encode(filter.getValue()))
                            .collect(Collectors.joining("&", path + "?", ""));
        }
    }

    /** The values that the route, endpoint or provider filter offers, always including the selected one. */
    public List<String> choices(String name) {
        Stream<String> configured = name.equals("route")
                ? config.routes().stream().map(route -> route.name())
                : config.endpoints().stream()
                        .map(endpoint -> name.equals("provider") ? endpoint.provider() : endpoint.name());
        return Stream.concat(configured, filters.find(name).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** The usual states, and the chosen one. */
    public List<String> tabs() {
        return STATUSES.stream()
                .filter(status -> TABS.contains(status) || status.equals(filters.get("status")))
                .toList();
    }

    public List<TaskView> tasks() {
        return found.tasks().stream().map(TaskView::of).toList();
    }

    /** Failed tasks are listed, and the reader may retry them. */
    public boolean canPick(PageContext context) {
        return filters.selectsFailed() && !tasks().isEmpty() && context.may("operate");
    }

    /** Pending tasks are listed, some of them on hold, and the reader may release them. */
    public boolean canRelease(PageContext context) {
        return List.of("pending", "held").contains(filters.get("status"))
                && context.may("operate")
                && tasks().stream().anyMatch(TaskList::isOnHold);
    }

    /** The word of the tab that names the task's state. */
    public static String stateOf(TaskView task) {
        return TaskView.statusCode(task.endReason().orElse(task.holdReason().isPresent() ? "held" : task.status()));
    }

    public static boolean isOnHold(TaskView task) {
        return task.waits().filter("held"::equals).isPresent();
    }

    /** Formatted for a form field, in the user's zone. */
    public String timeField(PageContext context, String name) {
        return filters.find(name)
                .map(at -> FIELD.format(Instant.parse(at).atZone(context.zone())))
                .orElse("");
    }
}
