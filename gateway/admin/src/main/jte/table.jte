@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.Listing
@param PageContext context
@param Listing list
@param gg.jte.Content aboveRows = null
@template.layout(context = context, title = list.title, content = @`
<div class="lead"><div>@if(!list.parent.href().isEmpty())<p class="crumb"><a href="${list.parent.href()}">${list.parent.text()}</a></p>@endif<h1><bdi>${context.truncate(list.title, 200)}</bdi></h1><p>${context.truncate(list.lead, 600)}</p>@for(var remark : list.remarks)<p>${remark}</p>@endfor</div>@for(var link : list.links)<a class="button" href="${link.href()}">${link.text()}</a>@endfor</div>
@if(!list.note.text().isEmpty())<p class="say ${list.note.tone()}" role="status">${context.truncate(list.note.text(), 600)}</p>@endif
@if(!list.filters.isEmpty())<form class="card filter" method="get" action="${context.path()}">@for(var filter : list.filters)@if(filter.label().isEmpty())<input type="hidden" name="${filter.name()}" value="${filter.value()}">@else<label><span>${filter.label()}</span>@if(filter.choices().isEmpty())<input name="${filter.name()}" value="${filter.value()}" maxlength="300">@else<select name="${filter.name()}"><option value="">${context.text("common.all")}</option>@for(var choice : filter.choices())<option value="${choice.value()}" selected="${choice.value().equals(filter.value())}">${context.truncate(choice.text(), 80)}</option>@endfor</select>@endif</label>@endif@endfor<button class="main">${context.text("common.apply")}</button> <a href="${context.path()}">${context.text("common.clear")}</a></form>@endif
@if(aboveRows != null)${aboveRows}@endif
@if(!list.rows.isEmpty() || !list.emptyTitle.isEmpty())@template.rows(context, list, false)@endif
@for(var form : list.forms)
@template.act(context, form)
@endfor
@if(!list.details.isEmpty())<section class="card" aria-labelledby="details"><details class="note"><summary id="details">${context.text("common.details")}</summary><dl class="facts">@for(var row : list.details)<dt>${row.cells().getFirst().text()}</dt><dd><bdi>${context.truncate(row.cells().getLast().text(), 600)}</bdi></dd>@endfor</dl></details></section>@endif
`)
