@import tallygate.gateway.admin.console.view.Attention
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param Attention attention
@param boolean isBrief
<ul class="todo">
@for(var item : isBrief ? attention.briefItems() : attention.items())
<li><span class="g ${item.icon()}" aria-hidden="true"></span><strong>${context.truncate(item.title(), 200)}</strong><p><bdi>${context.truncate(item.text(), 800)}</bdi></p>
@if(!item.evidence().isEmpty())<p><bdi>${context.truncate(item.evidence(), 800)}</bdi></p>@endif
@if(!isBrief && !item.alerts().isEmpty())<details><summary>${context.text("alerts.title")} (${item.alerts().size()})</summary>@for(var alert : item.alerts())<p><a href="${attention.page(alert)}"><bdi>${context.truncate(attention.describe(alert), 500)}</bdi></a><br><bdi>${context.truncate(attention.details(alert), 1000)}</bdi></p>@endfor</details>@endif
<div class="push line">@for(var route : item.retried())<form method="post" action="${route.retryAction()}"><input type="hidden" name="form" value="${context.formToken()}"><input type="hidden" name="once" value="${context.formKey()}"><input type="hidden" name="back" value="${isBrief ? "/" : "/alerts"}"><button class="main">${context.text("route.retry-now")}@if(item.retried().size() > 1) (${route.route()})@endif</button></form>@endfor@if(!item.runbook().isEmpty())<a class="button" href="/alerts/runbooks/${item.runbook()}">${context.text("alerts.runbook")}</a>@endif@if(!item.href().equals(context.path()))<a class="button" href="${item.href()}">${context.text("common.details")}</a>@endif</div></li>
@else<li><span class="g idle" aria-hidden="true"></span><strong>${context.text("overview.no-open-items")}</strong><p>${context.text("overview.failures-discrepancies-expiring-keys")}</p></li>
@endfor</ul>
