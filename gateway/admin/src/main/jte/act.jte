@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.Listing
@param PageContext context
@param Listing.Form form
<section class="card" aria-label="${form.title()}"><header><h2>${form.title()}</h2></header>
<form class="in flow narrow" method="post" action="${form.action()}">@template.formFields(context)
@for(String paragraph : form.lead().lines().toList())<p>${paragraph}</p>@endfor
@for(var field : form.fields())
@if(!field.choices().isEmpty())<label><span>${field.label()}</span><select name="${field.name()}">@for(var choice : field.choices())<option value="${choice.value()}" selected="${choice.value().equals(field.value())}">${choice.text()}</option>@endfor</select></label>
@elseif(field.isChecks() && field.isNeeded())<label class="check"><input type="checkbox" name="${field.name()}" value="true" required><span>${field.checks().getFirst().text()}</span></label>
@elseif(field.isChecks())<fieldset><legend>${field.label()}</legend>@for(var choice : field.checks())<label class="check"><input type="checkbox" name="${field.name()}" value="${choice.value()}"><span>${choice.text()}</span></label>@endfor</fieldset>
@elseif(field.label().isEmpty())<input type="hidden" name="${field.name()}" value="${field.value()}">
@else<label><span>${field.label()}</span><input class="full" name="${field.name()}" value="${field.value()}" required="${field.isNeeded()}" maxlength="1000"></label>@endif
@endfor
<p class="line"><button class="main">${form.button()}</button></p></form></section>
