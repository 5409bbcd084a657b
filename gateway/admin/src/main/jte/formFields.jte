@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
<input type="hidden" name="form" value="${context.formToken()}"><input type="hidden" name="once" value="${context.formKey()}"><input type="hidden" name="back" value="${context.address()}">