@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String title
@param String text
@template.layout(context = context, title = title, content = @`
<div class="lead"><div><p class="crumb"><a href="/alerts">${context.text("alerts.title")}</a></p><h1>${title}</h1></div></div>
<section class="card" aria-label="${context.text("alerts.runbook")}"><pre class="code" tabindex="0" role="group" aria-label="${context.text("alerts.runbook")}">${text}</pre></section>
`)
