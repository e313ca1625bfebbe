// Getting a reading from its addresses. The servers are on the loopback interface, and the typesetter is a stand-in.
import { afterAll, beforeEach, describe, expect, it, vi } from "vitest";
import type { Typesetter } from "#programs/host/library/download/articles";
import { describeDownloadError } from "#programs/host/library/download/download-messages";
import { downloadReading } from "#programs/host/library/download/download-reading";
import type { ArticleSet, WebPage } from "#programs/wire/article";
import { startMockHost } from "#test/support/papers/web-pages";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const title = "Counting ferries";
const pdfOf = (text: string): string => `%PDF-1.4 ${text} %%EOF`;
const inner = await startMockHost({ "/page": "inner", "/paper.pdf": pdfOf("inner") });
const host = await startMockHost({
  "/one": "one",
  "/two": "two",
  "/paper.pdf": pdfOf("paper"),
  "/other.pdf": pdfOf("other"),
  "/terms.pdf": pdfOf("terms"),
  "/slides.pdf": pdfOf("slides"),
  "/wall": '<input type="password"> <a href="/other.pdf">Download the guide to signing in</a>',
  "/footer": '<a href="/terms.pdf">Conditions (PDF)</a>',
  "/talk": '<a href="/slides.pdf">Download</a>',
  "/aside": '<a href="/other.pdf">Timetable</a>',
  "/titled": '<a href="/other.pdf"><b>Counting Ferries</b></a>',
  "/button": '<a href="/other.pdf"><img alt="PDF"></a>',
  "/landing": `<meta name="citation_pdf_url" content="${inner.origin}/paper.pdf">`,
  "/members": (_, response) => response.writeHead(302, { location: "/idp/SSO" }).end(),
  "/news": (_, response) => response.writeHead(302, { location: "/consent?next=news" }).end(),
  "/moved": (_, response) => response.writeHead(301, { location: "/sso-explained" }).end(),
  "/idp/SSO": "Choose your institution",
  "/consent?next=news": "We value your privacy",
  "/sso-explained": "explained",
  "/upgrade": (_, response) => response.writeHead(101, { connection: "upgrade", upgrade: "websocket" }).end(),
});
afterAll(() => [inner, host].forEach(({ close }) => close()));

/** Takes a page's text for its article's title, and prints the titles and then the lost pages. */
const typesetter = (async (_method: string, params: WebPage | ArticleSet) => {
  if ("text" in params) return { title: params.text, body: [], words: 1, pictures: [] };
  const lost = params.lostPages.map((url) => `lost ${new URL(url).pathname}`);
  return { bytes: new TextEncoder().encode([...params.articles.map((each) => each.title), ...lost].join()) };
}) as Typesetter;

const onFailure = vi.fn();
beforeEach(() => void onFailure.mockClear());

async function get(kind: "paper" | "article", sources: readonly (readonly string[])[], more = {}): Promise<string> {
  const urls = sources.map((pages) => pages.map((path) => new URL(path, host.origin).href));
  const options = { signal: new AbortController().signal, progress: () => {}, typesetter, onFailure, ...more };
  return new TextDecoder().decode(await downloadReading({ kind, title }, urls, options));
}

describe("a private address", () => {
  it("is exempt only if it is the first, which the reader saw", async () => {
    await expect(get("paper", [["/gone"], [`${inner.origin}/paper.pdf`]])).rejects.toThrow("private address");
    await expect(get("article", [["/gone"], [`${inner.origin}/page`]])).rejects.toThrow("private address");
    expect(await get("article", [["/one", `${inner.origin}/page`]])).toBe("one,lost /page");
    expect(inner.requests).toEqual([]);
  });

  it("is not offered to the browser once it has been refused", async () => {
    const failure = await get("paper", [["/landing"]]).catch(describeDownloadError);
    expect(failure).toEqual({ said: expect.stringContaining("private network"), remedy: "choose" });
  });
});

describe("a page's only PDF", () => {
  it.each(["/wall", "/footer", "/talk", "/aside"])("is not taken for the paper at %s", async (path) => {
    await expect(get("paper", [[path]])).rejects.toMatchObject({ problem: "web page" });
  });

  it.each(["/titled", "/button"])("is taken at %s, but only after the other addresses", async (path) => {
    expect(await get("paper", [[path], ["/gone"]])).toBe(pdfOf("other"));
    expect(await get("paper", [[path], ["/paper.pdf"]])).toBe(pdfOf("paper"));
  });
});

describe("an article", () => {
  it.each(["/members", "/news"])("is not the sign-in or consent page to which %s redirects", async (path) => {
    await expect(get("article", [[path]])).rejects.toMatchObject({ problem: "login", url: host.origin + path });
  });

  it("may have moved, and may be about signing in", async () => {
    expect(await get("article", [["/moved"]])).toBe("explained");
    expect(await get("article", [["/idp/SSO"]])).toBe("Choose your institution");
  });

  it("falls back on its other addresses", async () => {
    expect(await get("article", [["/gone", "/two"], ["/paper.pdf"]])).toBe(pdfOf("paper"));
  });

  it("names a PDF among its pages, wherever it comes, and keeps the other pages", async () => {
    expect(await get("article", [["/paper.pdf", "/two"]])).toBe("two,lost /paper.pdf");
    expect(await get("article", [["/one", "/paper.pdf"]])).toBe("one,lost /paper.pdf");
  });

  it("is refused if its parts are all PDFs", async () => {
    const failure = await get("article", [["/paper.pdf", "/other.pdf"]]).catch(describeDownloadError);
    expect(failure).toMatchObject({ said: expect.stringContaining("cannot be joined"), remedy: "browse" });
  });
});

it("fails at once if a server switches protocols", async () => {
  await expect(get("paper", [["/upgrade"]])).rejects.toMatchObject({ problem: "unreachable" });
}, 3000);

it("logs why a paper's page could not be saved as an article", async () => {
  const error = new Error("The typesetter failed.");
  const result = get("paper", [["/one"]], { typesetter: () => Promise.reject(error) });
  await expect(result).rejects.toMatchObject({ problem: "web page" });
  expect(onFailure).toHaveBeenLastCalledWith(error);
});
