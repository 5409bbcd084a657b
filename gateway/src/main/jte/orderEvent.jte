@import tallygate.gateway.admin.console.view.DeliveryView
@import tallygate.gateway.admin.console.view.OrderView
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentWording
@import tallygate.gateway.admin.web.LocalUrls
@param PageContext context
@param OrderView page
@param DeliveryView view
!{var task = view.task(); String order = page.order().id();}
<div class="delivery"><div>
<p><a href="/tasks/${task.id()}"><bdi>${task.eventType().isEmpty() ? task.id() : context.truncate(task.eventType(), 60)}</bdi></a>@if(!task.route().equals(context.onlyRoute())) → <bdi>${context.truncate(task.route(), 64)}</bdi>@endif · <span class="money">${PaymentWording.amount(context, task)}</span> <time class="small faint" datetime="${task.createdAt().toString()}">${context.time(task.createdAt())}</time> <span class="small faint">· ${task.id()}</span></p>
<p><span class="g ${task.followsCarrier() ? "duplicate" : task.status()}" aria-hidden="true"></span> ${view.next(context)}</p>
@if(view.row().isDelivery() && view.row().payment().isRecovered())<p>${view.recovery(context)}</p>@endif
<p class="small soft"><bdi>${context.truncate(view.nextDetail(context), 600)}</bdi></p></div>
@if(context.may("operate"))<div class="line end">
@for(var action : view.actions(context))
<form method="post" action="/tasks/${task.id()}/change?orderId=${LocalUrls.encode(order)}">@template.formFields(context)<input type="hidden" name="version" value="${task.version()}"><input type="hidden" name="to" value="${action.key()}">@if(action.key().equals("release"))@for(long id : page.discrepanciesOf(view))<input type="hidden" name="discrepancy" value="${id}">@endfor@endif
@if(action.needsReason())<details class="pop"><summary class="button">${action.name()}…</summary><div class="flow">
<label><span>${context.text("common.reason")}</span><input class="full" name="reason" required maxlength="1000"></label>
<p class="small soft">${action.hint()}</p><button class="${action.key().equals("settle") ? "stop" : "main"}">${action.name()}</button></div></details>
@else<button class="${action.key().equals("retry") ? "main" : null}" title="${action.hint()}">${action.name()}</button>@endif
</form>
@endfor
@if(view.canVoid())<a class="button" href="/tasks/${task.id()}/correction?action=void&amp;back=${LocalUrls.encode(context.address())}">${context.text("ledger.void")}…</a>@endif
</div>@endif</div>
