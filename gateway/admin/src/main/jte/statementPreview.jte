@import tallygate.config.text.Messages
@import tallygate.gateway.reconcile.imports.StatementJob
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param Messages text
@param StatementJob job
@param String gaps
!{var first = job.imported().getFirst().preview(); var isOne = job.imported().size() == 1;}
@template.layout(context = context, title = text.get("preview.title"), content = @`
<div class="lead">
  <div><p class="crumb"><a href="/statements">${text.get("day.title")}</a></p><h1>${text.get("preview.title")}</h1><p>${text.get("preview.lead", job.account())}</p></div>
</div>
<section class="card" aria-label="${text.get("preview.period")}">
<header><h2>${text.get("preview.period")}</h2></header>
<form class="in flow" method="post" action="/statements/jobs/${job.id()}/import">@template.formFields(context)
@if(isOne)
<p>${text.get(!first.coversDays() ? "preview.covers-no-day" : first.periodStated() ? "preview.period-stated" : "preview.period-confirm")}</p>
@else
<p>${text.get("preview.many", job.imported().size(), job.period().orElseThrow().first(), job.period().orElseThrow().last())}</p>
@if(!gaps.isEmpty())<p class="say wait">${text.get("preview.gaps", gaps)}</p>@endif
@endif
<p class="line"><label><span>${text.get("upload.day")}</span> <input type="date" name="day" value="${isOne ? first.periodFrom() : ""}" required="${isOne}"></label><label><span>${text.get("upload.through")}</span> <input type="date" name="through" value="${isOne ? first.periodThrough() : ""}" required="${isOne}"></label><button class="main">${text.get("upload.import")}</button></p>
</form>
</section>
@for(var imported : job.imported())
!{var preview = imported.preview(); var title = isOne ? text.get("preview.totals") : imported.file();}
<section class="card" aria-label="${title}">
  <header><h2><bdi>${title}</bdi></h2></header>
  <div class="in">
    @for(var file : preview.files())
      <p><bdi>${context.truncate(file.name(), 200)}</bdi>: @if(file.report().isEmpty())${text.get("kind.unread-file")}@else${file.report()}, ${text.get("row-count", context.number(file.rows()))}@endif</p>
    @endfor
    @if(preview.skippedOrders() > 0)<p class="say wait">${text.get("preview.skipped-orders", preview.skippedOrders())}</p>@endif
    @if(!preview.firstDay().isEmpty())<p>${text.get("preview.days", preview.firstDay(), preview.lastDay())}</p>@endif
  </div>
  @if(!preview.totals().isEmpty())<table>
    <thead><tr><th scope="col">${text.get("kind")}</th><th scope="col" class="right">${text.get("rows")}</th><th scope="col" class="right">${text.get("amount")}</th></tr></thead>
    <tbody>
    @for(var total : preview.totals())
      <tr><td>${text.get("kind." + total.kind())}</td><td class="right">${context.number(total.rows())}</td><td class="right">${context.money(total.sumMinor(), total.currency())}</td></tr>
    @endfor
    </tbody>
  </table>@endif
</section>
@template.statementRows(context, text, text.get("preview.not-understood"), preview.notUnderstood())
@endfor
@if(isOne)@template.statementRows(context, text, text.get("preview.first-rows"), first.firstRows())@endif
`)
