@import java.util.List
@import tallygate.gateway.alert.RunbookText
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String title
@param List<RunbookText.Block> blocks
@template.authlayout(context = context, title = title, content = @`
<section class="flow prose" aria-label="${context.text("alerts.runbook")}">
@for(var block : blocks)
@if(block.isVerbatim())<pre class="code">${block.text()}</pre>
@else!{var spans = block.spans();}<p>@for(int i = 0; i < spans.size(); i++)@if(i % 2 == 0)${spans.get(i)}@else<code>${spans.get(i)}</code>@endif@endfor</p>@endif
@endfor
</section>
<p class="line"><a class="button" href="/alerts">${context.text("overview.needs-attention")}</a></p>
`)
