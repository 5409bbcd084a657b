@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String at
@param String name
@param int count
@param String current
<li><a href="${at}" aria-current="${current}">${name}@if(count > 0) <b class="hot">${count >= 1000 ? "1,000+" : context.number(count)}</b>@endif</a></li>
