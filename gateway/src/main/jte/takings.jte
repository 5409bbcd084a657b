@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.Takings
@param PageContext context
@param Takings takings
<section class="card" aria-labelledby="takings"><header><h2 id="takings">${context.text("payments.takings")}</h2><span>${takings.isComplete() ? context.text("common.as-of") + " " + context.minute(context.now()) : context.text("ledger.incomplete")}</span><a class="push" href="/payments/totals">${context.text("payments.totals")}</a></header>
<dl class="sums in">
@for(var day : takings.days())
<div><dt><a href="${day.address()}">${context.text(day.nameKey())}</a></dt>@for(var net : day.net())<dd class="money">${context.money(net.minor(), context.truncate(net.currency(), 16))}</dd>@else<dd class="soft">${context.text("payments.empty")}</dd>@endfor</div>
@endfor
</dl></section>
