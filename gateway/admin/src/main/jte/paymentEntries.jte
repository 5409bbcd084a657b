@import java.util.List
@import tallygate.gateway.admin.api.LedgerQuery
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.payment.query.LedgerRow
@param PageContext context
@param LedgerQuery query
@param List<LedgerRow> entries
@param String next
@template.layout(context = context, title = context.text("ledger.entries"), content = @`
<div class="lead"><div><h1>${context.text("ledger.entries")}@if(query.isTest()) · ${context.text("ledger.test")}@endif</h1><p>${context.text("ledger.period", query.from(), query.through(), query.zone().getId())} <bdi>${context.truncate(query.account(), 64)}</bdi> <bdi>${context.truncate(query.currency(), 16)}</bdi></p></div>
<a class="button" href="${query.address("/payments.csv")}">${context.text("common.export-csv")}</a></div>
<section class="card" aria-label="${context.text("ledger.entries")}">
@if(entries.isEmpty())<div class="void"><h2>${context.text("ledger.empty")}</h2><p>${context.text("ledger.empty-hint")}</p></div>
@else
@template.ledgerEntries(context, entries, true)
@endif
@if(!next.isEmpty())<p class="in line end"><a class="button" href="${next}">${context.text("ledger.more")}</a></p>@endif
</section>
`)
