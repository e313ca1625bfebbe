import { expect, it } from "vitest";
import { relativePath } from "#base/relative-path";
import { citationPdfUrl, onlyPaperLink, parseHtmlPage } from "#reading/papers/identity/landing-page";
import { directPdfUrl, mayNeedSubscription, needsBrowser, pdfUrls, pdfUrlsIn } from "#reading/papers/identity/pdf-url";
import type { BorrowedGuide, Reading } from "#reading/model/session";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

it.each([
  ["/c:/group/notes/papers.json", "/C:/group/pdfs/raft.pdf", "../pdfs/raft.pdf"],
  ["/C:/group/papers.json", "/c:/group/raft.pdf", "raft.pdf"],
  ["/group/Notes/papers.json", "/group/notes/raft.pdf", "../notes/raft.pdf"],
])("relativePath from %s to %s is %s", (index, file, link) => expect(relativePath(index, file)).toBe(link));

it.each([
  ["https://arxiv.org/abs/1610.01140", "https://arxiv.org/pdf/1610.01140"],
  ["http://www.arxiv.org/abs/cs/0408036v2?context=cs", "https://arxiv.org/pdf/cs/0408036v2"],
  ["https://doi.org/10.48550/arXiv.1608.06696", "https://arxiv.org/pdf/1608.06696"],
  ["http://dx.doi.org/10.48550/ARXIV.cs/0408036", "https://arxiv.org/pdf/cs/0408036"],
  ["https://inria.hal.science/inria-00555588", "https://inria.hal.science/inria-00555588/document"],
  ["https://hal.science/hal-01/file/a.pdf", "https://hal.science/hal-01/file/a.pdf"],
  ["https://github.com/a/b/blob/main/c/d.pdf?raw=1", "https://github.com/a/b/raw/main/c/d.pdf"],
  ["https://github.com/a/b/blob/main/README.md", "https://github.com/a/b/blob/main/README.md"],
  ["https://www.dropbox.com/scl/fi/x/a.pdf?rlkey=k&dl=0", "https://www.dropbox.com/scl/fi/x/a.pdf?rlkey=k&dl=1"],
  ["https://drive.google.com/file/d/1a-B/view?usp=sharing", "https://drive.google.com/uc?export=download&id=1a-B"],
  ["https://example.org/arxiv.org/abs/1", "https://example.org/arxiv.org/abs/1"],
])("directPdfUrl maps %s to %s", (link, address) => expect(directPdfUrl(link)).toBe(address));

it("tries a reading's PDF, its mirror and its landing page, and then its guide's addresses", () => {
  const own = { link: "https://a.example", pdf: "https://a.example/a.pdf", mirror: "https://arxiv.org/abs/1" };
  const listed = { link: own.link, mirror: "https://b.example/a.pdf" };
  const borrowed = [{ reading: "a", listed } as BorrowedGuide];
  expect(pdfUrlsIn({ borrowed }, { ...own, id: "a" } as Reading)).toEqual([
    own.pdf,
    "https://arxiv.org/pdf/1",
    own.link,
    listed.mirror,
  ]);
});

it("finds the PDF that a folder of remarks names, although the built-in guide is to a related paper", () => {
  const listed = { pdf: "https://b.example/a.pdf" };
  const borrowed = [
    { reading: "a", isRelated: true },
    { reading: "a", listed },
  ] as unknown as BorrowedGuide[];
  expect(pdfUrlsIn({ borrowed }, { id: "a" } as Reading)).toEqual([listed.pdf]);
});

it.each([
  ["https://dl.acm.org/doi/pdf/10.1145/3442188.3445922", true],
  ["https://doi.org/10.1145/279227.279229", true],
  ["https://doi.org/10.48550/arXiv.1608.06696", false],
  ["https://a.example/dl.acm.org/a.pdf", false],
])("needsBrowser(%s) is %s", (url, expected) => expect(needsBrowser(url)).toBe(expected));

it.each([
  ['<meta name="citation_title" content="A"><meta name="citation_pdf_url" content="/a?b=1&amp;c=2" />', "/a?b=1&c=2"],
  ["<META content='a.pdf'\nname='citation_pdf_url'>", "a.pdf"],
  ["<meta name=citation_pdf_url content=a.pdf>", "a.pdf"],
  ['<meta name="citation_pdf_url" content="">', undefined],
  ['<meta name="description" content="citation_pdf_url">', undefined],
])("citationPdfUrl finds in %s the address %s", (html, url) => expect(citationPdfUrl(parseHtmlPage(html))).toBe(url));

it("reads a landing page as a browser does", () => {
  const tag = (url: string) => `<meta name="citation_pdf_url" content="${url}">`;
  expect(citationPdfUrl(parseHtmlPage(`<!-- ${tag("old.pdf")} -->${tag("caf&eacute;.pdf")}`))).toBe("café.pdf");
  expect(onlyPaperLink(parseHtmlPage('<a title="1 > 0" href="a.pdf"><img alt="PDF"></a>'))).toBe("a.pdf");
  expect(onlyPaperLink(parseHtmlPage(`<a href="a.pdf">${"<b>".repeat(20_000)}Paper`))).toBe("a.pdf");
});

it("starts each of Summer 2021's main papers at a free copy, and has no publisher's page as a mirror", () => {
  const readings = shippedCatalogue()
    .filter(({ name }) => name === "summer-2021")
    .flatMap(({ sessions }) => sessions.flatMap(({ session }) => session.readings))
    .filter(({ role, kind }) => role === "primary" && kind === "paper");
  const addresses = readings.flatMap((reading) => [pdfUrls(reading)[0] ?? [], reading.mirror ?? []].flat());
  expect(addresses).toContain("https://s10251.pcdn.co/pdf/2021-bender-parrots.pdf");
  expect(addresses.filter(mayNeedSubscription)).toEqual([]);
});
