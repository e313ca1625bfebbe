// Builds a webview's HTML document: a strict Content Security Policy (CSP), the script and styles, and the pre-rendered
// page, so that the first paint does not wait for a script. The page's HTML is not sanitized. It must come from our
// renderer, which escapes its input.
import { escapeHtml } from "#reading/markdown/escape";

export interface WebviewDocument {
  readonly title: string;
  /** The webview's `cspSource`. */
  readonly source: string;
  readonly nonce: string;
  readonly styles: readonly string[];
  /** Omitted for a static page. */
  readonly script?: PageScript;
  /** Modules that the script imports, preloaded in parallel with it. */
  readonly modules?: readonly string[];
  readonly page: string;
  /**
   * The scene or the entry to scroll to, if the script runs after the first paint. With `hasRun`, the page is laid out
   * for a run in its pane.
   */
  readonly opening?: { readonly id: string; readonly hasRun: boolean } | undefined;
  /** A static copy of what the script will render first. It covers the page until the script takes over. */
  readonly firstPaint?: string | undefined;
  /** Keeps the page out of layout for as long as the first paint covers it. */
  readonly isPageHidden?: boolean | undefined;
  /** Identifies the displayed text. The page uses it as the key for its browser storage. */
  readonly text?: string;
  readonly font?: ReadingFont;
  /** Posts the address of each clicked `command:` link to the host. See command-links.ts. */
  readonly hasCommandLinks?: boolean | undefined;
}

export interface PageScript {
  readonly href: string;
  /**
   * "first": the script must render or scroll before anything is visible. "after paint": it loads after the first
   * paint, until which the body has the class `first-frame`.
   */
  readonly runs: "first" | "after paint";
}

/** The user's font preferences for prose. The stylesheet supplies any that are omitted. */
export interface ReadingFont {
  readonly family?: string;
  readonly sizePx?: number;
  readonly lineHeight?: number;
}

export function renderWebviewDocument(page: WebviewDocument): string {
  const { nonce, script, opening } = page;
  const firstFrame =
    `class="first-frame${opening?.hasRun ? " with-pane with-run" : ""}"` +
    (opening ? ` data-opens-at="${escapeHtml(opening.id)}"` : "");
  const hidePage = page.isPageHidden ? `<style nonce="${nonce}">#page { display: none; }</style>` : "";
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy(page.source, nonce)}">
<meta http-equiv="Content-Security-Policy" content="${originPolicy(page.source)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(page.title)}</title>
<script nonce="${nonce}">${retryScript}${removeAddressTitlesScript}${page.hasCommandLinks ? commandLinksScript : ""}</script>
${page.styles.map((href) => `<link rel="stylesheet" href="${escapeHtml(href)}">`).join("\n")}
<style nonce="${nonce}">${hideUntilStyledCss}${fontCssRule(page.font ?? {})}</style>
</head>
<body${script?.runs === "after paint" ? ` ${firstFrame} hidden` : ""}${page.text === undefined ? "" : ` data-text="${escapeHtml(page.text)}"`}>
<main id="page">${page.page}</main>
${page.firstPaint ? `<div id="first-paint">${page.firstPaint}${hidePage}</div><script nonce="${nonce}">${holdClicksScript}</script>` : ""}
${script === undefined ? "" : scriptElements(script, page)}
</body>
</html>`;
}

/**
 * Prevents a flash of unstyled content on a busy machine: the body is hidden until ui/base.css reveals it. If the
 * stylesheet never loads, the page appears unstyled after ten seconds.
 */
const hideUntilStyledCss =
  "body { visibility: hidden; animation: 0s linear 10s forwards seen; } @keyframes seen { to { visibility: visible; } } ";

/**
 * Retries a failed stylesheet or script up to five times. On a busy machine, the editor abandons a resource request
 * after 30 seconds, which would leave the page broken until it is reopened. Browsers cache failed module URLs, so an
 * extra slash gives the script and all its imports new ones. If the script still fails, the page says so.
 */
const retryScript = `addEventListener("error", ({ target: old }) => {
  const tries = Number(old.dataset?.tries ?? 0) + 1;
  if (!(old instanceof HTMLLinkElement || old instanceof HTMLScriptElement)) return;
  if (tries > 5) {
    const alert = { className: "banner", role: "alert", textContent: "This page could not be loaded completely. Close and reopen it." };
    if (old.src) document.getElementById("first-paint")?.remove();
    if (old.src) document.body.prepend(Object.assign(document.createElement("p"), alert));
    return;
  }
  const again = document.createElement(old.localName);
  for (const { name, value } of old.attributes) again.setAttribute(name, value);
  if (old.src) again.src = old.src.replace(/[/][^/]*$/, "/$&");
  again.nonce = old.nonce;
  again.dataset.tries = tries;
  old.replaceWith(again);
}, true);`;

/** Removes the tooltips that the editor copies from internal links' URLs. Web links keep theirs. */
const removeAddressTitlesScript = `addEventListener("DOMContentLoaded", () => {
  for (const link of document.querySelectorAll("a[title]:not([href^=http])"))
    if (link.title === link.getAttribute("href")) link.removeAttribute("title");
});`;

/** Returns the address of a link that runs a command, on a page with `hasCommandLinks`. */
export const commandLink = (id: string, parameters: readonly unknown[] = []): string =>
  `command:${id}?${encodeURIComponent(JSON.stringify(parameters))}`;

/** Takes the click before the editor's own listener does. */
const commandLinksScript = `{
  let editor;
  addEventListener("click", (event) => {
    const link = event.target.closest("a[href^='command:']");
    if (!link) return;
    event.preventDefault();
    event.stopPropagation();
    (editor ??= acquireVsCodeApi()).postMessage(link.getAttribute("href"));
  }, true);
}`;

/** In a narrower window, a lesson has a card under its picture (`breakpoints.medium` in the page). */
const articleWidthMin = 700;

/** Holds back clicks, and the forward button's shortcut, until webview/platform/first-paint.ts repeats them. */
const holdClicksScript = `{
  const copy = Object.assign(document.getElementById("first-paint"), { clicks: [] });
  addEventListener("click", (event) => {
    const control = copy.isConnected && event.target.closest("a, button, label, .stage");
    if (!control || control.ariaDisabled === "true") return;
    event.preventDefault();
    event.stopImmediatePropagation();
    copy.clicks.push(event);
  }, true);
  addEventListener("keydown", ({ key, ctrlKey, metaKey }) => {
    if (copy.isConnected && key === "Enter" && (ctrlKey || metaKey)) copy.querySelector(".path-forward")?.click();
  });
}`;

/**
 * The blocks that the first frame omits. In a style sheet, these selectors would restyle most of the page whenever an
 * element is inserted.
 */
const distantBlocks = [
  "body:not([data-opens-at]) .article :is(.body > :nth-child(n + 11), .body ~ *)",
  ":is(.body, .guide-part, .borrowed) > :has(+ * ~ .is-visited, + * ~ .closing > .is-visited)",
  `.is-visited${" + *".repeat(10)} ~ *`,
].join();

/** Returns the elements that load the page's script and its modules, either immediately or after the first paint. */
function scriptElements({ href, runs }: PageScript, { modules = [], nonce }: WebviewDocument): string {
  const elements = [
    `<script type="module" nonce="${nonce}" src="${escapeHtml(href)}"></script>`,
    ...modules.map((module) => `<link rel="modulepreload" nonce="${nonce}" href="${escapeHtml(module)}">`),
  ].join("");
  if (runs === "first") return elements;
  // The editor reveals a page at its load event, or else after 200 ms. A script would delay that event, and so would
  // the fonts of a visible body. Animation frame callbacks run before the paint, and a timeout from one runs after it.
  // The fonts rewrap the text above the passage, so it is scrolled to again unless the page's script has taken over.
  return `<template id="scripts">${elements}</template>
<script nonce="${nonce}">new Promise((revealed) => {
  addEventListener("load", revealed);
  setTimeout(revealed, 200);
}).then(() => {
  const { opensAt = "" } = document.body.dataset;
  const passage = opensAt && (document.querySelector("[data-scene=" + CSS.escape(opensAt) + "]") ?? document.getElementById(opensAt));
  const entry = passage && passage.closest("details.entry");
  if (entry) entry.classList.add("is-visited", "is-running");
  const article = document.querySelector("#first-paint .run-article");
  if (entry && article && innerWidth >= ${articleWidthMin}) {
    const column = Object.assign(document.createElement("div"), { className: "run-column first-paint" });
    entry.appendChild(column).append(article);
  }
  for (const block of document.querySelectorAll("${distantBlocks}")) block.classList.add("beyond-first-frame");
  for (let fold = entry; fold; fold = fold.parentElement.closest("details")) fold.open = true;
  if (passage) passage.closest(".guide-part")?.removeAttribute("hidden");
  const scroll = () => passage && passage.scrollIntoView({ behavior: "instant" });
  document.body.hidden = false;
  scroll();
  requestAnimationFrame(() => setTimeout(() => {
    document.body.classList.remove("first-frame");
    document.body.append(document.importNode(document.getElementById("scripts").content, true));
    scroll();
    document.fonts.ready.then(() => document.getElementById("first-paint") && scroll());
  }));
});</script>`;
}

/**
 * Returns a CSP that allows only the extension's own resources: no network, workers only from blobs, and inline scripts
 * and styles only with the nonce. WebAssembly is allowed for the search's inner loops and the PDF image decoders. It
 * can access only the memory that it is given.
 */
export function contentSecurityPolicy(source: string, nonce: string): string {
  return [
    "default-src 'none'",
    `style-src ${source} 'nonce-${nonce}'`,
    `img-src ${source} data:`,
    `font-src ${source}`,
    `script-src 'nonce-${nonce}' 'wasm-unsafe-eval'`,
    "worker-src blob:",
  ].join("; ");
}

/**
 * A second CSP that restricts script origins. It is needed because a script's imports inherit its nonce, whatever their
 * origin. Inline scripts are left to the first policy's nonce.
 */
const originPolicy = (source: string): string => `script-src ${source} blob: 'unsafe-inline' 'wasm-unsafe-eval'`;

/** Returns the HTML of a page that shows a single message. */
export function messagePageHtml(sentence: string, details?: SentenceDetails): string {
  const alert = `<p role="alert">${escapeHtml(sentence)}</p>`;
  if (details === undefined) return alert;
  const { heading, link } = details;
  return `<div class="sentence"><h1>${escapeHtml(heading)}</h1>${alert}<p><a href="${escapeHtml(link.href)}">${escapeHtml(link.title)}</a></p></div>`;
}

/** A heading for the message, and a link to a remedy. */
interface SentenceDetails {
  readonly heading: string;
  readonly link: { readonly title: string; readonly href: string };
}

// Guards against CSS injection, because settings are free text and can come from a workspace.
const safeFontFamily = /^[\p{L}\p{N} ,.'"_-]{1,200}$/u;

export function fontCssRule({ family, sizePx, lineHeight }: ReadingFont): string {
  const declarations = [
    ...(family !== undefined && safeFontFamily.test(family) && hasBalancedQuotes(family)
      ? [`--reader-font-family: ${family}`]
      : []),
    ...(isInRange(sizePx, 6, 72) ? [`--reader-font-size: ${sizePx}px`] : []),
    ...(isInRange(lineHeight, 0.8, 4) ? [`--reader-line-height: ${lineHeight}`] : []),
  ];
  return declarations.length === 0 ? "" : `:root { ${declarations.join("; ")} }`;
}

function hasBalancedQuotes(text: string): boolean {
  const inside = text.replaceAll(/"[^"]*"|'[^']*'/g, "");
  return !/["']/.test(inside);
}

function isInRange(value: number | undefined, min: number, max: number): boolean {
  return value !== undefined && value >= min && value <= max;
}
