@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.RejectedPayloadPages.RejectedPayload
@param PageContext context
@param RejectedPayload payload
@template.layout(context = context, title = context.text("rejected.payload"), content = @`
<div class="lead"><div><p class="crumb"><a href="/rejected/${payload.id()}">${context.text("rejected.rejected-webhook", payload.id())}</a></p><h1>${context.text("rejected.payload")}</h1><p>${context.text("common.card-numbers-personal-data")}</p></div></div>
<section class="card"><header><h2 id="headers">${context.text("common.headers")}</h2></header><pre class="code" tabindex="0" role="group" aria-labelledby="headers"><bdi>${context.truncate(payload.headers(), 200001)}</bdi></pre></section>
<section class="card"><header><h2 id="body">${context.text("rejected.body")}</h2></header><pre class="code" tabindex="0" role="group" aria-labelledby="body"><bdi>${context.truncate(payload.body(), 200001)}</bdi></pre></section>
`)
