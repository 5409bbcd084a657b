@import java.util.List
@import tallygate.gateway.alert.RunbookText
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String title
@param List<RunbookText.Block> blocks
@template.layout(context = context, title = title, content = @`
<div class="lead"><div><p class="crumb"><a href="/alerts">${context.text("overview.needs-attention")}</a></p><h1>${title}</h1></div></div>
<section class="card" aria-label="${context.text("alerts.runbook")}"><div class="in flow prose">
@for(var block : blocks)
@if(block.isVerbatim())<pre class="code">${block.text()}</pre>
@else!{var spans = block.spans();}<p>@for(int i = 0; i < spans.size(); i++)@if(i % 2 == 0)${spans.get(i)}@else<code>${spans.get(i)}</code>@endif@endfor</p>@endif
@endfor
</div></section>
`)
