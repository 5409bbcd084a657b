@import java.util.List
@import tallygate.gateway.admin.api.TaskView
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentWording
@import tallygate.gateway.admin.console.view.TaskList
@param PageContext context
@param List<TaskView> tasks
@param boolean hasBoxes
<div class="wide" tabindex="0" role="group" aria-label="${context.text("common.tasks")}"><table class="cards brief">
<caption class="hidden">${context.text("tasks.tasks-order-amount-status")}</caption>
<thead><tr>@if(hasBoxes)<th scope="col" class="pick"><span class="hidden">${context.text("tasks.select")}</span></th>@endif<th scope="col">${context.text("common.status")}</th><th scope="col">${context.text("common.order")}</th><th scope="col" class="right">${context.text("common.amount")}</th><th scope="col">${context.text(context.onlyRoute().isEmpty() ? "tasks.endpoint-route" : "common.endpoint")}</th><th scope="col" class="right">${context.text("common.attempts")}</th><th scope="col">${context.text("tasks.next")}</th><th scope="col">${context.text("common.event")}</th></tr></thead>
<tbody>
@for(TaskView task : tasks)
<tr data-href="${PaymentWording.address(task)}" data-id="${task.id()}">
@if(hasBoxes)<td class="pick">@if((task.status().equals("failed") && !task.followsCarrier()) || TaskList.isOnHold(task))<input type="checkbox" name="task" value="${task.id()}" form="picked" aria-label="${context.text("tasks.select-task", task.id())}">@endif</td>@endif
<td class="state">@template.state(context, task)@if(List.of("failed", "pending").contains(task.status()) && task.lastError().isPresent())!{String error = context.text(task.lastError().get());}<small class="clip" title="${context.truncate(error, 300)}"><bdi>${context.truncate(error, 90)}</bdi></small>@endif</td>
<th scope="row"><a href="${PaymentWording.address(task)}"><bdi>${task.bizId().isEmpty() ? context.text("payments.no-order") : context.shortened(task.bizId())}</bdi></a><small>${task.id()}</small></th>
<td class="right money">${PaymentWording.amount(context, task)}@if(task.test())<small>${context.text("ledger.test")}</small>@endif</td>
<td class="all"><bdi>${context.truncate(task.endpoint(), 64)}</bdi>@if(!task.route().equals(context.onlyRoute()))<small>→ <bdi>${context.truncate(task.route(), 64)}</bdi></small>@endif</td>
<td class="right">${task.attempts()}</td>
<td class="nowrap when">@if(task.holdReason().isPresent())${context.next(task)}@else<time datetime="${task.nextAt().toString()}" title="${context.time(task.nextAt())}">${context.next(task)}</time>@endif</td>
<td class="all event"><a href="/tasks/${task.id()}"><bdi>${task.eventType().isEmpty() ? task.id() : context.truncate(task.eventType(), 60)}</bdi></a><small><code title="${context.truncate(task.eventId(), 300)}">${context.shortened(task.eventId())}</code></small></td>
</tr>
@endfor
</tbody></table></div>
