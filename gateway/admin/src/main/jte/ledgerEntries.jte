@import java.util.List
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentWording
@import tallygate.gateway.payment.query.LedgerRow
@param PageContext context
@param List<LedgerRow> entries
@param boolean isAcrossOrders
<div class="wide" tabindex="0" role="group" aria-label="${context.text("ledger.entries")}"><table class="cards">
<thead><tr><th scope="col">${context.text("ledger.entry")}</th>@if(isAcrossOrders)<th scope="col">${context.text("ledger.order")}</th>@endif<th scope="col" class="right">${context.text("ledger.amount")}</th>@if(isAcrossOrders)<th scope="col">${context.text("ledger.delivery")}</th>@endif</tr></thead>
<tbody>
@for(LedgerRow entry : entries)
<tr><th scope="row">${context.label("ledger-kind", entry.kind().code())}@if(!entry.corrects().isEmpty()) · ${context.text("ledger.correction")}@endif<small><time datetime="${entry.time().toString()}">${context.time(entry.time())}</time> · <bdi>${context.truncate(entry.account(), 64)}</bdi> · <bdi>${context.shortened(entry.paymentId())}</bdi>@if(entry.isUnverified()) · ${context.text("order.stored-before-upgrade")}@endif</small></th>
@if(isAcrossOrders)<td data-label="${context.text("ledger.order")}">@if(entry.order().isEmpty())–@else<a href="${PaymentWording.address(entry.order())}"><bdi>${context.shortened(entry.order())}</bdi></a>@endif</td>@endif
<td class="right money" data-label="${context.text("ledger.amount")}">${context.money(entry.amount().minor(), context.truncate(entry.amount().currency(), 16))}</td>
@if(isAcrossOrders)<td data-label="${context.text("ledger.delivery")}">!{String state = PaymentWording.sign(entry.delivery());}@if(entry.task().isPresent() && entry.delivery() != LedgerRow.Delivery.EXPIRED)<a class="st ${state}" href="/tasks/${entry.task().get().toString()}">${context.label("ledger-delivery", entry.delivery().code())}</a>@else<span class="st ${state}">${context.label("ledger-delivery", entry.delivery().code())}</span>@endif</td>@endif</tr>
@endfor
</tbody></table></div>
