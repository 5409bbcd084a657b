@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.TaskList
@param PageContext context
@param TaskList.Filters filters
@template.formFields(context)@for(var filter : filters.named().entrySet())<input type="hidden" name="${filter.getKey()}" value="${filter.getValue()}">@endfor
