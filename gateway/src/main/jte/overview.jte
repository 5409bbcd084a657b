@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.OverviewView
@import tallygate.gateway.admin.console.view.Takings
@param PageContext context
@param OverviewView now
@param Takings takings
@template.layout(context = context, title = context.text("common.overview"), content = @`
<div class="lead"><div><h1>${context.text("common.overview")}</h1></div><span class="live" id="live-state" role="status">${context.text("common.as-of")} ${context.time(context.now())}</span></div>
@template.takings(context, takings)
<div data-live="/overview/live">
@template.overviewlive(context, now)
</div>
`)
