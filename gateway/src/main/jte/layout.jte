@import tallygate.gateway.admin.console.view.PageContext
@import gg.jte.Content
@param PageContext context
@param String title
@param Content content
<!doctype html>
<html lang="${context.language()}" data-theme="${context.reader().preferences().theme()}" data-keys="${context.reader().preferences().hasKeys() ? "on" : "off"}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="htmx-config" content='{"includeIndicatorStyles":false,"allowEval":false}'>
<title>${context.truncate(title, 120)} · Tallygate</title>
<link rel="stylesheet" href="/assets/console.css">
<link rel="icon" href="/assets/icon.svg" type="image/svg+xml">
<script src="/assets/htmx.js" defer></script>
<script src="/assets/console.js" defer></script>
</head>
<body data-text-copied="${context.text("layout.copied")}" data-text-live="${context.text("layout.live")}" data-text-stale="${context.text("layout.stale")}">
<a class="skip" href="#main">${context.text("layout.skip-content")}</a>
<div class="frame">
<header class="bar">
<a class="mark" href="/"><svg viewBox="0 0 20 20" aria-hidden="true"><path d="M4 4v12M8 4v12M12 4v12M16 4v12M2 14 18 6"/></svg>Tallygate</a>
<form class="seek" action="/tasks" method="get" role="search">
<label class="hidden" for="q">${context.text("layout.search-by-order-event")}</label>
<input id="q" name="q" type="search" maxlength="300" autocomplete="off" spellcheck="false" placeholder="${context.text("common.order-event-task-transaction")}"><kbd aria-hidden="true">/</kbd>
</form>
<div class="me">
<button type="button" class="bare" data-help aria-label="${context.text("layout.keyboard-shortcuts")}"><kbd aria-hidden="true">?</kbd></button>
<details class="pop" id="me"><summary>${context.truncate(context.reader().name(), 32)}</summary><div class="flow">
<p class="small soft">${context.text("common.role")}: ${context.roleName(context.reader().role().word())} · ${context.reader().preferences().zone()}</p>
<p><a href="/account">${context.text("layout.language-theme-sessions")}</a></p>
<form action="/logout" method="post"><input type="hidden" name="form" value="${context.formToken()}"><button>${context.text("layout.sign-out")}</button></form>
</div></details>
</div>
</header>
<nav class="menu" aria-label="${context.text("layout.main")}"><details open id="menu"><summary>${context.text("layout.menu")}</summary>
<ul>
@template.menu(context, "/", context.text("common.overview"), 0, false)
@template.menu(context, "/payments", context.text("ledger.payments"), 0, false)
@template.menu(context, "/alerts", context.text("alerts.title"), 0, false)
@if(context.may("reconcile"))@template.menu(context, "/books", context.text("common.reconciliation"), 0, false)@endif
</ul>
<ul class="path">
@template.menu(context, "/rejected", context.text("common.rejected"), 0, false)
@template.menu(context, "/conflicts", context.text("common.conflicts"), context.waiting().conflicts(), true)
@template.menu(context, "/tasks", context.text("common.tasks"), 0, false)
@template.menu(context, "/failed", context.text("common.failed"), context.waiting().failed(), true)
@template.menu(context, "/replay", context.text("replay.title"), 0, false)
@template.menu(context, "/discrepancies", context.text("common.discrepancies"), context.waiting().discrepancies(), true)
@template.menu(context, "/sagas", context.text("common.sagas"), context.waiting().deadLetters(), true)
</ul>
<ul>
@template.menu(context, "/endpoints", context.text("common.endpoints"), 0, false)
@template.menu(context, "/lanes", context.text("common.routes"), 0, false)
@template.menu(context, "/approvals", context.text("common.approvals"), context.waiting().approvals(), false)
@if(context.may("audit"))@template.menu(context, "/audit", context.text("common.audit"), 0, false)@endif
@template.menu(context, "/api", context.text("common.api"), 0, false)
</ul>
@if(context.may("users") || context.may("configure"))<ul>
@if(context.may("users"))@template.menu(context, "/users", context.text("common.users"), 0, false)
@template.menu(context, "/tokens", context.text("common.tokens"), 0, false)@endif
@if(context.may("configure"))@template.menu(context, "/privacy", context.text("common.privacy-keys"), 0, false)@endif
@if(context.may("configure"))@template.menu(context, "/settings", context.text("layout.settings"), 0, false)@endif
</ul>@endif
</details></nav>
<main id="main" tabindex="-1">
${content}
</main>
<footer class="foot"><span>${context.text("layout.times-in")} ${context.reader().preferences().zone()}</span><span>${context.text("layout.generated")} <time datetime="${context.now().toString()}">${context.time(context.now())}</time></span></footer>
</div>
<dialog id="keys" aria-labelledby="keys-title"><h2 id="keys-title">${context.text("layout.keyboard-shortcuts")}</h2>
<ul class="keys">
<li>${context.text("layout.search")} <kbd>/</kbd></li><li>${context.text("layout.next-previous-row")} <span><kbd>j</kbd> <kbd>k</kbd></span></li><li>${context.text("layout.open-row")} <kbd>Enter</kbd></li><li>${context.text("layout.select-row")} <kbd>x</kbd></li><li>${context.text("layout.copy-id-row")} <kbd>y</kbd></li>
<li>${context.text("common.overview")} <span><kbd>g</kbd> <kbd>o</kbd></span></li><li>${context.text("common.rejected")} <span><kbd>g</kbd> <kbd>c</kbd></span></li><li>${context.text("common.tasks")} <span><kbd>g</kbd> <kbd>t</kbd></span></li><li>${context.text("common.failed")} <span><kbd>g</kbd> <kbd>f</kbd></span></li><li>${context.text("common.discrepancies")} <span><kbd>g</kbd> <kbd>r</kbd></span></li><li>${context.text("common.sagas")} <span><kbd>g</kbd> <kbd>s</kbd></span></li><li>${context.text("common.endpoints")} <span><kbd>g</kbd> <kbd>e</kbd></span></li><li>${context.text("common.routes")} <span><kbd>g</kbd> <kbd>l</kbd></span></li><li>${context.text("common.audit")} <span><kbd>g</kbd> <kbd>a</kbd></span></li><li>${context.text("layout.close")} <kbd>Esc</kbd></li><li>${context.text("layout.help")} <kbd>?</kbd></li>
</ul>
<p class="small soft">${context.text("layout.shortcuts-never-change-data")} <a href="/account">${context.text("layout.in-settings")}</a>.</p>
<p class="line end"><button type="button" data-close>${context.text("layout.close")}</button></p></dialog>
</body>
</html>
