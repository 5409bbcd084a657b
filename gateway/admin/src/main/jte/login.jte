@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param String to
@param String fault
@param boolean hasProvider
@template.authlayout(context = context, title = context.text("login.sign-in"), content = @`
@if(!fault.isEmpty())<p class="say fault" role="alert">${fault}</p>@endif
<form class="flow" method="post" action="/login">
<input type="hidden" name="to" value="${to}">
<label><span>${context.text("common.user-name")}</span><input class="full" name="name" autocomplete="username" autocapitalize="none" spellcheck="false" required maxlength="64" autofocus></label>
<label><span>${context.text("common.password")}</span><input class="full" name="password" type="password" autocomplete="current-password" required maxlength="256"></label>
<button class="main full">${context.text("login.sign-in")}</button>
</form>
@if(hasProvider)<p><a class="button full" href="/login/oidc?to=${tallygate.gateway.admin.web.LocalUrls.encode(to)}">${context.text("login.sign-in-sso")}</a></p>@endif
<p class="small soft">${context.text("login.forgot-password-admin-can")}</p>
`)
