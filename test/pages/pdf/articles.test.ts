// Web articles, from a mock host or a saved file to the text of their PDF.
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { downloadArticle, typesetSavedPages } from "#programs/host/library/download/articles";
import { describeDownloadError } from "#programs/host/library/download/download-messages";
import { downloadReading } from "#programs/host/library/download/download-reading";
import { textWithListings } from "#reading/articles/listing-text";
import { crampedListings } from "#reading/articles/listings";
import { isSavedArticle } from "#reading/articles/marks";
import { citedQuote } from "#reading/model/note";
import { readNotes } from "#reading/notes/notes";
import { followPassage } from "#reading/papers/quotations/follow-passage";
import { parseSession } from "#reading/session/parse-session";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { findHeadings } from "#reading/papers/structure/headings";
import { articleLimits } from "#programs/wire/article";
import { sharedBrowser } from "#test/editor/browser";
import { textOf } from "#test/support/papers/read-pdf";
import { slipway } from "#test/support/papers/slipway";
import { blogPage, paragraphsOf, startMockHost } from "#test/support/papers/web-pages";
import { uriOf } from "#test/support/stand-in/window";
import { startEditor } from "../joined";
import { made } from "../paper-parts";
import { address } from "../webview";
import { openTypesetter } from "../typesetter";

const prose = paragraphsOf(6);
const drawing = `<svg xmlns="http://www.w3.org/2000/svg" width="400" height="100"><rect width="400" height="100"/></svg>`;
const citing = `${prose}<p>See the <a href="/slipway.pdf">paper</a>.</p>`;
const inner = await startMockHost({ "/secret.svg": drawing });
const secret = `${inner.origin}/secret.svg`;
const scripts = ["Привет, мир", "Ελληνικά γράμματα", "分散システムの合意", "Dvořák", "हिन्दी", "שלום"];
const host = await startMockHost({
  "/post": blogPage(
    "Counting ferries",
    `${prose}<h2 id="code">A heading that is long enough to continue on a second line of the page</h2>
    <pre><span class="lineno">1</span><span class="comment"># count them</span>\nif late:\n    retry()</pre>
    <div class="alert"><h4>Warning</h4>Nothing is rolled back.</div>
    <h4><a class="toc-backref" href="#toc">Tables</a><a href="#tables">¶</a></h4><table><tr><th>Ferry<th>Delay<tr><td>Morning<td>12 min
    <tr><td>Runs at night<td><svg class="icon" width="16" aria-label="Yes"><path d="M2 8l4 4"/></svg>
    <tr><td>Takes cars<td><svg viewBox="0 0 16 16"><title>No</title><path d="M2 8l4 4"/></svg></table>
    <p>A quorum is \\(n/2+1\\), at $5 or $6 each. ${scripts.map((each) => `<p>${each}</p>`).join("")}
    <img data-src="/figure.svg" src="data:image/gif;base64,R0lGOD"><img src="/gone.png" alt="The quay">${prose}`,
    `<script src="/mathjax.js"></script>`,
  ),
  "/figure.svg": drawing,
  // The header outranks the page's own, wrong declaration.
  "/second": (_, response) =>
    response
      .writeHead(200, { "content-type": "text/html; charset=utf-8" })
      .end(
        blogPage(
          "Señor clerk",
          `<h1>Señor clerk</h1><h2>Night shifts <span class="sr-only">Link</span></h2><noscript><iframe /></noscript>${prose}`,
        ).replace("utf-8", "gb2312"),
      ),
  "/bold": blogPage(
    "Counting ferries",
    `${prose}<p><strong>Why count at all?</strong></p>${prose}<p><b>Never skip a ferry.</b></p><p><i>An aside</i></p>
    <p><b>Bring these:</b></p><ul><li><b>A pencil</b></ul><p><b>Fog</b> hides them</p><dl><dt>Slip<dd>A ramp</dl>
    <p><b>A bold heading with <code>code</code> that is long enough to continue on a second line</b></p>${prose}
    <h2>Tides</h2>${prose}<p><b>Neaps</b></p>${prose}<p><b>Step 2: wait.</b></p>${prose}<p><b>What we learnt:</b></p>${prose}
    <p><b>Usage:</b> <code>count --all</code></p><p><b>Published:</b> 2024-01-05</p><p><b>“Never skip a ferry.”</b></p>
    <p><b>Never skip a ferry!</b></p><p><b>Raft</b> 是一种共识算法。</p>
    <p><b>Step 3: <code>moor</code></b></p>${prose}<p><b>3.1. Tie up!</b></p>${prose}
    <p><b>Springs</b><br>They come twice a month.</p><p><b>Run this:</b></p><pre>count ferries</pre>
    <p><b>Every ferry that leaves the harbour after dark must be counted</b> by two clerks, or by none.</p><p><b>Thanks for reading</b></p>`,
  ),
  "/long": blogPage("Counting ferries", paragraphsOf(40)),
  "/short": blogPage("Counting ferries", prose),
  "/brief": blogPage("Counting ferries", "<p>Count them twice.</p>"),
  "/citing": blogPage("Counting ferries", citing),
  "/announcing": blogPage("Slipway: moving shards", citing),
  "/slipway.pdf": slipway(2),
  "/latin-1": Buffer.from(blogPage("Café", prose).replace("utf-8", "iso-8859-1"), "latin1"),
  "/split": `<title>Split</title><main>${paragraphsOf(12)}</main><div role="dialog">${paragraphsOf(3)}</div>`,
  "/hostile": blogPage(
    "Hostile",
    `${prose}<script>fetch("${secret}"); document.title = "ran"</script><img src="x" onerror="document.title = 'ran'">
    <link rel="stylesheet" href="${secret}"><style>p { background: url(${secret}) }</style><iframe src="${secret}"></iframe>
    <img src="${secret}"><img src="/to-secret"><img src="file:///club/figure.svg"><video poster="${secret}"></video>
    <svg viewBox="0 0 400 100" onload="document.title = 'ran'"><image href="${secret}"/><text y="20">Drawn</text></svg>
    <meta http-equiv="refresh" content="0;${secret}"><p><a href="javascript:void 0">one</a> <a href="command:quit">two</a>`,
  ),
  "/to-secret": (_, response) => response.writeHead(302, { location: secret }).end(),
  "/gallery": blogPage(
    "Gallery",
    prose + Array.from({ length: 210 }, (_, at) => `<img src="/picture-${at}">`).join(""),
  ),
  "/login": `<h1>Sign in</h1><form><input name="user"><input type="password"></form>${paragraphsOf(2)}`,
  "/teaser": blogPage("Teaser", `${paragraphsOf(4)}<div class="subscribe">Subscribe to keep reading.</div>`),
  "/long-teaser": blogPage("Teaser", `${paragraphsOf(40)}<div class="subscribe">Subscribe to keep reading.</div>`),
  "/plain": (_, response) => response.writeHead(200, { "content-type": "text/plain" }).end("Please log in."),
  "/abstract": blogPage(
    "Counting ferries",
    `<h2>Abstract</h2>${paragraphsOf(3)}<ol>${paragraphsOf(30).replaceAll("<p>", "<li>")}</ol>`,
  ),
  "/shell": `<title>App</title><div id="root"></div><noscript>Enable JavaScript.</noscript><script src="/app.js"></script>`,
  "/deep": "<div>".repeat(articleLimits.nesting) + prose,
  "/deeper": "<div>".repeat(100_000),
  "/huge": "x".repeat(articleLimits.pageBytes + 1),
});

let opened: Awaited<ReturnType<typeof openTypesetter>>;
beforeAll(async () => void (opened = await openTypesetter(await sharedBrowser())));
afterAll(async () => {
  [host, inner].forEach(({ close }) => close());
  await opened.page.context().close();
});

const options = () => ({ signal: new AbortController().signal, progress: () => {}, typesetter: opened.typesetter });
const download = (...paths: string[]) =>
  downloadArticle(
    paths.map((path) => host.origin + path),
    { ...options(), title: "Harbour life" },
  );

async function read(pdf: Promise<Uint8Array>) {
  const { text, lines, links } = await textOf(Buffer.from(await pdf));
  const outline = findHeadings(lines).map(({ depth, title }) => `${depth} ${title}`);
  return { text: text.replaceAll(/\s+/g, " "), lines, links, outline };
}

test("a short paragraph in bold is a heading, unlike a sentence, an item or a term", async () => {
  expect((await read(download("/bold"))).outline).toEqual([
    "1 Counting ferries",
    "1 Why count at all?",
    "1 A bold heading with code that is long enough to continue on a second line",
    "1 Tides",
    "2 Neaps",
    "2 Step 2: wait.",
    "2 What we learnt:",
    "2 Step 3: moor",
    "2 3.1. Tie up!",
    "2 Springs",
  ]);
  const joined = (await read(download("/bold", "/short"))).outline;
  expect(joined.slice(0, 2)).toEqual(["1 Counting ferries", "2 Why count at all?"]);
  expect(joined.slice(-2)).toEqual(["3 Springs", "1 Counting ferries"]);
});

test("an article keeps its structure, its formulas and other scripts, and says where it is from", async () => {
  const { text, lines, links, outline } = await read(download("/post"));
  expect(outline).toEqual([
    "1 Counting ferries",
    "1 A heading that is long enough to continue on a second line of the page",
    "2 Tables",
  ]);
  expect(text).toMatch(/^Counting ferries Saved on \d+ \w+ \d{4} from http:\/\/127\.0\.0\.1:\d+\/post /);
  for (const kept of [
    "page # count them if late: retry()",
    "Nothing is rolled back.",
    "Morning 12 min",
    "Runs at night Yes Takes cars No",
    "n/2+1",
    "at $5 or $6",
    ...scripts,
  ])
    expect(text).toContain(kept);
  expect(text).toContain("Figure 1. [A picture (The quay) was not saved. See the original page.]");
  expect(text).not.toMatch(/clutter|left out|typeset|subscribers/i);
  const leftOf = (start: string): number => lines.find((line) => line.text.startsWith(start))!.left;
  expect(leftOf("retry")).toBeGreaterThan(leftOf("if late") + 10);
  expect(links[0]?.url).toBe(`${host.origin}/post`);
});

test("several pages become one reading, which names a page that has gone", async () => {
  const { text, outline } = await read(download("/latin-1", "/moved", "/second"));
  expect(outline).toEqual(["1 Café", "1 Señor clerk", "2 Night shifts"]);
  expect(text).toMatch(/^Harbour life Missing from this copy: \S+\/moved /);
});

test("an article says so if much of the page's prose was left out", async () => {
  expect((await read(download("/split"))).text).toMatch(/About \d+ words elsewhere on the page were left out/);
});

test("a long text above a paywall is saved with a warning", async () => {
  expect((await read(download("/long-teaser"))).text).toContain("may keep part of the article for subscribers");
});

test("a paper's link may lead to the whole text as a page, but a page about another is refused", async () => {
  const get = (title: string, path: string) =>
    downloadReading({ kind: "paper", title }, [[host.origin + path]], options());
  expect((await read(get("Counting ferries", "/long"))).outline).toEqual(["1 Counting ferries"]);
  await expect(get("Paxos made simple", "/long")).rejects.toMatchObject({ problem: "web page" });
});

describe("a page that may not be the paper", () => {
  const get = (path: string, acceptsPage = false) =>
    downloadReading(
      { kind: "paper", title: path.includes("teaser") ? "Teaser" : "Counting ferries" },
      [[host.origin + path]],
      { ...options(), acceptsPage },
    );

  test.each([
    ["/short", "read"],
    ["/brief", "read"],
    ["/long-teaser", "read"],
    ["/citing", "read"],
    ["/teaser", "browse"],
    ["/abstract", "browse"],
  ])("at %s is saved only on request, after the advice to %s", async (path, remedy) => {
    expect(await get(path).catch(describeDownloadError)).toMatchObject({ remedy, canReadPage: true });
    expect(isSavedArticle(await get(path, true))).toBe(true);
  });

  test("is not offered if it has no text", async () => {
    expect(await get("/shell").catch(describeDownloadError)).not.toHaveProperty("canReadPage");
  });

  test("gives way to its only PDF, if that has the page's title", async () => {
    expect(isSavedArticle(await get("/announcing"))).toBe(false);
  });
});

const isOwnScript = (url: string): boolean => url.startsWith(address) && url.endsWith(".js");

describe("a hostile page", () => {
  test("runs nothing, loads nothing from another local server, and keeps only its web links", async () => {
    const requested: string[] = [];
    opened.page.on("request", (request) => requested.push(request.url()));
    const { text, links } = await read(download("/hostile"));
    expect(text).toContain("one two");
    expect([inner.requests, await opened.page.title()]).toEqual([[], "Typesetter"]);
    expect(requested.filter((url) => !url.startsWith("data:") && !isOwnScript(url))).toEqual([]);
    expect(new Set(links.map(({ url }) => url))).toEqual(new Set([`${host.origin}/hostile`]));
  });

  test("gets only a limited number of its pictures fetched", async () => {
    await download("/gallery");
    expect(host.requests.filter((path) => path.startsWith("/picture-"))).toHaveLength(articleLimits.pictures);
  });

  test.each([
    ["/login", "login"],
    ["/teaser", "login"],
    ["/plain", "login"],
    ["/abstract", "abstract"],
    ["/brief", "brief"],
    ["/shell", "empty"],
    ["/deep", "too complex"],
    ["/deeper", "too complex"],
    ["/huge", "too complex"],
  ])("at %s is refused as “%s”", async (path, problem) => {
    await expect(download(path)).rejects.toMatchObject({ problem });
  });
});

test("a saved file takes its pictures from its own folder, and none from elsewhere", async () => {
  const editor = await startEditor({ files: { "/club/saved/post files/in.svg": drawing, "/club/out.svg": drawing } });
  await editor.openWindow();
  const outside = ["../out.svg", "..%2Fout.svg", "/club/out.svg", secret].map((path) => `![Outside](${path})`);
  const markdown = `---\ntitle: "Clipped"\nsource: https://blog.example/post\n---\n## Sums\n\n$a_1 + b_1$\n\n![Inside](post%20files/in.svg)\n\n${outside.join("\n\n")}`;
  const file = { name: "post.md", bytes: new TextEncoder().encode(markdown), folder: uriOf("/club/saved") };
  const { text, outline } = await read(typesetSavedPages([file], opened.typesetter));
  expect(outline).toEqual(["1 Clipped", "1 Sums"]);
  expect(text).toMatch(
    /from https:\/\/blog\.example\/post Sums a1\+b1 Figure 1\.( \[A picture \(Outside\) was not saved[^\]]*\]){4}/,
  );
  expect(inner.requests).toEqual([]);
});

const fileOf = (name: string, text: string) => ({ name, bytes: new TextEncoder().encode(text) });
const save = (html: string) => typesetSavedPages([fileOf("page.html", html)], opened.typesetter);
const savePost = (html: string, head = "") => save(blogPage("Ferries", html + prose, head));

describe("a listing", () => {
  const row = `policy      |${" calls sent |".repeat(6)}`;
  const long = `${"wait(ferry) ".repeat(12)}${"x".repeat(120)}`;
  const code = [
    "def call():",
    "    while late:  # → né ✓",
    "\t\tpre-",
    "\t\tpaid",
    "",
    "",
    row,
    long,
    ..."  }".repeat(90).match(/.../g)!,
  ].join("\n");

  test.each([
    ["has wide lines and several pages", `<pre><code>${code.replace("while", "<b>while</b>")}</code></pre>`, code],
    [
      "breaks its lines with tags",
      "<pre>def a:<br>&nbsp; b<br><div> c</div><div><br></div><div>}</div></pre>",
      "def a:\n  b\n c\n\n}",
    ],
    [
      "is split by its label",
      '<div class="highlight"><pre>def a:\n</pre><p>a.py</p><pre>  b</pre><pre>}</pre></div>',
      "def a:\n  b\n}",
    ],
  ])("that %s is copied as it was written", async (_, html, expected) => {
    const paper = await textOf(Buffer.from(await savePost(html)));
    const span = { start: paper.text.indexOf("def "), end: paper.text.lastIndexOf("}") + 1 };
    expect(textWithListings(new PassageFinder(paper), span)).toBe(expected);
  });

  test("sets its new lines apart from their context", async () => {
    const html =
      '<div class="codehilite"><pre class="insert-before">kept_line</pre><pre class="insert">added_line</pre></div>';
    const paper = await textOf(Buffer.from(await savePost(html)));
    const fontOf = (word: string) => paper.pieceOf(paper.characterAt(paper.text.indexOf(word))!)!.font;
    expect(fontOf("added_line")).not.toBe(fontOf("kept_line"));
  });

  test.each([
    '<pre><code class="hljs go">#</code></pre>',
    '<pre class="chroma"><code data-lang="go">#</code></pre>',
    '<div class="language-go highlighter-rouge"><div class="highlight"><pre>#</pre></div></div>',
    '<div class="highlight highlight-source-go"><pre>#</pre></div>',
  ])("takes its language from %s", async (html) => {
    const paper = await textOf(Buffer.from(await savePost(html.replace("#", "wait(ferry)"))));
    expect(paper.pieceOf(paper.characterAt(paper.text.indexOf("wait(ferry)"))!)?.language).toBe("go");
  });

  test("keeps its size, and the rest of a wrapped line stays under its start", async () => {
    const html = `<pre>fits</pre><pre class="language-c++">top\n\t<a href="https://a.example/">${row}\nhttp</a></pre>`;
    const paper = await textOf(Buffer.from(await savePost(html)));
    const [fits, top, start, rest] = paper.lines.slice(paper.lines.findIndex(({ text }) => text === "fits"));
    expect(new Set([fits, top, start, rest].map((line) => line!.height)).size).toBe(1);
    const columns = [start!, rest!].map(({ left }) => Math.round((left - top!.left) / (0.6 * top!.height)));
    expect(columns).toEqual([4, 6]);
    expect(crampedListings(paper)).toMatchObject([{ firstLine: top, language: "cpp" }]);
    expect(paper.links.filter(({ url }) => url === "https://a.example/")).toHaveLength(3);
  });
});

const picture = (attributes = "") => `<img src="quay.png" alt="Quay" ${attributes}>`;

test.each([
  `<figure>${picture('class="modal-trigger"')}<div class="modal">${picture()}</div></figure>`,
  `<figure class="sidebar-wide">${picture()}<figcaption>Five ferries wait at the quay.</figcaption></figure>`,
  `<figure><button>${picture('aria-hidden="true"')}</button></figure>`,
  `<p><a class="open-modal">${picture()}</a>${picture('class="avatar"')}`,
])("the picture in %s is kept, once", async (html) => {
  expect((await read(savePost(html))).text.match(/\(Quay\)/g)).toHaveLength(1);
});

test("a figure that its author never closed hides no headings, and a figure's own title is none", async () => {
  const titled = `<figure><h3>Delays</h3>${picture()}</figure>`;
  const { outline } = await read(savePost(`${titled}<figure>${picture()}${prose}<h2>Fog</h2>${prose}`));
  expect(outline.slice(1)).toEqual(["1 Fog"]);
});

test.each([
  ['<div class="post-meta">By Ada Quay, 3 March 2019</div>', ""],
  ['<h2>March 3rd, 2019</h2><p><a rel="author">Ada Quay</a></p>', ""],
  [
    "",
    '<script type="application/ld+json">{"datePublished":"2019-03-03T23:00-08:00","author":[{"name":"Ada Quay"}]}</script>',
  ],
])("the author and the date are printed once, from %s%s", async (html, head) => {
  const { text } = await read(savePost(html, head));
  expect(text).toMatch(/^Ferries Ada Quay · 3 March 2019 Saved on (?!.*(?:Ada|2019))/);
});

test.each([
  ['<span><a href="/a">speed</a></span><span><a href="/b">c++</a></span><a href="/c">locks</a>', "speed c++ locks"],
  ['<a href="/a">spin</a><a href="/a"><i>lock</i></a>s<a href="/b">!</a>', "spinlocks!"],
  ['<code><a href="/a">Vec</a><a href="/b">::new</a></code>', "Vec::new"],
])("the links %s read as “%s”", async (html, expected) => {
  expect((await read(savePost(`<p>The harbour master has filed this post under ${html}</p>`))).text).toContain(
    expected,
  );
});

test("a chapter has its own title and headings, and nothing that the page hides or adds", async () => {
  const { text, outline } = await read(
    save(`<title>Ferries, a short book</title><style>.narrow, .tab { display: none } .tab.open { display: block }</style>
    <div><h1>Ferries</h1><p>A clutter of boats</p></div><div><h1>3. Tides</h1>${prose}<h2><small>3&#8202;.&#8202;1</small>The ebb</h2>
    <p class="narrow">clutter<p class="tab open">Shown tab${prose}<section><h4>Category</h4>Clutter<h4>Contact</h4></section>
    <blockquote class="twitter-tweet">I wrote some clutter</blockquote></div>`),
  );
  expect(outline).toEqual(["1 3. Tides", "1 3.1 The ebb"]);
  expect(text).toContain("Shown tab");
  expect(text).not.toMatch(/clutter/i);
});

test.each([
  ["<d-math>\\sum_i p^i</d-math> <code>\\frac{1}{2}</code> C:\\temp_files", false],
  ["<d-math>\\ownmacro{p}</d-math>", true],
  ["<p>$\\frac{1}{2}$</p>", true],
])("%s is reported as a formula that could not be typeset: %s", async (html, isReported) => {
  expect((await read(savePost(html))).text.includes("could not be typeset")).toBe(isReported);
});

test("a sign from a colour font becomes a picture, and can still be found", async () => {
  // Stands in for a colour font, which ignores the fill and which not every machine has.
  await opened.page.evaluate(() => {
    const { prototype } = CanvasRenderingContext2D;
    prototype.fillText = new Proxy(Reflect.get(prototype, "fillText"), {
      apply: (fillText, pen, [text, ...position]) =>
        text === "✅"
          ? Object.assign(pen, { fillStyle: "lime" }).fillRect(0, 0, 50, 50)
          : Reflect.apply(fillText, pen, [text, ...position]),
    });
  });
  const pdf = savePost("<p>Safe ✅ → live ✅</p>");
  expect(
    Buffer.from(await pdf)
      .toString("latin1")
      .match(/\/SMask/g),
  ).toHaveLength(1);
  expect((await read(pdf)).text).toContain("Safe ✅ → live ✅");
});

test("saved files are joined in their reading's order, without a generator's markup", async () => {
  const pages = ["intro", "core-concepts", "faq"].map((name) => `https://docs.example/${name}/`);
  const files = [
    fileOf("Saved.md", "---\ntitle: FAQ\nauthor:\n  name: Ada Quay\n---\nWrite `{{< x >}}`.\n\n```\n# a {#b}\n```"),
    fileOf(
      "core-concepts.md",
      '# Concepts\n\n## Deadlines {#late}\n\n{{% alert title="Warning" %}}\nHurry.\n{{% /alert %}}',
    ),
  ];
  const pdf = typesetSavedPages(files, opened.typesetter, { title: "Calls", pages });
  const { text, outline } = await read(pdf);
  expect(outline).toEqual(["1 Concepts", "2 Deadlines", "1 FAQ"]);
  expect(text).toMatch(
    /^Calls Missing from this copy: \S+intro\/ Concepts .* Warning: Hurry\. FAQ Ada Quay .* \{\{< x >\}\}\. # a \{#b\}/,
  );
  expect(isSavedArticle(await pdf)).toBe(true);
});

test("notes that release 0.9 stored are found in its copy of an article, and in a new copy", async () => {
  const stored = JSON.parse(
    readFileSync(new URL("../../support/papers/made/released-article.json", import.meta.url), "utf8"),
  );
  const { session } = parseSession(stored.session, "1.md", { lab: () => undefined, ids: [] });
  const { notes } = readNotes(stored.markdown, stored.anchors, session);
  for (const [pdf, isSameFile] of [
    [made("released-article"), true],
    [await save(stored.page), false],
  ] as const) {
    const passages = new PassageFinder(await textOf(Buffer.from(pdf)));
    const found = notes.map(({ body, citation }) => {
      const passage = followPassage(passages, citedQuote(citation!), 1, isSameFile);
      return [body, passage.kind === "kept" && passages.plainText(passage.span)];
    });
    expect(found).toEqual([
      ["Why triple?", "A client that retries every failed call can triple the load"],
      ["No backoff.", "while budget.take(): if send(): return True"],
    ]);
  }
});
