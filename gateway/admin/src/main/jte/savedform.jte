@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.web.PendingForms
@param PageContext context
@param PendingForms.Form form
@param String back
@template.authlayout(context = context, title = context.text("confirm.saved-title"), content = @`
<p>${context.text("confirm.saved-lead")}</p>
<form class="flow" method="post" action="${form.action()}">
<input type="hidden" name="form" value="${context.formToken()}">
@for(var field : form.fields().entrySet())
@for(String value : field.getValue())
<input type="hidden" name="${field.getKey()}" value="${value}">
@if(!field.getKey().matches("back|once|version|to|discrepancy|resend|answer|seen|action") && !value.isEmpty())<p><span class="soft">${context.label("field", context.truncate(field.getKey(), 40))}</span> <bdi>${context.truncate(value, 200)}</bdi></p>@endif
@endfor
@endfor
<p class="line"><button class="main" autofocus>${context.text("confirm.submit")}</button><a class="button" href="${back}">${context.text("confirm.discard")}</a></p>
</form>
`)
