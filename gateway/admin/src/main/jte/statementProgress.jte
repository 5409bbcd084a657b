@import tallygate.config.text.Messages
@import tallygate.gateway.admin.api.StatementsApi
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param Messages text
@param StatementsApi.Job job
!{var title = text.get("progress.title", job.account());}
@template.layout(context = context, title = title, content = @`
<div class="lead"><div><p class="crumb"><a href="/statements">${text.get("day.title")}</a></p><h1>${title}</h1><p>${text.get("progress.lead")}</p></div></div>
<p class="say" role="status">${text.get("phase." + job.phase(), context.number(job.rows()), context.number(job.totalRows()))}</p>
`)
