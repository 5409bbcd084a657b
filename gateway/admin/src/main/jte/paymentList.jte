@import java.util.List
@import java.util.Set
@import tallygate.gateway.admin.console.PaymentListPages
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.PaymentWording
@import tallygate.gateway.admin.console.view.TaskList
@import tallygate.gateway.admin.web.LocalUrls
@import tallygate.gateway.order.PaymentList
@param PageContext context
@param String text
@param PaymentList.Found found
@param TaskList.Filters filters
@param boolean isFiltered
@param List<tallygate.gateway.admin.api.TaskView> events
@param Set<String> undone
@param java.util.function.ToIntFunction<String> reports
@param List<String> askable
!{boolean isTest = filters.get("test").equals("true"); var undated = filters.with("since", "").with("until", "");}
@template.layout(context = context, title = context.text("ledger.payments"), search = text, content = @`
<div class="lead"><div><h1>${context.text("ledger.payments")}</h1><p>${context.text("payments.lead")}</p></div></div>
<nav class="views" aria-label="${context.text("common.status")}"><a href="${filters.with("state", "").address("/payments")}" aria-current="${filters.get("state").isEmpty() ? "page" : null}">${context.text("common.all")}</a>
@for(String state : PaymentListPages.STATES)<a href="${filters.with("state", state).address("/payments")}" aria-current="${state.equals(filters.get("state")) ? "page" : null}">${context.label("payment-state", state)}</a>@endfor</nav>
<nav class="views" aria-label="${context.text("common.time")}"><a href="${undated.with("range", "").address("/payments")}" aria-current="${undated.with("range", "").equals(filters) ? "page" : null}">${context.text("tasks.any-time")}</a>
@for(String range : PaymentListPages.RANGES)<a href="${undated.with("range", range).address("/payments")}" aria-current="${undated.with("range", range).equals(filters) ? "page" : null}">${context.range(range)}</a>@endfor</nav>
<section class="card" aria-label="${context.text("tasks.results")}">
<form class="filter" method="get" action="/payments"><input type="hidden" name="q" value="${filters.get("q")}"><input type="hidden" name="state" value="${filters.get("state")}"><input type="hidden" name="range" value="${filters.get("range")}">
<label><span>${context.text("ledger.from")}</span><input type="date" name="since" value="${filters.get("since")}"></label>
<label><span>${context.text("ledger.through")}</span><input type="date" name="until" value="${filters.get("until")}"></label>
<label><span>${context.text("ledger.delivery")}</span><select name="delivery"><option value="">${context.text("common.all")}</option>@for(String code : PaymentListPages.DELIVERIES)<option value="${code}" selected="${code.equals(filters.get("delivery"))}">${code.equals("none") ? context.text("payments.no-route") : context.label("ledger-delivery", code)}</option>@endfor</select></label>
<label><span>${context.text("order.environment")}</span><select name="test"><option value="false">${context.text("ledger.live")}</option><option value="true" selected="${isTest}">${context.text("ledger.test")}</option></select></label>
<button class="main">${context.text("common.apply")}</button>
</form>
@if(found.lines().isEmpty())<div class="void"><h2>${context.text(found.next().isPresent() ? "tasks.no-matches-so-far" : text.isEmpty() && !isFiltered ? "payments.empty" : "payments.no-match")}</h2>@if(!text.isEmpty() || !isFiltered)<p>${context.text(text.isEmpty() ? "payments.empty-hint" : "payments.no-match-hint")}</p>@endif@if(!text.isEmpty() && !text.contains("@"))<p><a href="/tasks?q=${LocalUrls.encode(text)}">${context.text("payments.search-deliveries")}</a></p>@endif
@template.askProvider(context, text, askable)</div>
@else
@if(found.lines().stream().noneMatch(line -> line.order().equals(text)))@template.askProvider(context, text, askable)@endif
<div class="wide" tabindex="0" role="group" aria-label="${context.text("ledger.payments")}"><table class="cards">
<thead><tr><th scope="col">${context.text("ledger.order")}</th><th scope="col">${context.text("common.status")}</th><th scope="col" class="right">${context.text("ledger.amount")}</th><th scope="col" class="right">${context.text("order.net")}</th><th scope="col">${context.text("ledger.delivery")}</th><th scope="col">${context.text("common.time")}</th></tr></thead>
<tbody>
@for(var line : found.lines())
!{var summary = line.summary(); String address = PaymentWording.address(line); String name = line.order().isEmpty() ? context.text("payments.no-order") : context.shortened(line.order());}
<tr data-href="${address.isEmpty() ? null : address}" data-id="${context.truncate(line.order(), 255)}"><th scope="row">@if(address.isEmpty())<bdi>${name}</bdi>@else<a href="${address}"><bdi>${name}</bdi></a>@endif<small><bdi>${context.truncate(line.account(), 64)}</bdi> · <bdi>${context.shortened(line.paymentId())}</bdi></small></th>
<td data-label="${context.text("common.status")}"><span class="st ${PaymentWording.sign(summary.state())}">${context.label("payment-state", summary.state().code())}</span>@if(undone.contains(line.order()))<div><span class="st warn">${context.text("saga-state.rolled-back")}</span></div>@endif@if(reports.applyAsInt(line.order()) > 0)<div><span class="st warn">${context.text("payments.has-discrepancy", reports.applyAsInt(line.order()))}</span></div>@endif@if(isTest)<small>${context.text("ledger.test")}</small>@endif</td>
<td class="right money" data-label="${context.text("ledger.amount")}">${PaymentWording.amounts(context, summary.collected())}</td>
<td class="right money" data-label="${context.text("order.net")}">${PaymentWording.amounts(context, summary.net())}</td>
<td data-label="${context.text("ledger.delivery")}">@for(var route : summary.deliveries().entrySet())<div><span class="st ${PaymentWording.sign(route.getValue())}">${context.label("ledger-delivery", route.getValue().code())}</span>@if(!route.getKey().equals(context.onlyRoute())) <bdi class="soft">${context.truncate(route.getKey(), 64)}</bdi>@endif@for(String former : line.formerOrderWith(route.getKey(), route.getValue()).stream().toList())<small><a href="${PaymentWording.address(former)}"><bdi>${context.text("payments.on-former-order", context.shortened(former))}</bdi></a></small>@endfor</div>@else<span class="soft">${PaymentWording.withoutDeliveries(context, summary)}</span>@endfor</td>
<td class="nowrap" data-label="${context.text("common.time")}"><time datetime="${line.paidAt().toString()}">${context.time(line.paidAt())}</time></td></tr>
@endfor
</tbody></table></div>
@endif
@if(found.lines().size() < PaymentListPages.ROWS && found.searchedBackTo().isPresent())<p class="note">${context.text("list.searched-back-to", context.minute(found.searchedBackTo().orElseThrow()))}</p>@endif
@if(found.next().isPresent())<p class="in line end"><a class="button" rel="next" href="${filters.with("after", found.next().get().text()).address("/payments")}">${context.text(text.isEmpty() && !isFiltered ? "common.next-page" : "payments.search-older")}</a></p>@endif
</section>
@if(!events.isEmpty())<section class="card" aria-labelledby="events"><header><h2 id="events">${context.text("payments.customer-events")}</h2></header>@template.tasktable(context, events, false)</section>@endif
`)
