@import java.util.Optional
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.TaskList
@import tallygate.gateway.operations.OperationsStore
@import tallygate.gateway.operations.ReplayPlanner
@import tallygate.gateway.task.TaskStatus
@param PageContext context
@param TaskList list
@param OperationsStore.Failures failures
@param boolean isReplay
@param Optional<ReplayPlanner.Selection> replay
!{boolean isUnfiltered = list.filters().named().isEmpty();}
@template.layout(context = context, title = context.text("menu.deliveries"), content = @`
<div class="lead"><div><h1>${context.text("menu.deliveries")}</h1><p>${list.headline()}</p></div>
@if(!isReplay && list.filters().mayReplay())<a class="button" href="${list.filters().listAddress(true)}">${context.text("replay.title")}</a>@endif<a class="button" href="/jobs">${context.text("common.jobs")}</a><a class="button" href="${list.filters().address("/tasks.csv")}">${context.text("common.export-csv")}</a></div>
<nav class="views" aria-label="${context.text("tasks.views")}">@for(String status : list.tabs())<a href="${list.filters().with("q", "").with("attempted", "").with("status", status).listAddress(false)}" aria-current="${status.equals(list.filters().get("status")) ? "page" : null}">${status.isEmpty() ? context.text("common.all") : context.status(status)}</a>@endfor</nav>
<section class="card" aria-label="${context.text("tasks.search-filter")}">
<details class="${isReplay ? "fold stays" : "fold"}" open><summary>${context.text("tasks.search-filter")}</summary><form method="get" action="/tasks"><div class="filter">
@if(isReplay)<input type="hidden" name="replay" value="true">@endif
<label class="grow"><span>${context.text("common.order-event-task-transaction")}</span><input name="q" type="search" value="${list.filters().get("q")}" maxlength="300" autocomplete="off" spellcheck="false"></label>
<label><span>${context.text("common.route")}</span><select name="route"><option value="">${context.text("common.all")}</option>@for(String word : list.choices("route"))<option value="${word}" selected="${word.equals(list.filters().get("route"))}">${context.truncate(word, 64)}</option>@endfor</select></label>
<label><span>${context.text("common.received")}</span><select name="range"><option value="">${context.text("tasks.any-time")}</option>@for(String word : TaskList.RANGES)<option value="${word}" selected="${word.equals(list.filters().get("range"))}">${context.range(word)}</option>@endfor</select></label>
<button class="main">${context.text("common.apply")}</button>@if(!isUnfiltered)<a href="/tasks">${context.text("tasks.clear-all")}</a>@endif</div>
<details class="more" open="${isReplay || list.filters().hasAdvanced()}"><summary>${context.text("tasks.more-filters")}</summary><div class="filter">
<label><span>${context.text("common.received-from")} <small>${context.zone().getId()}</small></span><input type="datetime-local" step="1" name="from" value="${list.timeField(context, "from")}"></label>
<label><span>${context.text("common.received-before")} <small>${context.zone().getId()}</small></span><input type="datetime-local" step="1" name="to" value="${list.timeField(context, "to")}"></label>
<label><span>${context.text("common.status")}</span><select name="status">@for(String status : TaskList.STATUSES)<option value="${status}" selected="${status.equals(list.filters().get("status"))}">${status.isEmpty() ? context.text("common.all") : context.status(status)}</option>@endfor</select></label>
<label><span>${context.text("common.endpoint")}</span><select name="endpoint"><option value="">${context.text("common.all")}</option>@for(String word : list.choices("endpoint"))<option value="${word}" selected="${word.equals(list.filters().get("endpoint"))}">${context.truncate(word, 64)}</option>@endfor</select></label>
<label><span>${context.text("common.provider")}</span><select name="provider"><option value="">${context.text("common.all")}</option>@for(String word : list.choices("provider"))<option value="${word}" selected="${word.equals(list.filters().get("provider"))}">${context.truncate(word, 64)}</option>@endfor</select></label>
<label><span>${context.text("common.event-type")}</span><input name="eventType" value="${list.filters().get("eventType")}" maxlength="255" placeholder="charge.*"></label>
<label><span>${context.text("tasks.order-prefix")}</span><input name="orderPrefix" value="${list.filters().get("orderPrefix")}" maxlength="255"></label>
<label class="grow"><span>${context.text("tasks.error-contains")}</span><input name="error" value="${list.filters().get("error")}" maxlength="100"></label>
</div></details></form></details>
</section>
@if(replay.isPresent())
!{var found = replay.get();}
<div class="say wait" role="status"><h2>${context.text("replay.selected", found.tasks().size(), found.count(TaskStatus.SUCCESS), found.count(TaskStatus.FAILED))}</h2><p>${context.text("replay.lead")} ${context.text("replay.excluded", found.expired(), found.excluded())}</p>
@if(!found.tasks().isEmpty() && context.may("operate"))<form method="post" action="/replay">@template.filterFields(context, list.filters())<button class="main">${context.text("replay.plan")}</button></form>@endif</div>
@elseif(isReplay)
<div class="say wait" role="status"><h2>${context.text(list.filters().span(context).from().isEmpty() ? "replay.choose-range" : "replay.narrow-range")}</h2><p>${context.text("replay.lead")}</p></div>
@endif
@if(!failures.tasks().isEmpty())@template.causes(context, list.filters(), failures)@endif
<section class="card" aria-label="${context.text("tasks.results")}">
@if(list.tasks().isEmpty())
<div class="void"><h2>${list.found().isBounded() ? context.text("tasks.no-matches-so-far") : isUnfiltered ? context.text("tasks.no-webhook-arrived-yet") : context.text("tasks.no-matching-tasks")}</h2>
<p>${isUnfiltered ? context.text("tasks.register-endpoint-address-provider") : context.text("tasks.remove-filter-search-by")}</p>
@if(list.filters().selectsFailed())<p><a href="${list.filters().with("status", "pending").listAddress(false)}">${context.text("tasks.retrying-are-pending")}</a></p>@endif
<p class="line">@if(isUnfiltered)<a class="button main" href="/endpoints">${context.text("common.endpoints")}</a>@else<a class="button" href="/tasks">${context.text("tasks.clear-all")}</a>@endif</p></div>
@else
@template.tasktable(context, list.tasks(), list.canPick(context) || list.canRelease(context))
@endif
@if(list.found().isBounded())<p class="note">${list.filters().get("orderPrefix").isEmpty() ? context.text("list.searched-back-to", context.minute(list.found().searchedBackTo().orElseThrow())) : context.text("tasks.scan-limit")}</p>@endif
<div class="pages"><span class="line">@if(list.canRelease(context))<form id="picked" class="line" method="post" action="/tasks/release">@template.formFields(context)<label><span>${context.text("common.reason")}</span> <input name="reason" maxlength="1000" required></label><button>${context.text("tasks.release-selected")}</button></form>@endif@if(list.canPick(context))<form id="picked" method="post" action="/jobs">@template.formFields(context)<button>${context.text("tasks.retry-selected")}</button></form>
<form method="post" action="/jobs">@template.filterFields(context, list.filters())<input type="hidden" name="match" value="all"><button>${context.text("tasks.retry-all-matching")}</button></form>@endif</span><span>${context.text("tasks.on-page", list.tasks().size())}</span>@if(list.hasBefore())<a class="button" href="${list.filters().listAddress(false)}">${context.text("tasks.first-page")}</a>@endif@if(list.found().next().isPresent())<a class="button" rel="next" href="${list.filters().with("after", list.found().next().get()).listAddress(false)}">${context.text("common.next-page")}</a>@endif</div>
</section>
`)
