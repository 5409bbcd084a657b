@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String fault
@param boolean isFirst
@param String to
@template.authlayout(context = context, title = context.text("login.change-password"), content = @`
@if(isFirst)<p>${context.text("login.replace-one-time-password")}</p>@endif
@if(!fault.isEmpty())<p class="say fault" role="alert">${fault}</p>@endif
<form class="flow" method="post" action="/password">
@template.formFields(context)
<input type="hidden" name="to" value="${to}">
<label><span>${context.text("login.current-password")}</span><input class="full" name="old" type="password" autocomplete="current-password" required maxlength="256"></label>
<label><span>${context.text("login.new-password-at-least")}</span><input class="full" name="fresh" type="password" autocomplete="new-password" required minlength="12" maxlength="256"></label>
<label><span>${context.text("login.new-password-again")}</span><input class="full" name="again" type="password" autocomplete="new-password" required minlength="12" maxlength="256"></label>
<button class="main full">${context.text("login.change")}</button>
</form>
`)
