@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.web.Problem
@import tallygate.callback.Sentence
@param PageContext context
@param Problem problem
@param Sentence detail
@template.authlayout(context = context, title = context.label("problem", problem.code()), content = @`
<p><bdi>${context.truncate(context.text(detail), 600)}</bdi></p>
<p class="small soft"><code>${problem.status()} ${problem.code()}</code></p>
<p class="line"><a class="button" href="/">${context.text("common.overview")}</a></p>
`)
