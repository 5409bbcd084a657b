@import java.util.List
@import tallygate.gateway.admin.api.TasksApi
@import tallygate.gateway.admin.console.view.TimelineWording
@import tallygate.gateway.admin.console.view.DeliveryView
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentWording
@import tallygate.gateway.admin.web.LocalUrls
@import tallygate.gateway.discrepancy.DiscrepancyRow
@import tallygate.gateway.operations.TimelineEntry
@param PageContext context
@param List<DiscrepancyRow> discrepancies
@param DeliveryView view
@param List<TimelineEntry> history
@param List<TasksApi.AttemptView> attempts
!{var task = view.task(); var row = view.row(); String title = PaymentWording.orderName(context, task.bizId()) + " · " + PaymentWording.amount(context, task); String id = context.text(view.row().isDelivery() ? "order.delivery-named" : "order.event-named", task.id());}
@template.layout(context = context, title = title, content = @`
<div class="lead"><div><h1><bdi>${title}</bdi></h1><p>${id} · <bdi>${context.truncate(task.eventType(), 60)}</bdi></p></div>
@if(context.may("payload"))<a class="button" href="/tasks/${task.id()}/payload">${context.text("payments.webhook")}</a>@if(view.row().isDelivery())<a class="button" href="/tasks/${task.id()}/request">${context.text("payments.request")}</a>@endif@endif
<a class="button" href="/tasks/${task.id()}/order"><bdi>${PaymentWording.orderName(context, task.bizId())}</bdi></a></div>
<div class="say ${view.tone()}" role="status"><h2>${view.next(context)}</h2><p><bdi>${context.truncate(view.nextDetail(context), 600)}</bdi></p></div>
@for(var open : discrepancies)@template.openDiscrepancy(context, open)@endfor
@if(context.may("operate") && (view.correction(task.bizId()).isPresent() || !view.actions(context).isEmpty()))
<section class="card" id="actions" aria-labelledby="actions-title"><div class="delivery"><h2 id="actions-title">${context.text("common.actions")}</h2>@template.deliveryActions(context, view, task.bizId(), discrepancies, true)</div></section>
@endif
<div class="two"><div>
@if(!attempts.isEmpty())
<section class="card" id="attempts" aria-labelledby="responses"><header><h2 id="responses">${context.text("order.responses")}</h2><span>${context.text("order.responses-hint")}</span></header>
@for(var attempt : attempts)
<details class="note" open="${attempt.equals(attempts.getFirst())}"><summary>${context.text("order.attempt", attempt.attempt())} · <strong>${attempt.status().map(status -> "HTTP " + status).orElse(context.text(attempt.body().isEmpty() ? "order.no-response" : "order.exception"))}</strong> · ${context.number(attempt.durationMillis())} ms · <code>${context.truncate(attempt.url(), 300)}</code></summary>
@if(!attempt.body().isEmpty())<pre class="code" tabindex="0" role="group" aria-label="${context.text("order.attempt", attempt.attempt())}"><bdi>${context.truncate(attempt.body().replace("\r\n", "\n"), 8192)}</bdi></pre>@endif
@if(attempt.truncated())<p>${context.text("order.truncated")}</p>@endif
</details>
@endfor
</section>
@endif
<section class="card" aria-labelledby="history"><header><h2 id="history">${context.text("common.timeline")}</h2></header>
@for(var entry : history)<p class="note"><time datetime="${entry.at().toString()}">${context.time(entry.at())}</time> · <strong>${context.label("event", entry.kind())}</strong> <bdi>${context.truncate(TimelineWording.detail(context, entry), 600)}</bdi></p>@endfor
</section></div>
<aside class="card" aria-label="${context.text("payments.details")}"><dl class="facts in">
<dt>${context.text("common.endpoint")}</dt><dd><a href="/endpoints/${LocalUrls.encode(task.endpoint())}"><bdi>${context.truncate(task.endpoint(), 64)}</bdi></a> <span class="faint">${context.truncate(task.provider(), 64)}</span></dd>
<dt>${context.text("common.route")}</dt><dd><a href="/lanes"><bdi>${context.truncate(task.route(), 64)}</bdi></a></dd>
<dt>${context.text("order.event-id")}</dt><dd><code>${context.truncate(task.eventId(), 300)}</code> <button type="button" class="copy" data-copy="${task.eventId()}" aria-label="${context.text("order.copy-event-id")}"></button></dd>
<dt>${context.text("order.transaction-id")}</dt><dd>@if(task.providerTxnId().isEmpty())–@else<code>${context.truncate(task.providerTxnId(), 300)}</code> <button type="button" class="copy" data-copy="${task.providerTxnId()}" aria-label="${context.text("order.copy-transaction-id")}"></button>@endif</dd>
<dt>${context.text("common.stored")}</dt><dd><time datetime="${task.createdAt().toString()}">${context.time(task.createdAt())}</time>, <span class="faint">${context.ago(task.createdAt())}</span></dd>
<dt>${context.text("common.attempts")}</dt><dd>${task.attempts()} </dd>
@if((row.payment().booking().awaitsBooking() || task.status().equals("compensated")) && task.amountMinor().isPresent())<dt>${context.text("order.stated-amount")}</dt><dd>${context.money(task.amountMinor(), context.truncate(row.currency(), 16))}</dd>@endif
@if(task.effectKey().isPresent())<dt>${context.text("order.effect")}</dt><dd><code>${context.truncate(task.effectKey().get(), 200)}</code></dd>@endif
@if(task.effectOf().isPresent())<dt>${context.text("order.carried-by")}</dt><dd><a href="/tasks/${task.effectOf().get()}">${task.effectOf().get()}</a></dd>@endif
@if(task.test())<dt>${context.text("order.environment")}</dt><dd>${context.text("order.test-event")}</dd>@endif
@if(task.lastError().isPresent())<dt>${context.text(task.status().equals("success") ? "order.earlier-error" : "order.last-error")}</dt><dd><bdi>${context.truncate(context.text(task.lastError().get()), 512)}</bdi></dd>@endif
</dl></aside></div>
`)
