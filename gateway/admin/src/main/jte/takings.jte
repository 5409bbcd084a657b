@import tallygate.gateway.admin.console.view.Activity
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param Activity activity
<section class="card" aria-labelledby="takings"><header><h2 id="takings">${context.text("payments.takings")}@if(activity.isTest()) · ${context.text("ledger.test")}@endif</h2><span>${activity.isComplete() ? context.text("common.as-of") + " " + context.minute(context.now()) : context.text("ledger.incomplete")}</span><a class="push" href="/payments/totals">${context.text("payments.totals")}</a></header>
<div class="takings in"><dl class="sums">
@for(var day : activity.todayAndYesterday())
<div><dt><a href="${day.getValue().address(context)}">${context.text(day.getKey())}</a></dt>@for(var net : day.getValue().net().entrySet())<dd class="money">${context.money(net.getValue(), context.truncate(net.getKey(), 16))}</dd>@else<dd class="soft">${context.text("payments.empty")}</dd>@endfor</div>
@endfor
</dl>
<ul class="charts">@for(var chart : activity.charts(context))<li><h3>${chart.title()}</h3>@template.chart(chart)</li>@endfor</ul></div>
@if(activity.isTest())<p class="note">${context.text("payments.test-only")}</p>@endif
</section>
