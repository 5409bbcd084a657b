package tallygate.gateway.task.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.TaskQuery;

/** A task query as conditions, with the values of their parameters. */
record TaskFilter(List<String> conditions, List<Object> values) {
    static TaskFilter of(TaskQuery query) {
        TaskFilter filter = new TaskFilter(new ArrayList<>(), new ArrayList<>());
        filter.add("t.id < ?", before(query));
        filter.add("t.id >= ?", query.from().map(TaskIds::firstOf).orElse(0L));
        if (!query.statuses().isEmpty()) {
            filter.addIn(
                    "t.status",
                    query.statuses().stream().sorted().map(TaskStatus::code).toList());
        }
        query.route().ifPresent(route -> filter.add("t.route = ?", route));
        query.endpoint().ifPresent(endpoint -> filter.add("t.endpoint = ?", endpoint));
        query.bizId().ifPresent(id -> filter.add("t.biz_id = ?", IdColumns.column(id)));
        query.eventId().ifPresent(id -> filter.add("t.event_id = ?", IdColumns.column(id)));
        return filter;
    }

    /** The id at which the scan starts. */
    static long before(TaskQuery query) {
        return Math.min(
                query.before().map(TaskId::value).orElse(Long.MAX_VALUE),
                query.to().map(TaskIds::firstOf).orElse(Long.MAX_VALUE));
    }

    void downTo(TaskId last) {
        add("t.id >= ?", last);
    }

    /** @param sources an empty list matches nothing */
    void ofSources(List<byte[]> sources) {
        addIn("t.source", sources.isEmpty() ? List.of(new byte[0]) : sources);
    }

    private void add(String condition, Object value) {
        conditions.add(condition);
        values.add(value);
    }

    /** The lists are short, so there are few distinct statements. */
    private void addIn(String column, List<?> any) {
        conditions.add(column + " IN (" + String.join(", ", Collections.nCopies(any.size(), "?")) + ")");
        values.addAll(any);
    }
}
