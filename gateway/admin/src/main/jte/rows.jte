@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.Listing
@param PageContext context
@param Listing list
@param boolean isHeaded
<section class="card" aria-label="${list.title}">
@if(isHeaded)<header><h2>${list.title}</h2></header>@endif
@if(list.rows.isEmpty())<div class="void"><h2>${list.emptyTitle}</h2><p>${list.emptyText}</p></div>
@else
<div class="wide" tabindex="0" role="group" aria-label="${list.title}"><table class="cards"><thead><tr>@for(int i = 0; i < list.headings.size(); i++)<th scope="col" class="${list.isNumber(i) ? "right" : null}">${list.headings.get(i)}</th>@endfor</tr></thead><tbody>
@for(var row : list.rows)
<tr data-href="${row.href()}" data-id="${row.id()}">@for(int i = 0; i < row.cells().size(); i++)@template.cell(context, list.headings.get(i), row.cells().get(i), (i < 1), list.isNumber(i), row.href())@endfor</tr>
@endfor
</tbody></table></div>
@endif
@if(!list.nextPage.isEmpty())<div class="pages"><span></span><a class="button" href="${list.nextPage}">${context.text("common.next-page")}</a></div>@endif
</section>
