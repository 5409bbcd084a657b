@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentsView
@param PageContext context
@param PaymentsView view
@template.layout(context = context, title = context.text("payments.totals"), content = @`
<div class="lead"><div><h1>${context.text("payments.totals")}@if(view.query().isTest()) · ${context.text("ledger.test")}@endif</h1><p>${context.text("ledger.period", view.query().from(), view.query().through(), view.query().zone().getId())} ${context.text("ledger.lead")}</p></div>
<a class="button" href="${view.query().address("/payments/entries")}">${context.text("ledger.entries")}</a><a class="button" href="${view.query().address("/payments.csv")}">${context.text("common.export-csv")}</a></div>
@if(!view.isComplete())<div class="say wait" role="status"><h2>${context.text("ledger.incomplete")}</h2><p>${context.text("ledger.incomplete-hint")}</p></div>@endif
<section class="card" aria-label="${context.text("tasks.search-filter")}"><form class="filter" method="get" action="/payments/totals">
<input type="hidden" name="zone" value="${view.query().zone().getId()}">
<label><span>${context.text("ledger.from")}</span><input type="date" name="from" value="${view.query().from().toString()}"></label>
<label><span>${context.text("ledger.through")}</span><input type="date" name="through" value="${view.query().through().toString()}"></label>
<label><span>${context.text("ledger.account")}</span><select name="account"><option value="">${context.text("common.all")}</option>@for(String account : view.accounts())<option value="${account}" selected="${account.equals(view.query().account())}">${account}</option>@endfor</select></label>
<label><span>${context.text("order.environment")}</span><select name="test"><option value="false">${context.text("ledger.live")}</option><option value="true" selected="${view.query().isTest()}">${context.text("ledger.test")}</option></select></label>
<button class="main">${context.text("common.apply")}</button>
</form>
@if(view.lines().isEmpty())<div class="void"><h2>${context.text("ledger.empty")}</h2><p>${context.text("ledger.empty-hint")}</p></div>@endif
</section>
@for(var summary : view.summaries(context))
!{String currency = summary.currency();}
<section class="card" aria-label="${context.text("ledger.chart", currency)}"><div class="in">
<dl class="sums">
<div><dt>${context.text("order.net")}</dt><dd class="money">${context.money(summary.sums().net(), currency)}</dd></div>
<div><dt class="key in-flow">${context.text("order.collected")}</dt><dd class="money">${context.money(summary.sums().collected(), currency)}</dd></div>
<div><dt class="key out-flow">${context.text("order.refunded")}</dt><dd class="money">${context.money(summary.sums().refunded(), currency)}</dd></div>
<div><dt class="key dispute-flow">${context.text("order.disputed")}</dt><dd class="money">${context.money(summary.sums().disputed(), currency)}</dd></div>
</dl>
@if(summary.chart().columns().size() > 1)@template.chart(summary.chart())@endif
</div></section>
@endfor
@if(!view.lines().isEmpty())
<section class="card" aria-labelledby="days"><header><h2 id="days">${context.text("ledger.by-day")}</h2></header>
<div class="wide" tabindex="0" role="group" aria-labelledby="days"><table class="cards">
<thead><tr><th scope="col">${context.text("ledger.day")}</th><th scope="col">${context.text("ledger.account")}</th><th scope="col" class="right">${context.text("order.collected")}</th><th scope="col" class="right">${context.text("order.refunded")}</th><th scope="col" class="right">${context.text("order.disputed")}</th><th scope="col" class="right">${context.text("order.net")}</th><th scope="col" class="right">${context.text("ledger.entries")}</th></tr></thead>
<tbody>
@for(var line : view.lines().reversed())
!{String currency = context.truncate(line.currency(), 16);}
<tr><th scope="row" class="nowrap"><a href="${view.entriesOf(line)}">${line.day().toString()}</a></th><td data-label="${context.text("ledger.account")}"><bdi>${context.truncate(line.account(), 64)}</bdi></td><td data-label="${context.text("order.collected")}" class="right money">${context.money(line.sums().collected(), currency)}</td><td data-label="${context.text("order.refunded")}" class="right money">${context.money(line.sums().refunded(), currency)}</td><td data-label="${context.text("order.disputed")}" class="right money">${context.money(line.sums().disputed(), currency)}</td><td data-label="${context.text("order.net")}" class="right money"><strong>${context.money(line.sums().net(), currency)}</strong></td><td data-label="${context.text("ledger.entries")}" class="right">${context.number(line.entries())}</td></tr>
@endfor
</tbody></table></div></section>
@endif
`)
