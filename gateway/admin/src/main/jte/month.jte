@import java.time.DayOfWeek
@import java.time.YearMonth
@import java.time.format.TextStyle
@import java.util.List
@import java.util.Locale
@import java.util.Optional
@import tallygate.gateway.admin.api.BooksApi
@import tallygate.gateway.admin.console.BookListings
@import tallygate.gateway.admin.console.view.Listing
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.reconcile.Category
@import tallygate.gateway.reconcile.books.PeriodReport
@import tallygate.gateway.reconcile.books.Settled
@import tallygate.gateway.reconcile.statement.Period
@param PageContext context
@param PeriodReport report
@param BookListings listings
@param Listing differences
@param String allDifferences
@param Listing payouts
@param Listing inTransit
@param Listing accepted
@param Listing changes
@param Listing later
!{var text = listings.text(); var account = report.account().source(); var period = report.period(); var month = YearMonth.from(period.first());}
!{var title = account + " " + (period.equals(Period.of(month)) ? month.toString() : listings.say(period.sentence()));}
@template.layout(context = context, title = title, content = @`
<div class="lead"><div><p class="crumb"><a href="/books">${context.text("common.reconciliation")}</a></p><h1>${title}</h1><p>${text.get("lead", account, listings.say(period.sentence()), report.account().zoneName())}</p></div>
<a class="button" href="${BookListings.address(account, "", Period.of(month.minusMonths(1)))}">${text.get("previous")}</a>
<a class="button" href="${BookListings.address(account, "", Period.of(month.plusMonths(1)))}">${text.get("next")}</a>
@if(context.may("reconcile"))<form method="post" action="/statements/run">@template.formFields(context)<input type="hidden" name="account" value="${account}"><input type="hidden" name="day" value="${period.first().toString()}"><input type="hidden" name="through" value="${period.last().toString()}"><button>${text.get("run")}</button></form>@endif
<a class="button" href="${BookListings.address(account, "/export", period)}&amp;format=csv">CSV</a>
<a class="button" href="${BookListings.address(account, "/export", period)}">${text.get("workbook")}</a>
@if(context.may("reconcile") && report.isComplete() && (report.closing().isEmpty() || !changes.rows.isEmpty() || !later.rows.isEmpty()))<form method="post" action="${BookListings.address(account, "/close", period)}">@template.formFields(context)<input type="hidden" name="version" value="${BooksApi.version(report)}"><button class="main">${text.get(report.closing().isPresent() ? "close-again" : period.equals(Period.of(month)) ? "close" : "close-period")}</button></form>@endif</div>
@if(report.closing().isPresent())<p class="say ${changes.rows.isEmpty() ? "good" : "wait"}">${text.get(changes.rows.isEmpty() ? "closed" : "closed-changed", report.closing().get().closedBy(), context.time(report.closing().get().closedAt()))}</p>@endif
<p class="say ${report.isComplete() ? "good" : "wait"}" role="status">${text.get(report.isBeforeOpening() ? "verdict.before-opening" : "verdict", report.completeDays(), report.days().size(), report.openDiscrepancies())}@if(!accepted.rows.isEmpty()) ${text.get("accepted-count", accepted.rows.size())}@endif@if(report.openDiscrepancies() > 0) <a href="${allDifferences}">${text.get("all-discrepancies")}</a>@endif</p>
@if(!report.isLedgerComplete())<p class="say wait">${text.get("ledger-incomplete")}</p>@endif
<div class="even">
<section class="card" aria-label="${text.get("sheet.days")}"><header><h2>${text.get("sheet.days")}</h2><p><span class="st good">${text.get("day.complete")}</span> <span class="st warn">${text.get("day.incomplete")}</span> <span class="st pending">${text.get("day.no-statement")}</span></p></header>
<div class="in calendar">
@for(var weekday : DayOfWeek.values())<small>${weekday.getDisplayName(TextStyle.SHORT, context.isChinese() ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH)}</small>@endfor
@for(int i = 1; i < period.first().getDayOfWeek().getValue(); i++)<span></span>@endfor
@for(var day : report.days())<a class="${day.status().code()}" href="/statements?day=${day.day().toString()}" title="${String.join(" ", day.reasons().stream().map(listings::say).toList())}" aria-label="${day.day().getDayOfMonth()}, ${day.day().toString()}: ${text.get("day." + day.status().code())}"><span class="st ${List.of("good", "warn", "pending").get(day.status().ordinal())}">${day.day().getDayOfMonth()}</span></a>@endfor
</div>
@for(var line : listings.openDays(report))<p class="note">${line}</p>@endfor
</section>
@for(var settled : report.settled())
!{var currency = settled.currency(); var balance = settled.balance(); var rows = BookListings.address(account, "/rows", period) + "&settled=true&currency=" + currency + "&figure=";}
<section class="card" aria-label="${text.get("settled", currency)}"><header><h2>${text.get("settled", currency)}</h2><p><span class="st ${List.of("good", "failed", "warn").get(balance.status().ordinal())}">${text.get("balance." + balance.status().code())}</span></p></header>
<table><tbody>
@for(var line : settled.lines().entrySet())
!{var isSum = List.of("opening", "net", "closing").contains(line.getKey()); var hasRows = line.getValue().isPresent() && !Settled.FundLine.isCode(line.getKey()) && !List.of("opening", "unexplained", "closing").contains(line.getKey()) && !(line.getKey().equals("payouts") && report.account().fund().isPresent());}
<tr class="${isSum ? "subtotal" : null}"><th scope="row">${text.get("settled." + line.getKey())}</th><td class="right nowrap">@if(hasRows)<a href="${rows}${line.getKey()}">${listings.money(line.getValue(), currency)}</a>@else${listings.money(line.getValue(), currency)}@endif</td></tr>
@endfor
</tbody></table>
<p class="note">${listings.say(balance.sentence())}</p>
@if(context.may("reconcile"))<details class="in"><summary>${text.get("balance.enter")}</summary><form class="flow" method="post" action="${BookListings.address(account, "/balances", period)}">@template.formFields(context)<input type="hidden" name="currency" value="${currency}">
@for(var side : List.of("opening", "closing"))<label><span>${text.get("settled." + side)}</span><input name="${side}" inputmode="text" autocomplete="off" value="${settled.lines().get(side).map(amount -> amount.toPlainString()).orElse("")}"></label>@endfor
<p class="line end"><button>${text.get("balance.check")}</button></p></form></details>@endif
</section>
@endfor
</div>
@if(!changes.rows.isEmpty())@template.rows(context, changes, true)@endif
@if(!later.rows.isEmpty())@template.rows(context, later, true)@endif
@if(!differences.rows.isEmpty())@template.rows(context, differences, true)@endif
@if(!accepted.rows.isEmpty())@template.rows(context, accepted, true)@endif
@if(!report.currencies().isEmpty())
<section class="card" aria-label="${text.get("comparison")}"><header><h2>${text.get("comparison")}</h2></header>
<table class="cards"><thead><tr><th scope="col">${text.get("column.figure")}</th>@for(var column : List.of("ledger", "statement", "difference"))<th scope="col" class="right">${text.get("column." + column)}</th>@endfor</tr></thead><tbody>
@for(var figures : report.currencies())@for(var category : Category.booked())
!{var currency = figures.currency(); var filter = "&currency=" + currency + "&figure=" + category.code();}
@if(category == Category.COLLECTED || figures.ledger(category).signum() != 0 || figures.statement(category).signum() != 0)
<tr><th scope="row">${text.get("figure." + category.code())}, ${currency}</th>
<td class="right nowrap" data-label="${text.get("column.ledger")}"><a href="${BookListings.address(account, "/entries", period)}${filter}">${listings.money(figures.ledger(category), currency)}</a></td>
<td class="right nowrap" data-label="${text.get("column.statement")}"><a href="${BookListings.address(account, "/rows", period)}${filter}">${listings.money(Optional.of(figures.statement(category)).filter(_ -> report.hasStatement()), currency)}</a></td>
<td class="right nowrap" data-label="${text.get("column.difference")}">${listings.money(Optional.of(figures.difference(category)).filter(_ -> report.hasStatement()), currency)}</td></tr>
@endif
@endfor@endfor
</tbody></table></section>
@endif
@if(!inTransit.rows.isEmpty())@template.rows(context, inTransit, true)@endif
@template.rows(context, payouts, true)
@if(!report.results().isEmpty())@template.rows(context, listings.results(report.results()), true)@endif
`)
