@import tallygate.gateway.admin.console.view.Attention
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param Attention attention
@template.layout(context = context, title = context.text("overview.needs-attention"), content = @`
<div class="lead"><div><h1>${context.text("overview.needs-attention")}</h1><p>${context.text("alerts.lead")}</p></div></div>
<div class="card">@template.attention(context, attention, false)</div>
`)
