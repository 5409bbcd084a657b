@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.Listing
@param PageContext context
@param String head
@param Listing.Cell cell
@param boolean isFirst
@param boolean isRight
@param String href
@if(isFirst)
<th scope="row" class="${cell.isTime() ? "nowrap" : null}">@if(href.isEmpty())<bdi>${context.truncate(cell.text(), 300)}</bdi>@else<a href="${href}"><bdi>${context.truncate(cell.text(), 300)}</bdi></a>@endif@if(!cell.more().isEmpty())<small><bdi>${context.truncate(cell.more(), 300)}</bdi></small>@endif</th>
@else
<td data-label="${head}" class="${isRight && cell.isNumber() ? "right" : cell.isTime() ? "nowrap" : cell.text().length() > 48 ? "all" : null}">@if(!cell.sign().isEmpty())<span class="st ${cell.sign()}"><bdi>${context.truncate(cell.text(), 300)}</bdi></span>@elseif(!cell.href().isEmpty())<a href="${cell.href()}"><bdi>${context.truncate(cell.text(), 300)}</bdi></a>@elseif(!cell.text().isEmpty())<bdi>${context.truncate(cell.text(), 20_000)}</bdi>@endif@if(!cell.more().isEmpty())<small><bdi>${context.truncate(cell.more(), 600)}</bdi></small>@endif@for(var button : cell.buttons())<form method="post" action="${button.action()}">@template.formFields(context)@if(!button.warning().isEmpty())<details class="pop"><summary class="button">${button.text()}…</summary><div class="flow"><p class="small">${button.warning()}</p>@if(button.question().isPresent())!{var question = button.question().get();}<label><span>${question.text()}</span><select name="${question.name()}" required><option value=""></option>@for(var choice : question.choices())<option value="${choice.value()}">${choice.text()}</option>@endfor</select></label>@endif<button class="stop">${button.text()}</button></div></details>@else<button>${button.text()}</button>@endif</form>@endfor</td>
@endif
