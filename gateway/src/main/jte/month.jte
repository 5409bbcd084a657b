@import java.time.DayOfWeek
@import java.time.YearMonth
@import java.time.format.TextStyle
@import java.util.List
@import java.util.Locale
@import tallygate.gateway.admin.console.BookListings
@import tallygate.gateway.admin.console.view.Listing
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.reconcile.Category
@import tallygate.gateway.reconcile.books.PeriodReport
@import tallygate.gateway.reconcile.statement.Period
@param PageContext context
@param PeriodReport report
@param BookListings listings
@param Listing differences
@param String allDifferences
@param Listing payouts
!{var text = listings.text(); var account = report.account().source(); var period = report.period(); var month = YearMonth.from(period.first());}
!{var title = account + " " + (period.equals(Period.of(month)) ? month.toString() : listings.say(period.sentence()));}
@template.layout(context = context, title = title, content = @`
<div class="lead"><div><p class="crumb"><a href="/books">${context.text("common.reconciliation")}</a></p><h1>${title}</h1><p>${text.get("lead", account, listings.say(period.sentence()), report.account().zoneName())}</p></div>
<a class="button" href="${BookListings.address(account, "", Period.of(month.minusMonths(1)))}">${text.get("previous")}</a>
<a class="button" href="${BookListings.address(account, "", Period.of(month.plusMonths(1)))}">${text.get("next")}</a>
@if(context.may("reconcile"))<form method="post" action="/statements/run"><input type="hidden" name="form" value="${context.formToken()}"><input type="hidden" name="account" value="${account}"><input type="hidden" name="day" value="${period.first().toString()}"><input type="hidden" name="through" value="${period.last().toString()}"><button>${text.get("run")}</button></form>@endif
<a class="button" href="${BookListings.address(account, "/export", period)}&amp;format=csv">CSV</a>
<a class="button main" href="${BookListings.address(account, "/export", period)}">${text.get("workbook")}</a></div>
<p class="say ${report.isComplete() ? "good" : "wait"}" role="status">${text.get("verdict", report.completeDays(), report.days().size(), report.openDiscrepancies())}@if(report.openDiscrepancies() > 0) <a href="${allDifferences}">${text.get("all-discrepancies")}</a>@endif</p>
@if(!report.isLedgerComplete())<p class="say wait">${text.get("ledger-incomplete")}</p>@endif
<div class="even">
<section class="card" aria-label="${text.get("sheet.days")}"><header><h2>${text.get("sheet.days")}</h2><p><span class="st good">${text.get("day.complete")}</span> <span class="st warn">${text.get("day.incomplete")}</span> <span class="st pending">${text.get("day.no-statement")}</span></p></header>
<div class="in calendar">
@for(var weekday : DayOfWeek.values())<small>${weekday.getDisplayName(TextStyle.SHORT, context.isChinese() ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH)}</small>@endfor
@for(int i = 1; i < period.first().getDayOfWeek().getValue(); i++)<span></span>@endfor
@for(var day : report.days())<a class="${day.status().code()}" href="/statements?day=${day.day().toString()}" title="${String.join(" ", day.reasons().stream().map(listings::say).toList())}" aria-label="${day.day().toString()}: ${text.get("day." + day.status().code())}"><span class="st ${List.of("good", "warn", "pending").get(day.status().ordinal())}">${day.day().getDayOfMonth()}</span></a>@endfor
</div></section>
@for(var figures : report.currencies())
!{var currency = figures.currency(); var rows = BookListings.address(account, "/rows", period) + "&currency=" + currency + "&figure=";}
<section class="card" aria-label="${currency}"><header><h2>${currency}</h2></header>
<div class="wide" tabindex="0" role="group" aria-label="${currency}"><table><thead><tr><th scope="col">${text.get("column.figure")}</th>@for(var column : List.of("ledger", "statement", "difference"))<th scope="col" class="right">${text.get("column." + column)}</th>@endfor</tr></thead><tbody>
@for(var category : Category.booked())
<tr><th scope="row">${text.get("figure." + category.code())}</th>
<td class="right nowrap"><a href="${BookListings.address(account, "/entries", period)}&amp;currency=${currency}&amp;figure=${category.code()}">${listings.money(figures.ledger(category), currency)}</a></td>
<td class="right nowrap"><a href="${rows}${category.code()}">${listings.money(figures.statement(category), currency)}</a></td>
<td class="right nowrap">@if(figures.difference(category).signum() == 0)–@else<a href="${allDifferences}">${listings.money(figures.difference(category), currency)}</a>@endif</td></tr>
@endfor
@for(var figure : List.of("fees", "other", "adjustments", "net", "payouts"))
!{var amount = figure.equals("net") ? figures.net() : figure.equals("adjustments") ? figures.adjustments() : figures.statement(Category.valueOf(figure.toUpperCase(Locale.ROOT)));}
<tr><th scope="row">${text.get("figure." + figure)}</th><td></td><td class="right nowrap"><a href="${rows}${figure}">${listings.money(amount, currency)}</a></td><td></td></tr>
@endfor
</tbody></table></div>
@if(Category.booked().stream().anyMatch(category -> figures.difference(category).signum() != 0))<p class="note">${text.get("timing")}</p>@endif
</section>
@endfor
</div>
@template.rows(context, differences, true)
@template.rows(context, payouts, true)
`)
