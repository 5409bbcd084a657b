package tallygate.gateway.admin.console;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.SagasApi;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.PaymentWording;
import tallygate.gateway.admin.console.view.SagaSteps;
import tallygate.gateway.admin.console.view.SagaWording;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.store.SagaAdminStore;

/**
 * The console's pages of sagas and their <em>dead letters</em>, which are requests to participants that ran out of
 * retries. A <em>held</em> saga neither continues nor rolls back until an operator acts.
 */
public final class SagaPages {
    private static final int ROWS = 50;
    private static final int DEAD_LETTERS_MAX = 200;

    private final Views views;
    private final SagaAdminStore store;
    private final ApprovalStore approvals;
    private final Function<String, PaymentFeed> feeds;

    /** @param feeds by the name of a definition */
    public SagaPages(Views views, SagaAdminStore store, ApprovalStore approvals, Function<String, PaymentFeed> feeds) {
        this.feeds = feeds;
        this.views = views;
        this.store = store;
        this.approvals = approvals;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/sagas", Permission.READ, this::sagas),
                AdminRoute.get("/sagas/{id}", Permission.READ, this::saga),
                AdminRoute.post("/sagas/{id}/compensate", Permission.OPERATE, this::compensate)
                        .requiringConfirmation(),
                AdminRoute.post("/sagas/{id}/settle", Permission.OPERATE, this::settle)
                        .requiringConfirmation(),
                AdminRoute.post("/sagas/{id}/rerun", Permission.OPERATE, this::rerun)
                        .requiringConfirmation(),
                AdminRoute.post("/sagas/{id}/accept-rollback", Permission.OPERATE, this::acceptRollback),
                AdminRoute.post("/sagas/{id}/retry", Permission.OPERATE, this::retrySaga),
                AdminRoute.post("/dead-letters/retry", Permission.OPERATE, this::retryListed),
                AdminRoute.post("/dead-letters/{request}/retry", Permission.OPERATE, this::retry),
                AdminRoute.post("/dead-letters/{request}/skip", Permission.OPERATE, this::skip)
                        .requiringConfirmation(),
                AdminRoute.get("/dead-letters", Permission.READ, this::deadLetters));
    }

    private AdminResponse sagas(AdminRequest call) {
        PageContext context = views.context(call);
        long after = call.beforeId();
        Optional<String> order = call.query("order").filter(text -> !text.isBlank());
        Optional<SagaStatus> wanted = call.query("status").flatMap(SagaPages::state);
        boolean isOfHeld = call.query("status").equals(Optional.of("held"));
        boolean isFiltered = isOfHeld || wanted.isPresent() || order.isPresent();
        List<SagaAdminStore.Row> found = isOfHeld
                ? store.open(ROWS).held()
                : store.list(wanted, order, after == Long.MAX_VALUE ? 0 : after, ROWS + 1);
        List<Row> rows = new ArrayList<>();
        for (SagaAdminStore.Row saga : found.subList(0, Math.min(ROWS, found.size()))) {
            rows.add(new Row(
                    saga.id().value(),
                    SagaWording.address(saga.id()),
                    Cell.of(saga.type() + " " + saga.version(), saga.id().value()),
                    // People pick a saga by its order. The saga's page links to that.
                    saga.bizId().isEmpty()
                            ? Cell.of("–")
                            : Cell.link(context.shortened(saga.bizId()), SagaWording.address(saga.id())),
                    SagaWording.state(context, saga),
                    Cell.of(Integer.toString(saga.step())),
                    Cell.of(context.ago(saga.updatedAt()))));
        }
        int letters = context.waiting().deadLetters();
        Listing list = new Listing(context, context.text("common.sagas"), context.text("saga.lead"), rows)
                .columns("common.saga", "common.order", "common.status", "saga.step", "saga.updated")
                .whenEmpty(
                        isFiltered ? "saga.none-matches" : "saga.no-saga-yet",
                        isFiltered ? "saga.remove-filter" : "saga.route-saga-starts-one")
                .filter(context.text("common.order"), "order", order.orElse(""), List.of())
                .nextPage(
                        found.size() > ROWS
                                ? call.nextPageUrl(found.get(ROWS - 1).row(), "order", "status")
                                : "");
        for (SagaStatus status : List.of(
                SagaStatus.RUNNING, SagaStatus.COMPENSATING, SagaStatus.COMPENSATED, SagaStatus.COMPENSATION_FAILED)) {
            if (wanted.filter(status::equals).isEmpty()) {
                list.link(SagaWording.status(context, status), "/sagas?status=" + word(status));
            }
        }
        if (!isOfHeld) {
            list.link(context.text("saga.on-hold"), "/sagas?status=held");
        }
        if (isFiltered) {
            list.link(context.text("common.all"), "/sagas");
        }
        list.link(context.text("saga.dead-letters-label", letters), "/dead-letters");
        return views.table(call, list);
    }

    private static String word(SagaStatus status) {
        return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static Optional<SagaStatus> state(String word) {
        return Arrays.stream(SagaStatus.values())
                .filter(status -> word(status).equals(word))
                .findFirst();
    }

    private static Cell order(PageContext context, String order) {
        return order.isEmpty() ? Cell.of("–") : Cell.link(context.shortened(order), PaymentWording.address(order));
    }

    private AdminResponse saga(AdminRequest call) {
        PageContext context = views.context(call);
        SagaAdminStore.Row saga =
                store.find(id(call)).orElseThrow(() -> ProblemException.notFound("error.saga-not-found"));
        List<SagaAdminStore.Line> lines = store.timeline(saga.id());
        SagaAdminStore.Outlook outlook = store.outlook(saga, feeds.apply(saga.type()));
        List<SagaSteps.Step> steps = SagaSteps.of(context, lines, outlook);
        List<Row> rows = lines.stream()
                .map(line -> new Row(
                        "",
                        "",
                        Cell.of(context.time(line.at())),
                        Cell.of(SagaSteps.word(context, line.what()), line.who()),
                        Cell.of(line.step(), namingRequests(context, saga, line.request())),
                        Cell.of(
                                SagaWording.outcome(context, namingRequests(context, saga, line.outcome())),
                                SagaWording.error(context, line.detail()))))
                .toList();
        Cell state = SagaWording.state(context, saga);
        Listing list = new Listing(
                        context,
                        title(context, saga, outlook),
                        state.text() + " · " + saga.type() + " · "
                                + context.text("saga.saga-named", saga.id().value()),
                        rows)
                .columns("common.time", "common.event", "saga.step", "saga.outcome")
                .emptyText(context.text("saga.nothing-happened-yet"), "")
                .parent(context.text("common.sagas"), "/sagas")
                .note(
                        switch (saga.status()) {
                            case COMPENSATED ->
                                SagaSteps.rollback(context, steps).orElse(state.more());
                            case COMPENSATION_FAILED ->
                                failedUndoings(context, saga).orElse(state.more());
                            default -> state.more();
                        },
                        saga.waitsUntil().isPresent() ? "" : "wait");
        if (!saga.bizId().isEmpty()) {
            list.link(context.text("order.open"), PaymentWording.address(saga.bizId()));
        }
        Optional<SagaAdminStore.Row> rerun = store.find(saga.id().rerun());
        if (rerun.isPresent()) {
            list.link(
                    context.text("saga.open-rerun"),
                    SagaWording.address(rerun.get().id()));
        } else if (context.may("operate")) {
            addActions(context, list, saga, lines, outlook.mayCompensate());
        }
        return views.page(call, "saga", Map.of("list", list, "steps", steps, "payment", outlook.payment()));
    }

    /** The errors of the failed compensations. The saga's own error is only the one that began the rollback. */
    private Optional<String> failedUndoings(PageContext context, SagaAdminStore.Row saga) {
        return store.openDeadLetters(saga.id()).stream()
                .filter(SagaPages::isUndoing)
                .map(letter -> context.text("saga.undo-failed", letter.step(), context.text(letter.error())))
                .reduce((one, other) -> one + " " + other);
    }

    /** True for a compensation, whose request id has the form {@code SAGA:c:s3}. */
    private static boolean isUndoing(SagaAdminStore.Letter letter) {
        return letter.requestId().contains(":c:");
    }

    /** Only a saga that awaits a payment has an amount. */
    private static String title(PageContext context, SagaAdminStore.Row saga, SagaAdminStore.Outlook outlook) {
        String order = saga.bizId().isEmpty() ? saga.type() : PaymentWording.orderName(context, saga.bizId());
        return outlook.payment()
                .map(SagaAdminStore.AwaitedPayment::price)
                .map(price -> order + " · " + context.money(price.minor(), price.currency()))
                .orElse(order);
    }

    /** Puts words in place of the saga's request ids, such as {@code ID:c:s3}. */
    private static String namingRequests(PageContext context, SagaAdminStore.Row saga, String text) {
        return Pattern.compile(Pattern.quote(saga.id().value()) + ":(c:)?s(\\d+)")
                .matcher(text)
                .replaceAll(request -> context.text(
                        request.group(1) == null ? "saga.request-of-step" : "saga.compensation-of-step",
                        request.group(2)));
    }

    /**
     * Offers what the saga's state allows: retrying or skipping dead letters, rolling back a running saga, marking a
     * failed rollback as done by hand, and running a rolled-back saga again.
     */
    private void addActions(
            PageContext context,
            Listing list,
            SagaAdminStore.Row saga,
            List<SagaAdminStore.Line> lines,
            boolean mayCompensate) {
        String path = SagaWording.address(saga.id()) + "/";
        List<SagaAdminStore.Letter> letters = store.openDeadLetters(saga.id());
        if (!letters.isEmpty() || saga.isHeld()) {
            list.choice(context.text("saga.retry-now"), context.text("saga.retry-hint"), path + "retry");
        }
        for (SagaAdminStore.Letter letter : letters) {
            list.choice(
                    context.text(
                            isUndoing(letter) ? "saga.skip-undo" : "saga.skip-named", context.shortened(letter.step())),
                    context.text("saga.skip-hint") + queueWarning(context, List.of(letter), lines),
                    "/dead-letters/" + LocalUrls.encode(letter.requestId()) + "/skip",
                    Listing.Field.text(context.text("common.reason"), "reason"));
        }
        switch (saga.status()) {
            case CREATED, RUNNING -> {
                // The operator must first check that the last step took no effect. The field "checked" ties that check
                // to the state which this page shows.
                if (mayCompensate && saga.isHeld()) {
                    list.choice(
                            context.text("saga.compensate"),
                            context.text("saga.compensate-hint") + queueWarning(context, letters, lines),
                            path + "compensate",
                            Listing.Field.preset("", "checked", saga.updatedAt().toString()),
                            Listing.Field.text(context.text("common.reason"), "reason"));
                } else if (mayCompensate) {
                    addAction(context, list, context.text("saga.compensate"), path + "compensate");
                }
            }
            case COMPENSATION_FAILED ->
                list.choice(
                        context.text("saga.mark-compensated"),
                        context.text("order.final") + queueWarning(context, letters, lines),
                        path + "settle",
                        Listing.Field.text(context.text("common.reason"), "reason"));
            case COMPENSATED -> {
                offerRerun(context, list, saga.id());
                if (store.awaitsReview(saga.id())) {
                    addAction(context, list, context.text("saga.accept-rollback"), path + "accept-rollback");
                }
            }
            case COMPLETED, COMPENSATING -> {}
        }
    }

    /**
     * A warning that one of these requests may still be queued and take effect after the operator has acted. Empty
     * unless a broker or a participant has accepted one of them.
     */
    private static String queueWarning(
            PageContext context, List<SagaAdminStore.Letter> letters, List<SagaAdminStore.Line> lines) {
        List<String> requests =
                letters.stream().map(SagaAdminStore.Letter::requestId).toList();
        // A result counts too, since it can arrive before the message was recorded as accepted.
        boolean mayBeQueued = lines.stream()
                .anyMatch(line -> requests.contains(line.request())
                        && (line.outcome().equals("accepted") || line.what().equals("result")));
        return mayBeQueued ? " " + context.text("common.may-be-queued") : "";
    }

    static void offerRerun(PageContext context, Listing list, SagaId saga) {
        list.choice(
                context.text("saga.run-again"),
                context.text("saga.run-again-hint"),
                SagaWording.address(saga) + "/rerun",
                Listing.Field.text(context.text("common.reason"), "reason"));
    }

    private static SagaId id(AdminRequest call) {
        String id = call.path("id");
        if (!id.matches("[A-Za-z0-9_-]{1," + SagaId.LENGTH_MAX + "}")) {
            throw ProblemException.notFound("error.saga-not-found");
        }
        return new SagaId(id);
    }

    private static void addAction(PageContext context, Listing list, String title, String action) {
        list.form(title, action, title, Listing.Field.text(context.text("common.reason"), "reason"));
    }

    private AdminResponse toResponse(AdminRequest call, String key, SagaAdminStore.ActionResult result, String path) {
        return switch (result) {
            case MADE -> Notice.done(key).showOn(call, path);
            case STALE -> throw ProblemException.conflict("error.wrong-status");
            case MISSING -> throw ProblemException.notFound("error.saga-request-not-found");
        };
    }

    private AdminResponse compensate(AdminRequest call) {
        SagaId id = id(call);
        boolean isChecked = store.find(id)
                .filter(saga -> call.forms("checked").stream().anyMatch(saga::isUnchangedSince))
                .isPresent();
        SagaAdminStore.ActionResult result = isChecked
                ? store.compensateAfterCheck(id, call.actor(), call.formReason())
                : store.compensate(id, call.actor(), call.formReason());
        if (result == SagaAdminStore.ActionResult.STALE) {
            throw ProblemException.conflict("error.saga-cannot-roll-back");
        }
        return toResponse(call, "notice.compensating", result, "/sagas/" + LocalUrls.encode(id.value()));
    }

    private AdminResponse rerun(AdminRequest call) {
        SagaId id = id(call);
        return toResponse(
                call, "notice.saga-rerun", store.rerun(id, call.actor(), call.formReason()), "/sagas/" + id.rerun());
    }

    private AdminResponse acceptRollback(AdminRequest call) {
        SagaId id = id(call);
        return toResponse(
                call,
                "notice.rollback-accepted",
                store.acceptRollback(id, call.actor(), call.formReason()),
                "/sagas/" + id);
    }

    private AdminResponse settle(AdminRequest call) {
        SagaId id = id(call);
        OptionalLong pending = SagasApi.settle(store, approvals, call, id, call.formReason());
        return Notice.done(pending.isPresent() ? "notice.awaits-approval" : "notice.executed")
                .showOn(
                        call,
                        pending.isPresent()
                                ? "/approvals/" + pending.getAsLong()
                                : "/sagas/" + LocalUrls.encode(id.value()));
    }

    private AdminResponse retry(AdminRequest call) {
        return toResponse(
                call,
                "notice.retried",
                store.retry(call.path("request"), call.actor(), retryReason(call)),
                "/dead-letters");
    }

    private AdminResponse retrySaga(AdminRequest call) {
        SagaId id = id(call);
        return toResponse(
                call,
                "notice.retried",
                store.retryDeadLetters(id, call.actor(), retryReason(call)),
                SagaWording.address(id));
    }

    private AdminResponse retryListed(AdminRequest call) {
        SagaAdminStore.Open open = store.open(DEAD_LETTERS_MAX);
        List<SagaId> sagas = Stream.concat(
                        open.letters().stream().map(SagaAdminStore.Letter::saga),
                        heldWithoutLetter(open).map(SagaAdminStore.Row::id))
                .distinct()
                .toList();
        int retried = 0;
        for (SagaId saga : sagas) {
            if (store.retryDeadLetters(saga, call.actor(), retryReason(call)) == SagaAdminStore.ActionResult.MADE) {
                retried++;
            }
        }
        return new Notice(retried > 0, Sentence.of("notice.sagas-retried", retried, sagas.size()))
                .showOnFormPage(call, "/dead-letters");
    }

    private AdminResponse skip(AdminRequest call) {
        return toResponse(
                call,
                "notice.request-skipped",
                store.skip(call.path("request"), call.actor(), call.formReason()),
                call.formPage().orElse("/dead-letters"));
    }

    private static Cell actions(PageContext context, SagaAdminStore.Letter letter) {
        var retry = new Listing.Button(
                context.text("saga.retry-now"), "/dead-letters/" + LocalUrls.encode(letter.requestId()) + "/retry");
        return context.may("operate")
                ? new Cell(
                        context.text("saga.skip"),
                        "",
                        "",
                        List.of(retry),
                        SagaWording.address(letter.saga()) + "#actions")
                : Cell.of("–");
    }

    /** Sagas whose nodes crashed. They are listed with the dead letters, so that one action retries them all. */
    private static Stream<SagaAdminStore.Row> heldWithoutLetter(SagaAdminStore.Open open) {
        return open.held().stream()
                .filter(saga -> open.letters().stream()
                        .noneMatch(letter -> letter.saga().equals(saga.id())));
    }

    private static Row heldRow(PageContext context, SagaAdminStore.Row saga) {
        String address = SagaWording.address(saga.id());
        return new Row(
                saga.id().value(),
                address,
                Cell.of(saga.type(), saga.id().value()),
                order(context, saga.bizId()),
                Cell.of("–"),
                SagaWording.state(context, saga),
                Cell.of(context.ago(saga.updatedAt())),
                context.may("operate")
                        ? Cell.link(context.text("saga.retry-now"), address + "#actions")
                        : Cell.of("–"));
    }

    private AdminResponse deadLetters(AdminRequest call) {
        PageContext context = views.context(call);
        SagaAdminStore.Open open = store.open(DEAD_LETTERS_MAX);
        Stream<Row> letters = open.letters().stream()
                .map(letter -> new Row(
                        Long.toString(letter.id()),
                        SagaWording.address(letter.saga()),
                        Cell.of("DL-" + letter.id(), letter.saga().value()),
                        order(context, letter.bizId()),
                        Cell.of(letter.step()),
                        Cell.withIcon(
                                "dead", Integer.toString(letter.tries()), SagaWording.error(context, letter.error())),
                        Cell.of(context.ago(letter.createdAt()), letter.owner()),
                        actions(context, letter)));
        List<Row> rows = Stream.concat(letters, heldWithoutLetter(open).map(saga -> heldRow(context, saga)))
                .toList();
        Listing list = new Listing(
                        context, context.text("saga.dead-letters"), context.text("saga.requests-ran-out-retries"), rows)
                .columns(
                        "saga.dead-letter",
                        "common.order",
                        "saga.step",
                        "saga.attempts-last-error",
                        "common.created",
                        "saga.actions")
                .whenEmpty("saga.no-open-dead-letter", "saga.saga-requests-run-out")
                .parent(context.text("common.sagas"), "/sagas");
        if (context.may("operate") && rows.size() > 1) {
            list.choice(
                    context.text("saga.retry-listed", rows.size()),
                    context.text("saga.retry-hint"),
                    "/dead-letters/retry");
        }
        return views.table(call, list);
    }

    /** The retry buttons ask for no reason, so this stands in for the operator's words. */
    private String retryReason(AdminRequest call) {
        return views.context(call).text(Sentence.of("saga-error.console-retry"));
    }
}
