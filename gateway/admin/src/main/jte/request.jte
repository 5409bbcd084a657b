@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.SentRequest
@param PageContext context
@param SentRequest request
@template.layout(context = context, title = context.text("request.title"), content = @`
<div class="lead"><div><p class="crumb"><a href="/tasks/${request.task()}">${context.text("order.delivery-named", request.task())}</a></p><h1>${context.text("request.title")}</h1><p>${context.text("request.lead")}</p></div><a class="button" href="/tasks/${request.task()}/payload">${context.text("common.payload")}</a></div>
<section class="card" aria-label="${context.text("request.title")}">
<pre class="code" tabindex="0" role="group" aria-label="${context.text("request.title")}"><bdi>${context.truncate(request.text(), 200000)}</bdi></pre>
</section>
@if(!request.curl().isEmpty())
<section class="card" aria-labelledby="curl"><header><h2 id="curl">curl</h2><button type="button" class="push" data-copy="${request.curl()}">${context.text("request.copy")}</button></header>
<p class="in soft">${context.text("request.curl-hint")}</p>
<pre class="code" tabindex="0" role="group" aria-labelledby="curl"><bdi>${context.truncate(request.curl(), 200000)}</bdi></pre>
</section>
@endif
`)
