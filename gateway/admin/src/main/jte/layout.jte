@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.admin.console.view.Menu
@import gg.jte.Content
@param PageContext context
@param String title
@param Content content
@param String search = ""
!{Menu menu = Menu.of(context);}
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
<body data-zone="${context.zone().getId()}" data-text-copied="${context.text("layout.copied")}" data-text-live="${context.text("layout.live", "{0}")}" data-text-stale="${context.text("layout.stale", "{0}")}">
<a class="skip" href="#main">${context.text("layout.skip-content")}</a>
<div class="frame">
<header class="bar">
<a class="mark" href="/"><svg viewBox="0 0 20 20" aria-hidden="true"><path d="M4 4v12M8 4v12M12 4v12M16 4v12M2 14 18 6"/></svg>Tallygate</a>
<form method="post" action="/payments" class="seek" role="search">@template.formFields(context)
<label class="hidden" for="q">${context.text("layout.search")}</label>
<input id="q" name="q" type="search" value="${search}" maxlength="300" autocomplete="off" spellcheck="false" placeholder="${context.text("payments.search")}"><kbd aria-hidden="true">/</kbd>
</form>
<div class="me">
<a class="small" href="/manual">${context.text("manual.title")}</a>
<button type="button" class="bare" data-help aria-label="${context.text("layout.keyboard-shortcuts")}"><kbd aria-hidden="true">?</kbd></button>
<details class="pop" id="me"><summary>${context.truncate(context.reader().name(), 32)}</summary><div class="flow">
<p class="small soft">${context.text("common.role")}: ${context.roleName(context.reader().role().word())} · ${context.zone().getId()}</p>
<p><a href="/account">${context.text("layout.language-theme-sessions")}</a></p>
<form action="/logout" method="post">@template.formFields(context)<button>${context.text("layout.sign-out")}</button></form>
</div></details>
</div>
</header>
<nav class="menu" aria-label="${context.text("layout.main")}"><details open id="menu"><summary>${context.text("layout.menu")}</summary>
<ul>
@for(var section : menu.sections())@template.menu(context, section.path(), section.name(), section.count(), menu.isCurrent(section) ? "true" : null)@endfor
</ul>
</details></nav>
<main id="main" tabindex="-1">
@if(!menu.tabs().isEmpty())<nav aria-label="${context.text("menu.section")}"><ul class="section">@for(var tab : menu.tabs())@template.menu(context, tab.path(), tab.name(), tab.count(), menu.isCurrent(tab) ? "page" : null)@endfor</ul></nav>@endif
@template.notice(context)
${content}
</main>
<footer class="foot"><span>${context.text("layout.times-in")} ${context.zone().getId()}</span><span>${context.text("layout.generated")} <time datetime="${context.now().toString()}">${context.time(context.now())}</time></span></footer>
</div>
<dialog id="keys" aria-labelledby="keys-title"><h2 id="keys-title">${context.text("layout.keyboard-shortcuts")}</h2>
<ul class="keys">
<li>${context.text("layout.search")} <kbd>/</kbd></li><li>${context.text("layout.next-previous-row")} <span><kbd>j</kbd> <kbd>k</kbd></span></li><li>${context.text("layout.open-row")} <kbd>Enter</kbd></li><li>${context.text("layout.select-row")} <kbd>x</kbd></li><li>${context.text("layout.copy-id-row")} <kbd>y</kbd></li>
<li>${context.text("common.overview")} <span><kbd>g</kbd> <kbd>o</kbd></span></li><li>${context.text("common.rejected")} <span><kbd>g</kbd> <kbd>c</kbd></span></li><li>${context.text("menu.deliveries")} <span><kbd>g</kbd> <kbd>t</kbd></span></li><li>${context.text("common.failed")} <span><kbd>g</kbd> <kbd>f</kbd></span></li><li>${context.text("common.discrepancies")} <span><kbd>g</kbd> <kbd>r</kbd></span></li><li>${context.text("common.sagas")} <span><kbd>g</kbd> <kbd>s</kbd></span></li><li>${context.text("common.endpoints")} <span><kbd>g</kbd> <kbd>e</kbd></span></li><li>${context.text("common.routes")} <span><kbd>g</kbd> <kbd>l</kbd></span></li><li>${context.text("common.audit")} <span><kbd>g</kbd> <kbd>a</kbd></span></li><li>${context.text("layout.close")} <kbd>Esc</kbd></li><li>${context.text("layout.help")} <kbd>?</kbd></li>
</ul>
<p class="small soft">${context.text("layout.shortcuts-never-change-data")} <a href="/account">${context.text("layout.in-settings")}</a>.</p>
<p class="line end"><button type="button" data-close>${context.text("layout.close")}</button></p></dialog>
</body>
</html>
