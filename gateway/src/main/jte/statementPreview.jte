@import tallygate.config.text.Messages
@import tallygate.gateway.admin.api.StatementsApi
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param Messages text
@param StatementsApi.Job job
!{var preview = job.imported().orElseThrow().preview();}
@template.layout(context = context, title = text.get("preview.title"), content = @`
<div class="lead">
  <div><p class="crumb"><a href="/statements">${text.get("day.title")}</a></p><h1>${text.get("preview.title")}</h1><p>${text.get("preview.lead", job.account())}</p></div>
</div>
<section class="card" aria-label="${text.get("preview.period")}">
<header><h2>${text.get("preview.period")}</h2></header>
<form class="in flow" method="post" action="/statements/jobs/${job.id()}/import"><input type="hidden" name="form" value="${context.formToken()}">
<p>${text.get(!preview.coversDays() ? "preview.covers-no-day" : preview.periodStated() ? "preview.period-stated" : "preview.period-confirm")}</p>
<p class="line"><label><span>${text.get("upload.day")}</span> <input type="date" name="day" value="${preview.periodFrom()}" required></label><label><span>${text.get("upload.through")}</span> <input type="date" name="through" value="${preview.periodThrough()}" required></label><button class="main">${text.get("upload.import")}</button></p>
</form>
</section>
<section class="card" aria-label="${text.get("preview.totals")}">
  <header><h2>${text.get("preview.totals")}</h2></header>
  <div class="in">
    @for(var file : preview.files())
      <p><bdi>${context.truncate(file.name(), 200)}</bdi>: @if(file.report().isEmpty())${text.get("kind.unread-file")}@else${file.report()}, ${text.get("row-count", context.number(file.rows()))}@endif</p>
    @endfor
    @if(preview.skippedOrders() > 0)<p class="say wait">${text.get("preview.skipped-orders", preview.skippedOrders())}</p>@endif
    @if(!preview.firstDay().isEmpty())<p>${text.get("preview.days", preview.firstDay(), preview.lastDay())}</p>@endif
  </div>
  <table>
    <thead><tr><th scope="col">${text.get("kind")}</th><th scope="col" class="right">${text.get("rows")}</th><th scope="col" class="right">${text.get("amount")}</th></tr></thead>
    <tbody>
    @for(var total : preview.totals())
      <tr><td>${text.get("kind." + total.kind())}</td><td class="right">${context.number(total.rows())}</td><td class="right">${context.money(total.sumMinor(), total.currency())}</td></tr>
    @endfor
    </tbody>
  </table>
</section>
@template.statementRows(context, text, text.get("preview.not-understood"), preview.notUnderstood())
@template.statementRows(context, text, text.get("preview.first-rows"), preview.firstRows())
`)
