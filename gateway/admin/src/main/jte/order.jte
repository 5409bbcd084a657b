@import tallygate.gateway.admin.console.view.DiscrepancyKinds
@import tallygate.gateway.admin.api.OrderQueryWording
@import tallygate.gateway.admin.console.view.OrderView
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentWording
@import tallygate.gateway.admin.console.view.SagaWording
@import tallygate.gateway.admin.web.LocalUrls
@param PageContext context
@param OrderView view
!{var order = view.order(); String title = order.id().isEmpty() ? context.text("payments.no-order") : context.text("order.order-named", order.id());}
@template.layout(context = context, title = title, content = @`
<div class="lead"><div><h1><bdi>${context.truncate(title, 120)}</bdi></h1></div></div>
@if(view.isCorrected())<p class="say" role="status">${context.text("order.corrected")}</p>@endif
@if(!order.id().isEmpty() && !(view.isCorrected() && order.summary().isEmpty()))<div class="say ${PaymentWording.tone(order)}" role="status"><h2>${PaymentWording.headline(context, order)}</h2>@if(!order.isComplete())<p>${context.text("payments.incomplete")}</p>@endif</div>@endif
@for(var open : order.discrepancies())
@template.openDiscrepancy(context, open)
@endfor
@for(var answered : view.answered())<p class="say"><bdi>${context.truncate(OrderView.detail(context, answered), 600)}</bdi> <a href="/discrepancies/${answered.id()}"><bdi>${context.text("order.answered-by", context.truncate(answered.resolvedBy(), 64), context.text(DiscrepancyKinds.answer(answered)), context.truncate(context.text(answered.resolution()), 200))}</bdi></a></p>
@endfor
@for(var missing : view.rejected())<div class="say wait"><h2><a href="/rejected/${missing.request()}">${context.text("rejected.of-order")}</a></h2><p><bdi>${context.text("rejected.of-order-text", context.money(missing.deltaMinor(), missing.currency()), context.time(missing.firstAt()))}</bdi></p></div>
@endfor
@if(!order.sagas().isEmpty())
<section class="card" aria-labelledby="sagas"><header><h2 id="sagas">${context.text("common.sagas")}</h2></header>
<table class="cards"><thead><tr><th scope="col">${context.text("common.saga")}</th><th scope="col">${context.text("common.status")}</th><th scope="col">${context.text("common.created")}</th></tr></thead><tbody>
@for(var saga : order.sagas())<tr><th scope="row"><a href="${SagaWording.address(saga.id())}"><bdi>${context.truncate(saga.type(), 64)}</bdi></a></th>@template.cell(context, context.text("common.status"), SagaWording.state(context, saga), false, false, "")<td class="nowrap" data-label="${context.text("common.created")}">${context.time(saga.createdAt())}</td></tr>
@endfor</tbody></table></section>
@endif
@if(!order.ledger().entries().isEmpty())
<section class="card" aria-labelledby="entries"><header><h2 id="entries">${context.text("ledger.entries")}</h2></header>@template.ledgerEntries(context, order.ledger().entries(), false)</section>
@endif
@if(!view.corrections().isEmpty())
<section class="card" aria-labelledby="corrections"><header><h2 id="corrections">${context.text("order.corrections")}</h2></header>
@for(var correction : view.corrections())<div class="delivery"><div>
<p><bdi>${OrderView.headline(context, correction)}</bdi>@if(correction.isKnown()) <time class="small faint" datetime="${correction.time().toString()}">${context.time(correction.time())}</time>@endif</p>
@for(var entry : correction.entries())<p class="small"><span class="money">${context.money(entry.amount().minor(), context.truncate(entry.amount().currency(), 16))}</span> · @if(entry.order().isEmpty())${context.text("payments.no-order")}@else<a href="${PaymentWording.address(entry.order())}"><bdi>${context.text("order.order-named", context.shortened(entry.order()))}</bdi></a>@endif</p>@endfor
@if(correction.author().isPresent())<p class="small soft"><bdi>${OrderView.author(context, correction.author().get())}</bdi></p>@endif
</div></div>@endfor
</section>
@endif
@if(!view.events().isEmpty())
<section class="card" aria-labelledby="deliveries"><header><h2 id="deliveries">${context.text("menu.deliveries")}</h2></header>
@for(var delivery : view.events(true))@template.orderEvent(context, view, delivery)@endfor
@if(!view.events(false).isEmpty())<details class="note" open="${view.events(true).isEmpty()}"><summary>${context.text("order.not-sent", view.events(false).size())}</summary>@for(var event : view.events(false))@template.orderEvent(context, view, event)@endfor</details>@endif
</section>
@endif
@if(!order.queries().isEmpty() || (context.may("operate") && !view.askable().isEmpty()))
<section class="card" aria-labelledby="queries"><header><h2 id="queries">${context.text("order-query.title")}</h2></header>
@for(var queries : order.queries())<p class="note">@if(queries.askedAt().isPresent())<time datetime="${queries.askedAt().get().toString()}">${context.time(queries.askedAt().get())}</time> · @endif<bdi>${context.truncate(context.text(OrderQueryWording.history(queries, context::time)), 600)}</bdi></p>@endfor
@template.askProvider(context, order.id(), view.askable())
</section>
@endif
@if(context.may("operate") && (!view.movable().isEmpty() || !order.id().isEmpty()))
<section class="card" aria-labelledby="correct"><details class="note" open="${order.id().isEmpty() || !order.discrepancies().isEmpty() || PaymentWording.tone(order).equals("fault")}"><summary id="correct">${context.text("ledger.correct")}</summary>@if(!view.movable().isEmpty())<p>${context.text("ledger.assign-hint")}</p>@endif
@for(var payment : view.movable().entrySet())
<form class="filter" method="get" action="/tasks/${payment.getValue().toString()}/correction"><input type="hidden" name="action" value="assign-order"><input type="hidden" name="back" value="${context.address()}">
<label><span><bdi>${context.text("ledger.move-payment", context.shortened(payment.getKey()))}</bdi></span><input name="orderId" required maxlength="255"></label><button>${context.text("ledger.assign")}…</button></form>
@endfor
@if(!order.id().isEmpty())<p><a class="button" href="/ledger/adjust?orderId=${LocalUrls.encode(order.id())}">${context.text("adjust.title")}…</a></p>@endif
</details></section>
@elseif(context.may("reconcile"))<p class="small soft">${context.text("adjust.others")}</p>
@endif
`)
