@import java.util.List
@import java.util.Optional
@import tallygate.gateway.admin.console.view.Listing
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.SagaSteps
@import tallygate.gateway.saga.store.SagaAdminStore
@param PageContext context
@param Listing list
@param List<SagaSteps.Step> steps
@param Optional<SagaAdminStore.AwaitedPayment> payment
@template.layout(context = context, title = list.title, content = @`
<div class="lead"><div><p class="crumb"><a href="${list.parent.href()}">${list.parent.text()}</a></p><h1><bdi>${context.truncate(list.title, 200)}</bdi></h1><p><bdi>${context.truncate(list.lead, 400)}</bdi></p></div>@for(var link : list.links)<a class="button" href="${link.href()}">${link.text()}</a>@endfor</div>
@if(!list.note.text().isEmpty())<p class="say ${list.note.tone()}" role="status"><bdi>${context.truncate(list.note.text(), 600)}</bdi></p>@endif
@if(payment.isPresent())!{var price = payment.get().price(); var received = payment.get().received();}
<section class="card" aria-labelledby="payment"><header><h2 id="payment">${context.text("saga.payment")}</h2></header><dl class="facts in">
<dt>${context.text("saga.amount-awaited")}</dt><dd class="money">${context.money(price.minor(), price.currency())}</dd>
<dt>${context.text("saga.amount-received")}</dt><dd class="money">${context.money(received.minor(), received.currency())}</dd>
<dt>${context.text("saga.amount-missing")}</dt><dd class="money">${context.money(Math.max(0, price.minor() - received.minor()), price.currency())}</dd>
@for(var other : payment.get().otherCurrencies())<dt>${context.text("saga.other-currency")}</dt><dd class="money">${context.money(other.minor(), context.truncate(other.currency(), 16))}</dd>@endfor
</dl></section>
@endif
@if(!steps.isEmpty())<section class="card" aria-labelledby="steps"><header><h2 id="steps">${context.text("saga.steps")}</h2><span>${context.text("saga.forward-above-compensation-below")}</span></header>
<ol class="saga">@for(var step : steps)<li><div class="box ${step.forward().sign()}"><h3><span class="g ${step.forward().sign()}" aria-hidden="true"></span><b>${step.number()}.</b> <bdi>${context.truncate(step.forward().name(), 64)}</bdi></h3><p><bdi>${context.truncate(step.forward().text(), 120)}</bdi></p></div><div class="join"></div><div class="box ${step.back().sign()}"><h3><span class="g ${step.back().sign()}" aria-hidden="true"></span><bdi>${context.truncate(step.back().name(), 64)}</bdi></h3><p><bdi>${context.truncate(step.back().text(), 120)}</bdi></p></div></li>
@endfor</ol></section>@endif
<div class="two"><section class="card" aria-label="${context.text("common.timeline")}"><div class="wide" tabindex="0" role="group" aria-label="${context.text("common.timeline")}"><table class="cards saga-events"><thead><tr>@for(String head : list.headings)<th scope="col">${head}</th>@endfor</tr></thead><tbody>
@for(var row : list.rows)<tr>@for(int i = 0; i < row.cells().size(); i++)@template.cell(context, list.headings.get(i), row.cells().get(i), (i < 1), list.isNumber(i), row.href())@endfor</tr>
@endfor</tbody></table></div></section>
<aside id="actions">@for(var form : list.forms)@template.act(context, form)@endfor</aside></div>
`)
