// What each behaviour of a server costs the reader. The servers are on the loopback interface.
import type { OutgoingHttpHeaders, RequestListener } from "node:http";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type * as vscode from "vscode";
import { type Typesetter, typesetSavedPages } from "#programs/host/library/download/articles";
import { downloadReading } from "#programs/host/library/download/download-reading";
import { type DownloadError, fetchFile } from "#programs/host/library/download/fetch-file";
import { isGateUrl } from "#programs/host/library/download/gate-url";
import { articleLimits, type ArticleSet, type WebPage } from "#programs/wire/article";
import { startMockHost } from "#test/support/papers/web-pages";
import { Uri, world } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

type Route = string | Uint8Array | RequestListener;

const title = "Counting ferries";
const pdf = "%PDF-1.4 ferries %%EOF";
const text = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

/** Declares no length, unless the headers do. */
const replies =
  (status: number, headers: OutgoingHttpHeaders = {}, body: string | Uint8Array = ""): RequestListener =>
  (_, response) =>
    response.writeHead(status, headers).end(body);
const sized = (body: string | Uint8Array, headers = {}): Route =>
  replies(200, { "content-length": body.length, ...headers }, body);
const announces =
  (length: number, start: string): Route =>
  (_, response) =>
    response.writeHead(200, { "content-length": length }).write(start);
const hangsUp: Route = ({ socket }) => socket.destroy();
const breaksOff: Route = ({ socket }, response) =>
  response.writeHead(200, { "content-length": 99 }).write("<p>", () => socket.destroy());

/** A page is the JSON of what the typesetter finds in it. */
const page = (fields: object = {}): string => JSON.stringify({ title, body: [], words: 1, pictures: [], ...fields });

/** Prints the number of pages, then the lost pages and the pictures. */
const typesetter = (async (_method: string, params: WebPage | ArticleSet) => {
  if ("text" in params) {
    const found = JSON.parse(params.text);
    return { ...found, pictures: found.pictures.map((path: string) => new URL(path, params.url).href) };
  }
  const nameOf = (url: string) => url.split("/").at(-1);
  const parts = [
    `pages: ${params.articles.length}`,
    ...params.lostPages.map((url) => `lost ${nameOf(url)}`),
    ...params.pictures.map(({ url }) => nameOf(url)).toSorted(),
  ];
  return { bytes: new TextEncoder().encode(parts.join(", ")) };
}) as Typesetter;

/** Serves the reading's addresses as /0, /1 and so on. Returns the file's text, or the problem. */
async function get(
  kind: "paper" | "article",
  addresses: readonly Route[],
  others: Record<string, Route> = {},
  more: { readonly title?: string; readonly [option: string]: unknown } = {},
): Promise<string> {
  const host = await startMockHost({
    ...Object.fromEntries(addresses.map((route, at) => [`/${at}`, route])),
    ...others,
  });
  onTestFinished(host.close);
  const options = { signal: new AbortController().signal, progress: () => {}, typesetter, ...more };
  return downloadReading(
    { kind, title: more.title ?? title },
    [addresses.map((_, at) => `${host.origin}/${at}`)],
    options,
  ).then(text, (error: DownloadError) => error.problem ?? error.name);
}

describe.each<[string, Route, string, "permanent" | "passing"]>([
  ["answers 404", replies(404), "gone", "permanent"],
  ["answers 410", replies(410), "gone", "permanent"],
  ["answers 400 with a location", replies(400, { location: "/login" }), "refused", "passing"],
  ["answers 403", replies(403), "refused", "passing"],
  ["answers 429", replies(429), "busy", "passing"],
  ["answers 500", replies(500), "server error", "passing"],
  ["answers 503", replies(503), "busy", "passing"],
  ["redirects nowhere", replies(302), "refused", "passing"],
  ["redirects to a sign-in", replies(302, { location: "/login" }), "login", "permanent"],
  ["hangs up", hangsUp, "unreachable", "passing"],
  ["breaks off", breaksOff, "interrupted", "passing"],
  ["sends too long a page", announces(articleLimits.pageBytes + 1, "<p>"), "too complex", "passing"],
  ["sends an empty page", page({ refusal: "empty" }), "empty", "permanent"],
  ["sends only an abstract", page({ doubt: "abstract" }), "abstract", "permanent"],
  ["sends only a few words", page({ doubt: "brief" }), "brief", "permanent"],
])("a server that %s", (_, route, problem, kind) => {
  const others = { "/login": page() };

  it(`fails an article as “${problem}” on its first page`, async () =>
    expect(await get("article", [route, page()], others)).toBe(problem));

  it(
    kind === "permanent"
      ? "costs only that page if it is a later one"
      : "fails it on a later page too, so that no page is dropped",
    async () => {
      expect(await get("article", [page(), route, page()], others)).toBe(
        kind === "permanent" ? "pages: 2, lost 1" : problem,
      );
    },
  );

  it("does not keep a paper's mirror from being tried", async () =>
    expect(await get("paper", [route, pdf], others, { bytesMax: 999 })).toBe(pdf));
});

describe.each(["paper", "article"] as const)("the PDF of a reading of the kind “%s”", (kind) => {
  const cut = pdf.slice(0, -3);
  const padded = (length: number): string => pdf + " ".repeat(length);

  it.each<[string, Route, string]>([
    ["is decompressed from gzip", sized(gzipSync(pdf), { "content-encoding": "gzip" }), pdf],
    ["is decompressed from Brotli", sized(brotliCompressSync(pdf), { "content-encoding": "br" }), pdf],
    ["needs its end marker without a declared length", cut, "interrupted"],
    ["needs it with a gzipped length", sized(gzipSync(cut), { "content-encoding": "gzip" }), "interrupted"],
    ["needs it with a Brotli length", sized(brotliCompressSync(cut), { "content-encoding": "br" }), "interrupted"],
    ["needs no end marker with a declared length", sized(cut), cut],
    ["may have a little data after its end marker", padded(4000), padded(4000)],
    ["is cut short if only an earlier revision has ended", padded(5000), "interrupted"],
    ["may be long before its end marker", `%PDF-${" ".repeat(5000)}%%EOF`, `%PDF-${" ".repeat(5000)}%%EOF`],
    ["is not redirected by a location beside 200", replies(200, { location: "/gone" }, pdf), pdf],
  ])("%s", async (_, route, result) => expect(await get(kind, [route])).toBe(result));

  it("may reach the size limit, but not exceed it", async () => {
    for (const route of [pdf, sized(pdf)]) {
      expect(await get(kind, [route], {}, { bytesMax: pdf.length })).toBe(pdf);
      expect(await get(kind, [route], {}, { bytesMax: pdf.length - 1, textBytesMax: 5 })).toBe("too large");
    }
  });
});

describe("a paper", () => {
  const landing = '<meta name="citation_pdf_url" content="file">';

  it.each([301, 302, 303, 307, 308])("follows %i, and resolves each address against the one before", async (status) => {
    const others = {
      "/a/moved": replies(status, { location: "b/landing" }),
      "/a/b/landing": landing,
      "/a/b/file": pdf,
    };
    expect(await get("paper", [replies(status, { location: "/a/moved" })], others)).toBe(pdf);
  });

  it.each([
    [20, pdf],
    [21, "redirect loop"],
  ])("behind %i redirects is %s", async (count, result) => {
    let left = count;
    expect(
      await get("paper", [(...exchange) => replies(left-- > 0 ? 302 : 200, { location: "/0" }, pdf)(...exchange)]),
    ).toBe(result);
  });

  it.each([
    ['<meta http-equiv="refresh" content="0; url=file">', pdf],
    [`<p>Moved.<META CONTENT="3;URL='/file'" HTTP-EQUIV=Refresh>`, pdf],
    ['<meta http-equiv="refresh" content="600; url=file">', "web page"],
    ['<meta http-equiv="refresh" content="0; url=#top">', "web page"],
    ['<noscript><meta http-equiv="refresh" content="0; url=file"></noscript>', "web page"],
    ['<!-- <meta http-equiv="refresh" content="0; url=file"> -->', "web page"],
  ])("behind %s is %s", async (html, result) => expect(await get("paper", [html], { "/file": pdf })).toBe(result));

  it("is the file that its landing page cites, rather than one that it links to", async () => {
    expect(await get("paper", [`${landing}<a href="other.pdf">Download</a>`], { "/file": pdf })).toBe(pdf);
  });

  it("reports a cancellation as such, even after another address has failed", async () => {
    const cancel = new AbortController();
    expect(await get("paper", [replies(403), () => cancel.abort(), pdf], {}, { signal: cancel.signal })).toBe(
      "AbortError",
    );
  });

  it("is requested with its landing page's cookie, and must be whole too", async () => {
    const file: Route = ({ headers }, response) => response.end(headers.cookie === "seen=1" ? pdf : "");
    expect(await get("paper", [replies(200, { "set-cookie": "seen=1" }, landing)], { "/file": file })).toBe(pdf);
    expect(await get("paper", [landing], { "/file": "%PDF-1.4" })).toBe("interrupted");
  });

  it.each([
    [404, 503, "busy"],
    [503, 403, "busy"],
    [404, 403, "refused"],
    [503, 500, "busy"],
  ])("whose addresses answer %i and %i fails as “%s”", async (one, other, problem) => {
    expect(await get("paper", [replies(one), replies(other)])).toBe(problem);
  });

  it.each([
    [{ words: 1000 }, "pages: 1"],
    [{ words: 999 }, "web page"],
    [{ words: 1000, title: "Baking sourdough bread at home" }, "web page"],
  ])("that is a page with %j yields “%s”", async (fields, result) => {
    expect(await get("paper", [replies(404), page(fields)])).toBe(result);
    expect(await get("paper", [replies(503), page(fields)])).toBe(result.replace("web page", "busy"));
  });
});

it.each([
  ["Hash Tables", "pages: 1"],
  ["Building Ferries, second edition", "web page"],
])("a chapter whose page is called “%s” yields “%s”", async (own, result) => {
  expect(await get("paper", [page({ words: 1000, title: own })], {}, { title: "Building Ferries, ch. 20" })).toBe(
    result,
  );
});

describe("an article", () => {
  it("is followed to where it has moved", async () => {
    const moved = '<meta http-equiv="refresh" content="0; url=/new/">';
    expect(await get("article", [moved], { "/new/": page({ pictures: ["a"] }), "/new/a": "a" })).toBe("pages: 1, a");
  });

  it("names the pages beyond its limit", async () => {
    const { pages } = articleLimits;
    expect(
      await get(
        "article",
        Array.from({ length: pages + 1 }, () => page()),
      ),
    ).toBe(`pages: ${pages}, lost ${pages}`);
  });

  it("has each picture once, and does without those that fail or are too large", async () => {
    const pages = [page({ pictures: ["a", "gone", "huge"] }), page({ pictures: ["a", "b"] })];
    expect(
      await get("article", pages, {
        "/a": "a",
        "/b": "b",
        "/huge": sized(new Uint8Array(articleLimits.pictureBytes + 1)),
      }),
    ).toBe("pages: 2, a, b");
  });

  it("reports the bytes of all its parts together", async () => {
    const progress = vi.fn();
    const long = page({ body: ["x".repeat(200_000)] });
    await get("article", [long, long], {}, { progress });
    expect(progress).toHaveBeenLastCalledWith(2 * long.length, undefined);
  });

  it("is not saved if it is cancelled while its pictures load", async () => {
    const cancel = new AbortController();
    expect(
      await get("article", [page({ pictures: ["a"] })], { "/a": () => cancel.abort() }, { signal: cancel.signal }),
    ).toBe("AbortError");
  });
});

describe("a saved page", () => {
  async function picturesOf(
    pictures: readonly string[],
    files: Record<string, Uint8Array>,
  ): Promise<readonly string[]> {
    for (const [path, content] of Object.entries(files)) world.disk.put(path, content);
    const saved = {
      name: "page.html",
      bytes: new TextEncoder().encode(page({ pictures })),
      folder: Uri.file("/saved") as unknown as vscode.Uri,
    };
    return text(await typesetSavedPages([saved], typesetter))
      .split(", ")
      .slice(1);
  }

  it("is refused if it is too long", async () => {
    const bytes = new Uint8Array(articleLimits.pageBytes + 1);
    await expect(typesetSavedPages([{ name: "page.html", bytes }], typesetter)).rejects.toMatchObject({
      problem: "too complex",
    });
  });

  it("takes pictures only from its own folder and below", async () => {
    const small = new Uint8Array(1);
    const files = {
      "/saved/my files/a": small,
      "/outside": small,
      "/saved/huge": new Uint8Array(articleLimits.pictureBytes + 1),
    };
    expect(
      await picturesOf(
        ["my files/a?v=2", "../outside", `/${"x".repeat(16)}/my files/a`, "..%2Foutside", "huge"],
        files,
      ),
    ).toEqual(["a?v=2"]);
  });

  it.each([
    [1, articleLimits.pictures],
    [articleLimits.pictureBytes, articleLimits.allPicturesBytes / articleLimits.pictureBytes],
  ])("with pictures of %i bytes keeps %i", async (size, count) => {
    const pictures = Array.from({ length: count + 1 }, (_, at) => `a?${at}`);
    expect(await picturesOf(pictures, { "/saved/a": new Uint8Array(size) })).toHaveLength(count);
  });
});

it("waits for a slow PDF as long as it keeps arriving, beyond the limit for text", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const chunks = ["%PDF-1.4", " ferries", " %%EOF"];
  const guardedFetch = async (_: string, { signal }: { readonly signal: Pick<AbortSignal, "throwIfAborted"> }) => {
    const pull = (stream: ReadableStreamDefaultController): void => {
      vi.advanceTimersByTime(900);
      signal.throwIfAborted();
      if (chunks.length > 0) stream.enqueue(new TextEncoder().encode(chunks.shift()));
      else stream.close();
    };
    return new Response(new ReadableStream({ pull }, { highWaterMark: 0 }));
  };
  const options = { signal: new AbortController().signal, progress: () => {}, idleMs: 1000, textBytesMax: 10 };
  const { bytes } = await fetchFile("https://slow.test/", { allowedHosts: new Set(), guardedFetch }, options);
  expect([text(bytes), vi.getTimerCount()]).toEqual([pdf, 0]);
});

it.each([
  ["login.press.test/", true],
  ["press.test/Sign-In", true],
  ["press.test/wp-login.php", true],
  ["authors.press.test/", false],
  ["press.test/logins-explained", false],
])("takes %s for a sign-in page: %s", (address, isGate) => {
  expect(isGateUrl(`https://${address}`)).toBe(isGate);
});
