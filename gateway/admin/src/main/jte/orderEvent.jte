@import tallygate.gateway.admin.console.view.DeliveryView
@import tallygate.gateway.admin.console.view.OrderView
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentWording
@param PageContext context
@param OrderView page
@param DeliveryView view
!{var task = view.task();}
<div class="delivery"><div>
<p><a href="/tasks/${task.id()}"><bdi>${task.eventType().isEmpty() ? task.id() : context.truncate(task.eventType(), 60)}</bdi></a>@if(!task.route().equals(context.onlyRoute())) → <bdi>${context.truncate(task.route(), 64)}</bdi>@endif · <span class="money">${PaymentWording.amount(context, task)}</span> <time class="small faint" datetime="${task.createdAt().toString()}">${context.time(task.createdAt())}</time> <span class="small faint">· ${task.id()}</span></p>
<p><span class="g ${task.followsCarrier() ? "duplicate" : task.status()}" aria-hidden="true"></span> ${view.next(context)}</p>
@if(view.row().isDelivery() && view.row().payment().event().isRecovered())<p>${view.recovery(context)}</p>@endif
<p class="small soft"><bdi>${context.truncate(view.nextDetail(context), 600)}</bdi></p></div>
@template.deliveryActions(context, view, page.order().id(), page.discrepanciesOf(view), false)</div>
