package tallygate.gateway.admin.console.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.gateway.saga.store.SagaAdminStore;

/** The steps of a saga as a diagram: forward above, compensation below. */
public final class SagaSteps {
    private static final Pattern REQUEST = Pattern.compile("(:c)?:s(\\d{1,4})$");

    private SagaSteps() {}

    /**
     * One direction of a step.
     *
     * @param sign idle when nothing was sent
     */
    public record Box(String sign, String name, String text) {}

    public record Step(int number, Box forward, Box back) {}

    /** @param lines of the saga's timeline, oldest first */
    public static List<Step> of(PageContext context, List<SagaAdminStore.Line> lines, SagaAdminStore.Outlook outlook) {
        Map<Integer, Box> forward = new TreeMap<>();
        Map<Integer, Box> back = new TreeMap<>();
        for (SagaAdminStore.Line line : lines) {
            Matcher request = REQUEST.matcher(line.request());
            // Lines without a step name record single calls, not the status of a step.
            if (!line.step().isEmpty() && request.find()) {
                int step = Integer.parseInt(request.group(2));
                Map<Integer, Box> way = request.group(1) == null ? forward : back;
                // A request's status may have the time of its first send, and then either line can come first.
                if (!line.what().equals("sent") || !way.containsKey(step)) {
                    way.put(step, box(context, line));
                }
            }
        }
        outlook.steps()
                .forEach(step -> forward.putIfAbsent(
                        step.seq(), new Box("idle", step.name(), context.text("saga.not-started"))));
        List<Step> steps = new ArrayList<>();
        forward.forEach((number, box) -> steps.add(new Step(
                number,
                box,
                back.getOrDefault(number, new Box("idle", context.text("saga.no-compensation-sent"), "")))));
        return steps;
    }

    /** Which step failed and which were undone for it; empty unless both happened. */
    public static Optional<String> rollback(PageContext context, List<Step> steps) {
        List<String> undone = steps.reversed().stream()
                .filter(step -> step.back().sign().equals("compensated"))
                .map(step -> step.forward().name())
                .toList();
        return steps.stream()
                .map(Step::forward)
                .filter(box -> box.sign().equals("failed") && !undone.isEmpty())
                .findFirst()
                .map(failed -> context.text(
                        "saga.rolled-back",
                        failed.name(),
                        failed.text(),
                        String.join(context.text("common.comma"), undone)));
    }

    private static Box box(PageContext context, SagaAdminStore.Line line) {
        String sign = switch (line.what()) {
            case "done" -> "success";
            case "failed" -> "failed";
            case "compensated" -> "compensated";
            case "compensation-failed" -> "dead";
            case "unknown" -> "unknown";
            default -> "processing";
        };
        String word = word(context, line.what());
        return new Box(
                sign,
                line.step(),
                line.detail().isEmpty()
                        ? word
                        : context.text("saga.with-detail", word, SagaWording.error(context, line.detail())));
    }

    /** The label of a timeline entry, which may be an operator's action. */
    public static String word(PageContext context, String what) {
        return switch (what) {
            case "waits" -> context.text("saga.waiting");
            case "sent" -> context.text("saga.sent");
            case "done" -> context.text("common.completed");
            case "failed" -> context.text("saga.failed");
            case "compensated" -> context.text("saga.compensated");
            case "compensation-failed" -> context.text("saga.compensation-failed");
            case "unknown" -> context.text("saga.no-response");
            case "call" -> context.text("saga.called");
            case "ask" -> context.text("saga.result-queried");
            case "result" -> context.text("saga.result-received");
            case "turn" -> context.text("saga.compensation-started");
            case "held" -> context.text("saga.on-hold");
            default -> context.label("event", what);
        };
    }
}
