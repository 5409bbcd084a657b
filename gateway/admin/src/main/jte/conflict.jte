@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.Diff
@import tallygate.gateway.operations.ConflictRow
@import java.util.List
@param PageContext context
@param ConflictRow conflict
@param List<Diff.Line> lines
@param List<String> missing
@template.layout(context = context, title = context.text("conflict.conflict-named", conflict.id()), content = @`
<div class="lead"><div><p class="crumb"><a href="/conflicts">${context.text("common.conflicts")}</a></p><h1>${context.text("conflict.duplicate-different-payload")}</h1><p><bdi>${context.truncate(conflict.eventId(), 200)}</bdi> · <bdi>${context.truncate(conflict.endpoint(), 64)}</bdi> · <a href="/tasks/${conflict.task().toString()}">${context.text("conflict.task")} ${conflict.task().toString()}</a></p></div></div>
@for(String what : missing)<p class="say fault" role="status"><bdi>${context.truncate(what, 600)}</bdi></p>
@endfor<section class="card" aria-labelledby="diff"><header><h2 id="diff">${context.text("conflict.comparison")}</h2><span class="small soft">${context.text("conflict.masked")}</span></header>
<div class="wide" tabindex="0" role="group" aria-labelledby="diff"><table class="diff"><thead><tr><th scope="col">${context.text("conflict.first-payload-label")}</th><th scope="col">${context.text("conflict.conflicting-payload-not-delivered")}</th><th scope="col" class="pick"><span class="hidden">${context.text("conflict.same")}</span></th></tr></thead><tbody>
@for(Diff.Line line : lines)<tr class="${line.isSame() ? "" : "other"}"><td><bdi>${context.truncate(line.first(), 500)}</bdi></td><td><bdi>${context.truncate(line.other(), 500)}</bdi></td><td>${line.isSame() ? "=" : "≠"}</td></tr>
@endfor
</tbody></table></div></section>
@if(conflict.resolvedAt().isEmpty() && context.may("operate"))
<section class="card" aria-label="${context.text("conflict.resolution")}"><form class="in flow" method="post" action="/conflicts/${conflict.id()}/resolve">@template.formFields(context)<label><span>${context.text("common.resolution-note")}</span><textarea name="reason" required maxlength="1000"></textarea></label><p class="line end"><button class="main">${context.text("conflict.resolve-button")}</button></p></form></section>
@elseif(conflict.resolvedAt().isPresent())<p class="say good">${context.text("conflict.resolved-by-label")}${context.truncate(conflict.resolvedBy(), 64)}: <bdi>${context.truncate(conflict.resolution(), 1000)}</bdi></p>@endif
`)
