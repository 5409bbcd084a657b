@import tallygate.gateway.admin.api.PaymentListApi
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentWording
@param PageContext context
@param PaymentListApi.Order order
<div class="say ${PaymentWording.tone(order)}" role="status"><h2>${PaymentWording.headline(context, order)}</h2>@if(!order.isComplete())<p>${context.text("payments.incomplete")}</p>@endif</div>
