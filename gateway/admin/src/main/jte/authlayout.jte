@import tallygate.gateway.admin.console.view.PageContext
@import gg.jte.Content
@param PageContext context
@param String title
@param Content content
<!doctype html>
<html data-keys="off" lang="${context.language()}" data-theme="${context.reader().preferences().theme()}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Tallygate</title>
<link rel="stylesheet" href="/assets/console.css">
<link rel="icon" href="/assets/icon.svg" type="image/svg+xml">
<script src="/assets/console.js" defer></script>
</head>
<body class="door">
<header class="mark"><svg viewBox="0 0 20 20" aria-hidden="true"><path d="M4 4v12M8 4v12M12 4v12M16 4v12M2 14 18 6"/></svg>Tallygate</header>
<main class="flow"><h1>${title}</h1>
@template.notice(context)
${content}
</main>
</body>
</html>
