@import java.util.List
@import tallygate.gateway.reconcile.books.Coverage
@import tallygate.gateway.admin.console.view.Activity
@import tallygate.gateway.admin.console.view.OverviewView
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.history.History
@param PageContext context
@param OverviewView now
@param List<Coverage> coverage
@param Activity activity
@param History history
@param boolean isEncrypted
@template.layout(context = context, title = context.text("common.overview"), content = @`
<div class="lead"><div><h1>${context.text("common.overview")}</h1>@if(!isEncrypted)<p>${context.text("overview.not-encrypted")} <a href="${context.text("overview.add-key-url")}">${context.text("overview.add-key")}</a></p>@endif</div><span class="live" id="live-state" role="status" data-live="/overview/live">${context.text("common.as-of")} ${context.time(context.now())}</span></div>
@template.overviewStatus(context, now, coverage)
@template.takings(context, activity)
@template.history(context, history)
`)
