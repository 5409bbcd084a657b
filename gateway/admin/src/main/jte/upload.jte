@import java.util.List
@import tallygate.config.text.Messages
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param Messages text
@param List<String> accounts
@template.layout(context = context, title = text.get("upload.title"), content = @`
<div class="lead"><div><p class="crumb"><a href="/statements">${text.get("day.title")}</a></p><h1>${text.get("upload.title")}</h1><p>${text.get("upload.lead")}</p></div></div>
@if(accounts.isEmpty())
  <section class="card"><div class="void"><h2>${text.get("upload.no-accounts")}</h2><p>${text.get("upload.no-accounts.hint")}</p></div></section>
@else
  <section class="card" aria-label="${text.get("upload.title")}">
    <form class="in flow" method="post" action="/statements/upload" enctype="multipart/form-data">
      @template.formFields(context)
      <label><span>${text.get("account")}</span><select name="account" required>@for(var account : accounts)<option value="${account}">${account}</option>@endfor</select></label>
      <details><summary>${text.get("upload.more")}</summary><div class="flow">
<p class="line"><label><span>${text.get("upload.day")}</span><input type="date" name="day"></label><label><span>${text.get("upload.through")}</span><input type="date" name="through"></label></p>
      <label><span>${text.get("upload.sha1")}</span><input name="sha1" maxlength="40" pattern="[0-9a-fA-F]{40}" autocomplete="off"></label>
      </div></details>
<label><span>${text.get("file")}</span><input type="file" name="file" multiple required></label>
      <p class="line end"><button class="main" formaction="/statements/upload?preview=true">${text.get("preview.title")}</button> </p>
    </form>
  </section>
@endif
`)
