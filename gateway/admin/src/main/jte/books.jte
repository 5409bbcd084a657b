@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.Listing
@param PageContext context
@param Listing.Note verdict
@param Listing days
@param Listing open
@param Listing months
@param Listing coverage
@template.layout(context = context, title = context.text("common.reconciliation"), content = @`
<div class="lead"><div><h1>${context.text("common.reconciliation")}</h1><p>${context.text("reconciliation.provider-statements-compared-gateway")}</p></div><a class="button" href="/statements">${context.text("reconciliation.statements-certificates")}</a>@if(context.may("reconcile"))<a class="button" href="/statements/upload">${context.text("reconciliation.upload-statement")}</a>@endif</div>
<p class="say ${verdict.tone()}" role="status">${verdict.text()}</p>
@if(!coverage.rows.isEmpty())@template.rows(context, coverage, true)@endif
@if(!months.rows.isEmpty())@template.rows(context, months, true)@endif
<div class="even">
@template.rows(context, open, true)
@template.rows(context, days, true)
</div>
`)
