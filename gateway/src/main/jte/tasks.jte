@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.TaskList
@param PageContext context
@param TaskList list
@template.layout(context = context, title = context.text("common.tasks"), content = @`
<div class="lead"><div><h1>${context.text("common.tasks")}</h1><p>${list.headline()}</p></div>
<a class="button" href="${list.links().export()}">${context.text("common.export-csv")}</a></div>
<nav class="views" aria-label="${context.text("tasks.views")}">@for(var view : list.views(context))<a href="${view.href()}" aria-current="${view.isHere() ? "page" : null}">${view.text()}</a>@endfor</nav>
<section class="card" aria-label="${context.text("tasks.results")}">
<details class="fold" open><summary>${context.text("tasks.search-filter")}</summary><form class="filter" method="get" action="/tasks">
<label class="grow"><span>${context.text("common.order-event-task-transaction")}</span><input name="q" type="search" value="${list.filters().text()}" maxlength="300" autocomplete="off" spellcheck="false"></label>
<label><span>${context.text("tasks.order-prefix")}</span><input name="orderPrefix" value="${list.filters().orderPrefix()}" maxlength="255"></label>
<label><span>${context.text("common.event-type")}</span><input name="eventType" value="${list.filters().eventType()}" maxlength="255" placeholder="charge.*"></label>
<label><span>${context.text("common.status")}</span><select name="status"><option value="">${context.text("tasks.any")}</option>@for(String word : list.statuses())<option value="${word}" selected="${word.equals(list.filters().status())}">${context.status(word)}</option>@endfor</select></label>
<label><span>${context.text("common.endpoint")}</span><select name="endpoint"><option value="">${context.text("common.all")}</option>@for(String word : list.choices().endpoints())<option value="${word}" selected="${word.equals(list.filters().endpoint())}">${context.truncate(word, 64)}</option>@endfor</select></label>
<label><span>${context.text("common.route")}</span><select name="route"><option value="">${context.text("common.all")}</option>@for(String word : list.choices().routes())<option value="${word}" selected="${word.equals(list.filters().route())}">${context.truncate(word, 64)}</option>@endfor</select></label>
<label><span>${context.text("common.provider")}</span><select name="provider"><option value="">${context.text("common.all")}</option>@for(String word : list.choices().providers())<option value="${word}" selected="${word.equals(list.filters().provider())}">${context.truncate(word, 64)}</option>@endfor</select></label>
<label><span>${context.text("common.received")}</span><select name="range"><option value="">${context.text("tasks.any-time")}</option>@for(String word : list.ranges())<option value="${word}" selected="${word.equals(list.filters().range())}">${context.range(word)}</option>@endfor</select></label>
<label><span>${context.text("common.received-from")} <small>${context.zone().getId()}</small></span><input type="datetime-local" step="1" name="from" value="${list.fromField(context)}"></label>
<label><span>${context.text("common.received-before")} <small>${context.zone().getId()}</small></span><input type="datetime-local" step="1" name="to" value="${list.toField(context)}"></label>
<label class="grow"><span>${context.text("tasks.error-contains")}</span><input name="error" value="${list.filters().error()}" maxlength="100"></label>
<button class="main">${context.text("common.apply")}</button>
</form></details>
@if(!list.tags(context).isEmpty())<p class="tags"><span>${context.text("tasks.filters")}</span>@for(var tag : list.tags(context))<span class="tag"><bdi>${context.truncate(tag.text(), 60)}</bdi><a href="${tag.href()}" aria-label="${context.text("tasks.remove-filter", context.truncate(tag.text(), 60))}">×</a></span>@endfor<a href="/tasks">${context.text("tasks.clear-all")}</a></p>@endif
@if(list.tasks().isEmpty())
<div class="void"><h2>${list.isBounded() ? context.text("tasks.no-matches-so-far") : list.tags(context).isEmpty() ? context.text("tasks.no-webhook-arrived-yet") : context.text("tasks.no-matching-tasks")}</h2>
<p>${list.tags(context).isEmpty() ? context.text("tasks.register-endpoint-address-provider") : context.text("tasks.remove-filter-search-by")}</p>
<p class="line">@if(list.tags(context).isEmpty())<a class="button main" href="/endpoints">${context.text("common.endpoints")}</a>@else<a class="button" href="/tasks">${context.text("tasks.clear-all")}</a>@endif</p></div>
@else
@template.tasktable(context, list.tasks(), list.canPick(context) || list.canRelease(context))
@endif
@if(list.isBounded())<p class="note">${context.text("tasks.scan-limit")}</p>@endif
<div class="pages"><span class="line">@if(list.canRelease(context))<form id="picked" class="line" method="post" action="/tasks/release"><input type="hidden" name="form" value="${context.formToken()}"><label><span>${context.text("common.reason")}</span> <input name="reason" maxlength="1000" required></label><button>${context.text("tasks.release-selected")}</button></form>@endif@if(list.canPick(context))<form id="picked" method="post" action="/jobs"><input type="hidden" name="form" value="${context.formToken()}"><button>${context.text("tasks.retry-selected")}</button></form>
<form method="post" action="/jobs"><input type="hidden" name="form" value="${context.formToken()}"><input type="hidden" name="match" value="all"><input type="hidden" name="route" value="${list.filters().route()}"><input type="hidden" name="endpoint" value="${list.filters().endpoint()}"><input type="hidden" name="provider" value="${list.filters().provider()}"><input type="hidden" name="error" value="${list.filters().error()}"><input type="hidden" name="eventType" value="${list.filters().eventType()}"><input type="hidden" name="orderPrefix" value="${list.filters().orderPrefix()}"><input type="hidden" name="range" value="${list.filters().range()}"><input type="hidden" name="from" value="${list.filters().from()}"><input type="hidden" name="to" value="${list.filters().to()}"><button>${context.text("tasks.retry-all-matching")}</button></form>@endif</span><span>${context.text("tasks.on-page", list.tasks().size())}</span>@if(list.hasBefore())<a class="button" href="${list.links().first()}">${context.text("tasks.first-page")}</a>@endif@if(!list.links().next().isEmpty())<a class="button" rel="next" href="${list.links().next()}">${context.text("common.next-page")}</a>@endif</div>
</section>
`)
