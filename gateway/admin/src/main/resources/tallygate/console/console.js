// Keys, copying, the time zone and live parts. Every page works without this file.
(() => {
  "use strict";
  const root = document.documentElement;
  const messages = document.body.dataset;
  const withTime = (message) => message.replace("{0}", new Date().toLocaleTimeString("en-GB", { timeZone: messages.zone }));
  // The sign-in page sets it too, so the first page is already in the browser's zone.
  document.cookie = `tallygate-zone=${Intl.DateTimeFormat().resolvedOptions().timeZone}; Path=/; Max-Age=31536000; SameSite=Lax`;
  // The manual and its runbooks are shown without reading the session, so they take language and theme from here.
  for (const path of messages.zone ? ["/alerts/runbooks", "/manual"] : []) {
    document.cookie = `tallygate-language=${root.lang}; Path=${path}; Max-Age=31536000; SameSite=Lax`;
    document.cookie = `tallygate-theme=${root.dataset.theme}; Path=${path}; Max-Age=31536000; SameSite=Lax`;
  }
  // A reload must not repeat what the last form has done.
  const notice = document.getElementById("notice");
  if (notice) history.replaceState(null, "", notice.dataset.address);
  const GO = { o: "/", c: "/rejected", t: "/tasks", f: "/tasks?status=failed", r: "/discrepancies", s: "/sagas", e: "/endpoints", l: "/lanes", a: "/audit" };
  let waitsForPlace = false;
  // On a phone what can be folded away is; without this file it is open.
  const narrow = matchMedia("(max-width: 60rem)");
  const fold = () => {
    for (const part of document.querySelectorAll("#menu, .fold")) part.open = !narrow.matches || part.matches(".stays");
  };
  narrow.addEventListener("change", fold);
  fold();

  const rows = () => [...document.querySelectorAll("main tbody tr[data-href]")];
  const chosen = () => document.querySelector('tr[aria-selected="true"]');
  const choose = (row) => {
    const before = chosen();
    if (before) before.removeAttribute("aria-selected");
    if (row) {
      row.setAttribute("aria-selected", "true");
      row.scrollIntoView({ block: "nearest" });
      const link = row.querySelector("a");
      if (link) link.focus();
    }
  };
  const step = (by) => {
    const all = rows();
    if (all.length === 0) return;
    const at = all.indexOf(chosen());
    choose(all[Math.max(0, Math.min(all.length - 1, at < 0 ? 0 : at + by))]);
  };
  const help = () => {
    const dialog = document.getElementById("keys");
    if (dialog && !dialog.open) dialog.showModal();
  };

  document.addEventListener("keydown", (event) => {
    const inField = event.target.closest("input, textarea, select, [contenteditable]");
    if (root.dataset.keys === "off" || inField || event.ctrlKey || event.metaKey || event.altKey) return;
    if (waitsForPlace) {
      waitsForPlace = false;
      if (GO[event.key]) location.assign(GO[event.key]);
      return;
    }
    const row = chosen();
    switch (event.key) {
      case "/": { const field = document.getElementById("q"); if (field) { event.preventDefault(); field.focus(); } break; }
      case "j": step(1); break;
      case "k": step(-1); break;
      case "x": { const box = row && row.querySelector('input[type="checkbox"]'); if (box) box.checked = !box.checked; break; }
      case "y": if (row && row.dataset.id) navigator.clipboard.writeText(row.dataset.id); break;
      case "g": waitsForPlace = true; setTimeout(() => { waitsForPlace = false; }, 1500); break;
      case "?": help(); break;
      default: break;
    }
  });

  document.addEventListener("click", (event) => {
    const copy = event.target.closest("[data-copy]");
    if (copy) {
      navigator.clipboard.writeText(copy.dataset.copy).then(() => { copy.setAttribute("aria-label", messages.textCopied); if (copy.textContent) copy.textContent = messages.textCopied; });
    }
    if (event.target.closest("[data-help]")) help();
    const close = event.target.closest("[data-close]");
    if (close) close.closest("dialog").close();
  });

  for (const state of document.querySelectorAll("[data-live]")) {
    const source = new EventSource(state.dataset.live);
    const tell = (text, sign) => { state.textContent = text; state.className = "live " + sign; };
    source.addEventListener("part", (event) => {
      tell(withTime(messages.textLive), "is-on");
      // The server made these parts from escaped values, exactly as it makes the page.
      const fresh = document.createElement("template");
      fresh.innerHTML = event.data;
      for (const next of [...fresh.content.children]) {
        const part = document.getElementById(next.id);
        // Nothing is pulled away from under somebody's focus or selection.
        if (part && !part.contains(document.activeElement) && (getSelection() || { isCollapsed: true }).isCollapsed) part.replaceWith(next);
      }
    });
    source.onerror = () => {
      tell(withTime(messages.textStale), "is-stale");
    };
    document.addEventListener("visibilitychange", () => { if (document.hidden) source.close(); else location.reload(); });
  }
})();
