@import java.util.List
@import tallygate.gateway.admin.console.JobPages
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.operations.BulkJob
@import tallygate.gateway.task.TaskId
@param PageContext context
@param BulkJob job
@param boolean needsApproval
@param List<TaskId> inFlight
@param List<String> paused
!{var planned = job.state() == BulkJob.State.PLANNED;}
!{var runs = job.state() == BulkJob.State.RUNS;}
!{var passed = job.progress().done() + job.progress().skipped();}
!{var count = context.number(job.progress().total());}
@template.layout(context = context, title = context.text("job.job-named", job.id()), content = @`
<div class="lead"><div><p class="crumb"><a href="/tasks">${context.text("menu.deliveries")}</a> / <a href="/jobs">${context.text("common.jobs")}</a></p><h1>${planned ? context.text("job.tasks-send-again", count) : context.text("job.job-named", job.id())}</h1><p><bdi>${context.truncate(context.text(job.cause()), 300)}</bdi></p></div></div>
@if(planned || runs)@for(String route : paused)<p class="say wait"><a href="/lanes"><bdi>${context.text("job.route-paused", context.truncate(route, 64))}</bdi></a></p>@endfor@endif
<div class="two" id="job" hx-get="${runs ? "/jobs/" + job.id() : null}" hx-trigger="${runs ? "every 2s" : null}" hx-select="${runs ? "#job" : null}" hx-swap="${runs ? "outerHTML" : null}"><section class="card" aria-labelledby="job-title">
<header><h2 id="job-title"><span class="st ${JobPages.sign(job.state())}">${JobPages.state(context, job.state())}</span></h2><span role="status"><bdi>${context.truncate(context.text(job.note()), 300)}</bdi></span></header>
<div class="in flow">
@if(planned || job.plan().hasCanary())
<ol class="stages"><li class="${passed >= 1 ? "past" : runs ? "now" : null}"><strong>${context.text("job.task")}</strong><br><span class="soft">${context.text("job.canary")}</span></li><li class="${passed >= 11 ? "past" : runs && passed >= 1 ? "now" : null}"><strong>${context.text("job.more")}</strong><br><span class="soft">${context.text("job.if-first-succeeds")}</span></li><li class="${passed >= 11 ? "now" : null}"><strong>${context.text("job.rest")}</strong><br><span class="soft">${context.text("job.stops-at-first-new")}</span></li></ol>
@endif
<progress max="${job.progress().total()}" value="${job.progress().total() - job.progress().toGo() - job.progress().sent()}" aria-label="${context.text("job.tasks-finished")}"></progress>
<dl class="facts"><dt>${context.text("job.remaining")}</dt><dd>${context.number(job.progress().toGo())}</dd><dt>${context.text("common.in-flight")}</dt><dd><span class="st processing">${context.number(job.progress().sent())}</span></dd><dt>${context.text("common.delivered")}</dt><dd><span class="st success">${context.number(job.progress().done())}</span></dd><dt>${context.text("job.failed-again")}</dt><dd><span class="st failed">${context.number(job.progress().failed())}</span></dd><dt>${context.text("job.skipped-changed-expired")}</dt><dd><span class="st idle">${context.number(job.progress().skipped())}</span></dd><dt>${context.text("common.total")}</dt><dd><strong>${count}</strong></dd></dl>
@if(runs && !inFlight.isEmpty())<p>${context.text("job.waiting-for")}@for(TaskId task : inFlight) <a href="/tasks/${task.value()}">${task.value()}</a>@endfor</p>@endif
</div>
<p class="note">${context.text("job.job-survives-restarts")}</p></section>
<aside class="card" aria-label="${context.text("common.actions")}">
@if(planned && context.may("operate"))
<form class="in flow" method="post" action="/jobs/${job.id()}/start"><h2>${context.text("job.start")}</h2>@template.formFields(context)
<fieldset><legend>${context.text("job.mode")}</legend><label class="check"><input type="radio" name="how" value="canary" checked><span>${context.text("job.canary-then-then-all")}</span></label><label class="check"><input type="radio" name="how" value="all"><span>${context.text("job.all-tasks-even-after")}</span></label></fieldset>
<label><span>${context.text("job.tasks-per-second")}</span><input class="full" name="pace" inputmode="numeric" placeholder="${context.text("job.route-pace")}"></label>
<label><span>${context.text("common.reason-audit-log")}</span><textarea name="reason" required maxlength="1000"></textarea></label>
<label><span>${context.text("job.type-exact-count-confirm")}: <strong>${job.progress().total()}</strong></span><input class="full" name="count" inputmode="numeric" autocomplete="off" required></label>
@if(needsApproval)<p class="small soft">${context.text("job.approval-hint")}</p>@endif
<p class="line end"><button class="main">${needsApproval ? context.text("job.request-approval", count) : context.text("job.send-named", count)}</button></p></form>
@else<div class="in flow"><h2>${context.text("job.plan")}</h2>
<dl class="facts"><dt>${context.text("common.requested-by")}</dt><dd>${context.truncate(job.plan().requestedBy(), 64)}</dd><dt>${context.text("common.reason")}</dt><dd><bdi>${job.plan().reason().isEmpty() ? "–" : context.truncate(job.plan().reason(), 1000)}</bdi></dd><dt>${context.text("job.rate")}</dt><dd>${job.plan().pace() == 0 ? context.text("job.route-pace") : job.plan().pace() + " " + context.text("common.per-second")}</dd><dt>${context.text("common.created")}</dt><dd>${context.time(job.createdAt())}</dd></dl>
@if((runs || job.state() == BulkJob.State.PAUSED) && context.may("operate"))<div class="line end">
@if(runs)<form method="post" action="/jobs/${job.id()}/pause">@template.formFields(context)<button>${context.text("common.pause")}</button></form>
@else<form method="post" action="/jobs/${job.id()}/resume">@template.formFields(context)<button class="main">${context.text("common.resume")}</button></form>@endif
<form method="post" action="/jobs/${job.id()}/stop">@template.formFields(context)<button class="stop">${context.text("job.stop-job")}</button></form></div>@endif
@if(job.state() == BulkJob.State.WAITS_FOR_APPROVAL)<p class="line end"><a class="button" href="/approvals">${context.text("common.approvals")}</a></p>@endif
</div>@endif
</aside></div>
`)
