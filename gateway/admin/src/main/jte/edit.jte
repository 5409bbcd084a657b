@import java.util.List
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String id
@param String text
@param List<Long> rejected
@template.layout(context = context, title = context.text("payload.edit-payload-task", id), content = @`
<div class="lead"><div><p class="crumb"><a href="/tasks/${id}/payload">${context.text("payload.payload-task")} ${id}</a></p><h1>${context.text("payload.edit-erase-payload")}</h1><p>${context.text("payload.edit-lead")}</p></div></div>
<section class="card" aria-label="${context.text("payload.current-payload")}"><header><h2>${context.text("payload.current-payload-masked")}</h2></header><pre class="code" tabindex="0" role="group" aria-label="${context.text("payload.current-payload")}"><bdi>${text}</bdi></pre></section>
<section class="card" aria-label="${context.text("payload.new-payload")}"><header><h2>${context.text("payload.complete-new-payload")}</h2></header>
<form class="in flow" method="post" action="/tasks/${id}/edit">@template.formFields(context)
<label><span>${context.text("common.payload")}</span><textarea class="full" name="content" rows="12" required maxlength="500000" spellcheck="false"></textarea></label>
<label><span>${context.text("common.reason")}</span><input class="full" name="reason" required maxlength="1000"></label>
<p class="line end"><button class="main">${context.text("payload.submit-edit")}</button></p></form></section>
<section class="card" aria-label="${context.text("payload.erase")}"><header><h2>${context.text("payload.erase-permanently-finished-tasks")}</h2></header>
<form class="in flow" method="post" action="/tasks/${id}/erase">@template.formFields(context)
@if(!rejected.isEmpty())<fieldset><legend>${context.text("payload.erase-rejected")}</legend>@for(long request : rejected)<label class="check"><input type="checkbox" name="rejected" value="${request}"><a href="/rejected/${request}">${context.text("payload.rejected-request", Long.toString(request))}</a></label>@endfor</fieldset>@endif
<label><span>${context.text("common.reason")}</span><input class="full" name="reason" required maxlength="1000"></label>
<p class="line end"><button class="stop">${context.text("payload.erase-payload")}</button></p></form></section>
`)
