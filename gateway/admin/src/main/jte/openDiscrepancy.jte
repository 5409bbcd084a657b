@import tallygate.gateway.admin.console.view.DiscrepancyKinds
@import tallygate.gateway.admin.console.view.OrderView
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.discrepancy.DiscrepancyRow
@param PageContext context
@param DiscrepancyRow open
<div class="say wait"><h2><a href="/discrepancies/${open.id()}">${context.truncate(DiscrepancyKinds.title(context, open.finding().kind()), 100)}</a></h2><p><bdi>${context.truncate(OrderView.detail(context, open), 1000)}</bdi></p></div>
