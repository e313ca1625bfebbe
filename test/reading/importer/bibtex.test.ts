// Citations survive import: LaTeX is converted or flagged, and a link that worked is never rewritten.
import { expect, it } from "vitest";
import { findPaperId } from "#reading/importer/citations/identifiers";
import { latexToText } from "#reading/importer/formats/latex";
import { metadataRequest, parseMetadataResponse } from "#reading/importer/formats/metadata";
import { readLibraryExport } from "#reading/importer/library-export";
import type { PageReading } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { linesToCheck } from "./findings";

const readings = (text: string): readonly PageReading[] =>
  readGroupPage(text, "page").sessions.flatMap((session) => session.readings);

it.each([
  [String.raw`Ada{\textquoteright}s Store{\textemdash}Fast`, "Ada’s Store—Fast"],
  [String.raw`{TLA}\textsuperscript{+} and {$\Omega$}`, "TLA+ and Ω"],
  [String.raw`{\(\mu\)}Log: {\$}1 in $O(n^2 \log n)$`, "μLog: $1 in O(n² log n)"],
  [String.raw`Kr{\"{\i}}z, Jos{\'{e}}, Fran\c cois, Gro\ss{} and {\L}ukasz`, "Krïz, José, François, Groß and Łukasz"],
  [String.raw`\emph{Old}~{\bf Logs} \& $2^k$ Locks`, "Old Logs & 2^k Locks"],
])("converts %s", (latex, text) => expect(latexToText(latex)).toBe(text));

it("leaves an unknown command as written, and raises a doubt", () => {
  const text = String.raw`@misc{a, title={The \sysname{Kite} Store}}`;
  expect(readings(text)[0]?.title).toBe(String.raw`The \sysname{Kite} Store`);
  expect(linesToCheck(readGroupPage(text, "page"))).toMatchObject([{ warning: expect.stringContaining("LaTeX") }]);
});

it.each([
  [String.raw`note={\url{https://example.edu/~holm/old--logs.pdf}}`, "https://example.edu/~holm/old--logs.pdf"],
  [String.raw`url={https://example.edu/$\sim$holm/a\_b.pdf}`, "https://example.edu/~holm/a_b.pdf"],
  ["doi={10.5555/1.2}, url={https://www.usenix.org/holm}", "https://www.usenix.org/holm"],
  ["doi={10.5555/1.2}", "https://dl.acm.org/doi/10.5555/1.2"],
  ["doi={10.1145/1.2}", "https://doi.org/10.1145/1.2"],
])("links an entry with %s", (fields, link) => {
  expect(readings(`@misc{a, title={Old Logs}, ${fields}}`)[0]?.link).toBe(link);
});

it("reads cross-references, subtitles and suffixes, whatever lies between the entries", () => {
  const text = `# my papers
@inproceedings{a, author={van Dam, Jr., Piet and {Logs, Inc.}}, title={Main}, subtitle={The Rest}, crossref={p},
  abstract={We study
<b>logs</b>.}}
@proceedings{p, title={The Invented Conference}, year=2019}`;
  expect(readings(text)).toMatchObject([
    {
      title: "Main: The Rest",
      authors: ["Piet van Dam Jr.", "Logs, Inc."],
      year: 2019,
      venue: "The Invented Conference",
    },
  ]);
});

it.each([
  ["https://doi.org/10.1016/0890-5401%2887%2990054-X", "10.1016/0890-5401(87)90054-X"],
  ["https://dl.acm.org/doi/10.1145/3149.214121?download=true", "10.1145/3149.214121"],
  ["https://dl.acm.org/doi/pdf/10.1145/3149.214121#page=2", "10.1145/3149.214121"],
  ["https://doi.org/10.1145/3149.214121.", "10.1145/3149.214121"],
  ["doi.org/10.1145/3149.214121", "10.1145/3149.214121"],
  ["https://dl.acm.org/doi/epdf/10.1145/3149.214121", "10.1145/3149.214121"],
  ["https://link.springer.com/content/pdf/10.1007/s00446-006-0005-x.pdf", "10.1007/s00446-006-0005-x"],
  ["https://link.springer.com/content/pdf/10.1007%2F11561927_1.pdf", "10.1007/11561927_1"],
  ["https://onlinelibrary.wiley.com/doi/10.1002/spe.2608/full", "10.1002/spe.2608"],
  ["https://epubs.siam.org/doi/abs/10.1137/0212045?journalCode=smjcat", "10.1137/0212045"],
  [
    "https://journals.plos.org/plosone/article/file?id=10.1371/journal.pone.01&type=printable",
    "10.1371/journal.pone.01",
  ],
  ["cs/0701001", "cs/0701001"],
  ["https://link.springer.com/article/10.1007/s00446-006-0005-x", "10.1007/s00446-006-0005-x"],
  ["1608.06696", "1608.06696"],
  ["arXiv:1608.06696v1 [cs.DC]", "1608.06696v1"],
  ["https://arxiv.org/abs/1608.06696/", "1608.06696"],
  ["DOI 10.1145/279227.279229", "10.1145/279227.279229"],
])("finds the identifier in %s", (text, id) => {
  const paper = findPaperId(text);
  expect(paper?.id).toBe(id);
  expect(paper && metadataRequest(paper).url.endsWith(id.replace(/v1$/, ""))).toBe(true);
  if (text.startsWith("https:")) expect(paper?.link).toBe(text.replace(/\.$/, ""));
});

it("advises BibTeX for a paper that ACM only lists, instead of asking doi.org", () =>
  expect(() => metadataRequest(findPaperId("https://dl.acm.org/doi/10.5555/1.2")!)).toThrow("Paste its BibTeX"));

it("drops the braces that Google Scholar has escaped, and keeps the entry's key", () => {
  const entry = String.raw`@inproceedings{lampKey19, title={$\{$LampKeeper$\}$: $\{$Island-scale$\}$ sets $\{a\}$},
    booktitle={9th $\{$USENIX$\}$ Symposium ($\{$LSDI$\}$ 19)}}`;
  expect(readLibraryExport(entry)?.[0]?.details).toMatchObject({
    title: "LampKeeper: Island-scale sets {a}",
    venue: "9th USENIX Symposium (LSDI 19)",
    citekey: "lampKey19",
  });
});

it.each([
  ["Votes when f&lt;n/3 &amp; n&amp;gt;4", "", "Votes when f<n/3 & n>4"],
  ["Votes in O(n<sup>2</sup>) on H<sub>2</sub> and 2<sup><i>k</i></sup>", "", "Votes in O(n²) on H₂ and 2^k"],
  ["<b>A</b> <u>B</u> <ovl>C</ovl> <scp>Dee</scp> <tt>fsync</tt> &lt;i&gt;x&lt;/i&gt;", "", "A B C Dee fsync x"],
  [
    "On\n      <i>k</i>\n      -set votes (\n   <i>a</i>\n   ) in\n  <scp>DNA</scp>\n  now",
    "",
    "On k-set votes (a) in DNA now",
  ],
  [String.raw`Votes in $$O(\log ^2 n)$$ rounds for $5 or $6`, "", "Votes in O(log² n) rounds for $5 or $6"],
  ["Lamps:", "a survey", "Lamps: a survey"],
  ["Lamps: A Survey", "a survey", "Lamps: A Survey"],
  ["Lamps", "a survey", "Lamps: a survey"],
])("cleans Crossref's title %j with the subtitle %j", (title, subtitle, text) => {
  const record = JSON.stringify({ title, subtitle: [subtitle] });
  expect(parseMetadataResponse(findPaperId("10.1145/1.2")!, 200, record).title).toBe(text);
});
