// The HTML document around a webview page. Its Content Security Policy allows only bundled resources, and no setting
// can inject markup.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { projectRoot } from "#test/editor/paths";
import {
  fontCssRule,
  contentSecurityPolicy,
  messagePageHtml,
  renderWebviewDocument,
} from "#programs/host/platform/webview-html";

const options = {
  title: '1 < 2 & "3"',
  source: "'self' https://*.vscode-cdn.net",
  nonce: "abc",
  styles: ["https://x/reader.css"],
  script: { href: "https://x/reader.js", runs: "first" as const },
  page: "<h1>Paxos</h1>",
};

describe("Content Security Policy", () => {
  const directives = new Map(
    contentSecurityPolicy("SOURCE", "abc")
      .split("; ")
      .map((text) => {
        const [name = "", ...values] = text.split(" ");
        return [name, values];
      }),
  );

  it("denies by default, and allows no network access", () => {
    expect(directives.get("default-src")).toEqual(["'none'"]);
    expect([...directives.keys()].filter((name) => /connect|frame|child|object|media|form/.test(name))).toEqual([]);
    expect([...directives.values()].flat().filter((value) => /(?<!wasm-)unsafe|https?:|\*/.test(value))).toEqual([]);
  });

  it("allows workers only from blob: URLs", () => expect(directives.get("worker-src")).toEqual(["blob:"]));

  it("allows scripts only by nonce, plus WebAssembly compilation", () =>
    expect(directives.get("script-src")).toEqual(["'nonce-abc'", "'wasm-unsafe-eval'"]));
});

describe("renderWebviewDocument", () => {
  const html = renderWebviewDocument(options);

  it("declares both policies before any resource is loaded", () => {
    const policies = [...html.matchAll(/<meta http-equiv="Content-Security-Policy" content="([^"]*)">/g)];
    expect(policies.map(([, content]) => content)).toEqual([
      contentSecurityPolicy(options.source, "abc"),
      "script-src 'self' https://*.vscode-cdn.net blob: 'unsafe-inline' 'wasm-unsafe-eval'",
    ]);
    expect(html.lastIndexOf("http-equiv")).toBeLessThan(html.search(/<(link|style|script)/));
  });

  it("puts the page's content before its script", () => {
    expect(html).toContain('<main id="page"><h1>Paxos</h1></main>');
    expect(html.indexOf("<main")).toBeLessThan(html.indexOf("reader.js"));
  });

  it("gives every script and style the nonce, and has no inline handlers or style attributes", () => {
    expect(html.match(/<script[^>]*>/g)).toEqual([
      '<script nonce="abc">',
      '<script type="module" nonce="abc" src="https://x/reader.js">',
    ]);
    expect(html.match(/<style[^>]*>/g)).toEqual(['<style nonce="abc">']);
    expect(html).not.toMatch(/\son\w+=|\sstyle=/);
  });

  it("loads a deferred script through an inline loader, with the nonce and an escaped URL", () => {
    const waiting = renderWebviewDocument({
      ...options,
      script: { href: 'https://x/</script>"reader.js', runs: "after paint" },
    });
    expect(waiting).toContain(
      '<template id="scripts"><script type="module" nonce="abc" src="https://x/&lt;/script&gt;&quot;reader.js"></script></template>',
    );
    expect(waiting).toMatch(/<body class="first-frame" hidden.*hidden = false.*classList\.remove\("first-frame"\)/s);
    expect(html).not.toContain("first-frame");
    expect(waiting.match(/<script/g)).toHaveLength(3);
    expect(waiting.match(/<script[^>]* nonce="abc"/g)).toHaveLength(3);
  });

  it("hides the page until the base stylesheet loads, for at most 10 seconds", () => {
    expect(html).toMatch(/<style[^>]*>body { visibility: hidden; animation: 0s linear 10s forwards seen; }/);
    const read = (path: string): string => readFileSync(join(projectRoot, path), "utf8");
    expect(read("src/programs/webview/ui/base.css")).toMatch(
      /html body {\s+visibility: visible;\s+animation: none;\s+}/,
    );
    for (const app of ["session/reader", "simulation/lab", "history/history"])
      expect(read(`src/programs/webview/pages/${app}.css`)).toContain("ui/base.css");
  });

  it("preloads modules with the same nonce", () =>
    expect(renderWebviewDocument({ ...options, modules: ["https://x/engine.js"] })).toContain(
      '<link rel="modulepreload" nonce="abc" href="https://x/engine.js">',
    ));

  it("escapes its title", () => expect(html).toContain("<title>1 &lt; 2 &amp; &quot;3&quot;</title>"));

  it("omits the external script when none is given", () => {
    const { script: _, ...rest } = options;
    expect(renderWebviewDocument(rest)).not.toContain('nonce="abc" src');
  });

  it("escapes the text of a message page", () =>
    expect(messagePageHtml("<b>gone</b>")).toContain("&lt;b&gt;gone&lt;/b&gt;"));
});

describe("fontCssRule", () => {
  it("sets the font family, size and line height", () => {
    expect(fontCssRule({ family: "'Source Serif 4', Georgia, serif", sizePx: 18, lineHeight: 1.7 })).toBe(
      ":root { --reader-font-family: 'Source Serif 4', Georgia, serif; --reader-font-size: 18px; --reader-line-height: 1.7 }",
    );
  });

  it.each([
    "x; } body { display: none",
    "x</style><script>alert(1)</script>",
    "url(https://example.org/x)",
    "x\\3b y",
    "'open",
    "a /* b",
    "x{",
    "",
  ])("rejects a font family that is empty or could inject CSS: %s", (family) =>
    expect(fontCssRule({ family })).toBe(""),
  );

  it("omits missing or invalid sizes", () => {
    expect(fontCssRule({ sizePx: 0, lineHeight: Number.NaN })).toBe("");
    expect(fontCssRule({ sizePx: Number.POSITIVE_INFINITY, lineHeight: -1 })).toBe("");
    expect(fontCssRule({})).toBe("");
  });
});
