@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String id
@param String now
@param String wanted
@template.layout(context = context, title = context.text("payload.payload-approval", id), content = @`
<div class="lead"><div><p class="crumb"><a href="/approvals/${id}">${context.text("payload.approval")} ${id}</a></p><h1>${context.text("payload.proposed-payload")}</h1><p>${context.text("payload.both-payloads-masked")}</p></div></div>
<div class="two"><section class="card" aria-label="${context.text("payload.current")}"><header><h2>${context.text("payload.current")}</h2></header><pre class="code" tabindex="0" role="group" aria-label="${context.text("payload.current")}"><bdi>${now}</bdi></pre></section>
<section class="card" aria-label="${context.text("payload.proposed")}"><header><h2>${context.text("payload.proposed")}</h2></header><pre class="code" tabindex="0" role="group" aria-label="${context.text("payload.proposed")}"><bdi>${wanted}</bdi></pre></section></div>
`)
