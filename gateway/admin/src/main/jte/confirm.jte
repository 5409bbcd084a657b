@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String to
@param String fault
@param boolean isExternal
@template.authlayout(context = context, title = context.text("confirm.confirm-identity"), content = @`
@if(isExternal)
<p>${context.text("confirm.sign-in-identity-provider")}</p>
<p><a class="button main full" href="/confirm/oidc?to=${tallygate.gateway.admin.web.LocalUrls.encode(to)}">${context.text("confirm.continue-identity-provider")}</a></p>
@else
<p>${context.text("confirm.enter-password-continue")}</p>
@if(!fault.isEmpty())<p class="say fault" role="alert">${fault}</p>@endif
<form class="flow" method="post" action="/confirm">
<input type="hidden" name="form" value="${context.formToken()}">
<input type="hidden" name="to" value="${to}">
<label><span>${context.text("common.password")}</span><input class="full" name="password" type="password" autocomplete="current-password" required maxlength="256" autofocus></label>
<button class="main full">${context.text("confirm.confirm")}</button>
</form>
@endif
`)
