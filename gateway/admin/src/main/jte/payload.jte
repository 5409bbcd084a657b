@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String id
@param String view
@param String text
@template.layout(context = context, title = context.text("payload.payload-task-label", id), content = @`
<div class="lead"><div><p class="crumb"><a href="/tasks/${id}">${context.text("common.task")} ${id}</a></p><h1>${context.text("common.payload")}</h1><p>${context.text("common.card-numbers-personal-data")}</p></div></div>
<section class="card" aria-label="${context.text("common.payload")}">
<p class="tabs"><a href="?view=content" aria-current="${view.equals("content") ? "true" : null}">${context.text("common.formatted")}</a><a href="?view=raw" aria-current="${view.equals("raw") ? "true" : null}">${context.text("common.raw")}</a><a href="?view=headers" aria-current="${view.equals("headers") ? "true" : null}">${context.text("common.headers")}</a><a href="/tasks/${id}/request">${context.text("request.title")}</a>@if(context.may("operate"))<a href="/tasks/${id}/edit">${context.text("payload.edit-erase")}</a>@endif</p>
<pre class="code" tabindex="0" role="group" aria-label="${context.text("common.payload")}"><bdi>${context.truncate(text, 200001)}</bdi></pre>
</section>
`)
