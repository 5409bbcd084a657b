@import java.util.List
@import tallygate.gateway.admin.console.view.DeliveryView
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.web.LocalUrls
@import tallygate.gateway.discrepancy.DiscrepancyRow
@param PageContext context
@param DeliveryView view
@param String order
@param List<DiscrepancyRow> discrepancies
@param boolean isOwnPage
!{var task = view.task();}
@if(context.may("operate"))<div class="line end">
@for(var action : view.actions(context))
<form method="post" action="/tasks/${task.id()}/change?orderId=${LocalUrls.encode(order)}">@template.formFields(context)<input type="hidden" name="version" value="${task.version()}"><input type="hidden" name="to" value="${action.key()}">@if(action.key().equals("release"))@for(var open : discrepancies)<input type="hidden" name="discrepancy" value="${open.id()}">@endfor@endif
@if(action.needsReason())<details class="pop"><summary class="button">${action.name()}…</summary><div class="flow">
<label><span>${context.text("common.reason")}</span><input class="full" name="reason" required maxlength="1000"></label>
<p class="small soft">${action.hint()}</p><button class="${action.key().equals("settle") ? "stop" : "main"}">${action.name()}</button></div></details>
@else<button class="${action.key().equals("retry") ? "main" : null}" title="${action.hint()}">${action.name()}</button>@endif
</form>
@endfor
@if(view.correction(isOwnPage ? "" : order).isPresent())!{String correction = view.correction(isOwnPage ? "" : order).get();}<a class="button" href="/tasks/${view.correctedTask().toString()}/correction?action=${correction}&amp;back=${LocalUrls.encode(context.address())}">${context.text(correction.equals("void") ? "ledger.void" : "ledger.undo-void")}…</a>@endif
</div>
@if(view.isVoidedButInShop())<p class="small soft">${context.text("order.void-stays")}</p>@endif
@endif
