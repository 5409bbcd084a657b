@import java.util.List
@import java.util.Map
@import java.util.Optional
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.payment.Correction
@param PageContext context
@param String task
@param String action
@param Optional<String> order
@param String paid
@param String overdrawn
@param Correction.Preview preview
@param boolean needsApproval
!{boolean isUndo = action.equals("undo-void"); String title = context.text(order.isPresent() ? "ledger.assign" : isUndo ? "ledger.undo-void" : "ledger.void");}
@template.layout(context = context, title = title, content = @`
<div class="lead"><div><p class="crumb"><a href="/tasks/${task}/order?current=true">${context.text("common.order")}</a></p><h1>${title}</h1><p><bdi>${context.truncate(order.isPresent() ? context.text("effect.assign", task, order.get()) : context.text(isUndo ? "effect.undo-void" : "effect.void", task), 600)}</bdi></p></div></div>
@if(!paid.isEmpty())<p class="say wait" role="status">${context.text("ledger.target-paid", paid)}</p>@endif
@if(preview.entries().isEmpty() && !preview.standing().isEmpty() && preview.standing().stream().allMatch(entry -> order.equals(Optional.of(entry.order()))))<p class="say wait" role="status">${context.text("ledger.same-order")}</p>@endif
@if(!overdrawn.isEmpty())<p class="say wait" role="status">${context.text("ledger.void-overdraws", overdrawn)}</p>@endif
<div class="two"><div>
@for(var part : List.of(Map.entry("ledger.booked-now", preview.standing()), Map.entry("ledger.new-entries", preview.entries())))
<section class="card" aria-label="${context.text(part.getKey())}"><header><h2>${context.text(part.getKey())}</h2></header>
@if(part.getValue().isEmpty())<p class="in soft">${context.text("ledger.none")}</p>@else
<table class="cards fixed"><thead><tr><th scope="col">${context.text("ledger.entry")}</th><th scope="col">${context.text("ledger.order")}</th><th scope="col" class="right">${context.text("ledger.amount")}</th></tr></thead><tbody>
@for(var entry : part.getValue())<tr><th scope="row">${context.label("ledger-kind", entry.key().kindCode())}@if(entry.isTest())<small>${context.text("ledger.test")}</small>@endif</th><td data-label="${context.text("ledger.order")}"><bdi>${entry.order().isEmpty() ? "–" : context.shortened(entry.order())}</bdi></td><td class="right money" data-label="${context.text("ledger.amount")}">${context.money(entry.amount().minor(), context.truncate(entry.amount().currency(), 16))}</td></tr>
@endfor</tbody></table>@endif</section>
@endfor
</div>
<aside class="card" aria-label="${context.text("common.actions")}"><form class="in flow" method="post" action="/tasks/${task}/${action}">
@template.formFields(context)@if(order.isPresent())<input type="hidden" name="orderId" value="${order.get()}">@endif
<label><span>${context.text(order.isPresent() ? "ledger.assign-reason" : isUndo ? "common.reason" : "ledger.void-reason")}</span><input class="full" name="reason" required maxlength="1000"></label>
<p class="small soft">${context.text(needsApproval ? "ledger.needs-approval" : "ledger.takes-effect")}</p>
<p class="line end"><a class="button" href="/tasks/${task}/order?current=true">${context.text("ledger.cancel")}</a><button class="main">${needsApproval ? context.text("ledger.request-approval") : title}</button></p>
</form></aside></div>
`)
