@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.TaskList
@param PageContext context
@param TaskList.Filters filters
<input type="hidden" name="form" value="${context.formToken()}">@for(var filter : filters.named().entrySet())<input type="hidden" name="${filter.getKey()}" value="${filter.getValue()}">@endfor
