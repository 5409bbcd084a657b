@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.TaskList
@import tallygate.gateway.operations.BulkPlans
@import tallygate.gateway.operations.FailureGroups
@import tallygate.gateway.operations.OperationsStore
@param PageContext context
@param TaskList.Filters filters
@param OperationsStore.Failures failures
<section class="card" aria-labelledby="causes"><header><h2 id="causes">${context.text("failed.causes")}</h2><span>${failures.isCut() ? context.text("failed.latest-only", context.number(BulkPlans.GROUPED_MAX)) : context.text("failed.lead")}</span></header>
<div class="wide" tabindex="0" role="group" aria-labelledby="causes"><table class="cards"><thead><tr><th scope="col">${context.text("failed.cause")}</th><th scope="col">${context.text("common.route")}</th><th scope="col" class="right">${context.text("failed.task-count")}</th><th scope="col" class="right">${context.text("failed.undelivered-amount")}</th><th scope="col">${context.text("failed.first")}</th><th scope="col">${context.text("common.last")}</th>@if(context.may("operate"))<th scope="col"><span class="hidden">${context.text("common.actions")}</span></th>@endif</tr></thead><tbody>
@for(FailureGroups.Cause cause : FailureGroups.of(failures.tasks()))
<tr><th scope="row"><a href="${filters.addressOf(cause)}"><bdi>${context.truncate(cause.message().isEmpty() ? context.text("failed.no-message") : context.text(cause.message()), 200)}</bdi></a></th>
<td data-label="${context.text("common.route")}"><bdi>${context.truncate(cause.route(), 64)}</bdi></td>
<td class="right" data-label="${context.text("failed.task-count")}"><strong>${context.number(cause.tasks().size())}</strong></td>
<td class="right money" data-label="${context.text("failed.undelivered-amount")}">@for(var sum : cause.money().entrySet())<div><data value="${context.truncate(sum.getKey(), 16)}:${sum.getValue()}">${context.money(sum.getValue(), context.truncate(sum.getKey(), 16))}</data></div>@else<span class="faint">–</span>@endfor@for(var sum : cause.testMoney().entrySet())<small>${context.text("failed.test-amount", context.money(sum.getValue(), context.truncate(sum.getKey(), 16)))}</small>@endfor</td>
<td class="nowrap" data-label="${context.text("failed.first")}"><time datetime="${cause.first().toString()}" title="${context.time(cause.first())}">${context.ago(cause.first())}</time></td>
<td class="nowrap" data-label="${context.text("common.last")}"><time datetime="${cause.last().toString()}" title="${context.time(cause.last())}">${context.ago(cause.last())}</time></td>
@if(context.may("operate"))<td class="right"><form method="post" action="/failed/${cause.key()}/plan">@template.filterFields(context, filters)<button>${context.text("failed.retry-all")}</button></form></td>@endif</tr>
@endfor
</tbody></table></div></section>
