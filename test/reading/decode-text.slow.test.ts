import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeText, decodeWebPage, encodingWarning } from "#reading/decode-text";
import { readSources } from "#test/project/source-files";

const english = "The leader sends the entry to the followers, and waits for the majority. ";

describe("a file", () => {
  it.each([
    [
      "windows-1252",
      "François Müller,“Paxos” – une leçon de démocratie",
      "4672616ee76f6973204dfc6c6c65722c935061786f7394209620756e65206c65e76f6e2064652064e96d6f637261746965",
    ],
    ["windows-1250", "Łukasz Żółć,Jiří Dvořák", "a3756b61737a20aff3b3e62c4a69f8ed2044766ff8e16b"],
    [
      "windows-1251",
      "Иван Петров,Алгоритм консенсуса",
      "c8e2e0ed20cfe5f2f0eee22cc0ebe3eef0e8f2ec20eaeeedf1e5edf1f3f1e0",
    ],
    [
      "shift_jis",
      "山田太郎,分散システムの合意について",
      "8e52936391be98592c95aa8e55835683588365838082cc8d8788d382c982c282a282c4",
    ],
    ["gb18030", "张伟,分布式系统中的一致性问题", "d5c5ceb02cb7d6b2bccabdcfb5cdb3d6d0b5c4d2bbd6c2d0d4cecacce2"],
    [
      "euc-kr",
      "김철수,분산 시스템의 합의 알고리즘",
      "b1e8c3b6bcf62cbad0bbea20bdc3bdbac5dbc0c720c7d5c0c720becbb0edb8aec1f2",
    ],
  ])("in %s reads like its UTF-8 twin, with a warning that names the encoding", (encoding, text, hex) => {
    const bytes = Buffer.concat([Buffer.from("Presenter,Title\n"), Buffer.from(hex, "hex")]);
    expect(decodeText(bytes)).toBe(`Presenter,Title\n${text}`);
    expect(encodingWarning(bytes)?.toLowerCase()).toContain(`read as ${encoding}.`);
  });

  it.each([
    ["UTF-8", Buffer.from("\uFEFFRené")],
    ["UTF-16LE", Buffer.from("\uFEFFRené", "utf16le")],
    ["UTF-16BE", Buffer.from("\uFEFFRené", "utf16le").swap16()],
  ])("in %s loses its byte order mark, and gets no warning", (_, bytes) => {
    expect([decodeText(bytes), encodingWarning(bytes)]).toEqual(["René", undefined]);
  });

  it("in valid UTF-8 is never taken for anything else, however few its accents", async () => {
    const start = fc.constantFrom("", english, "BM ", "~{ab~} ", "+AGE- ", "\x1B$B", "\0", '<meta charset="gbk">');
    const rest = fc.oneof(fc.constantFrom("", "é", "’", "—", "\u00A0"), fc.string({ unit: "grapheme", maxLength: 3 }));
    await fc.assert(
      fc.property(start, rest, fc.string(), (first, second, third) => {
        const text = (first + second + third).replace(/^\uFEFF/, "");
        expect([decodeText(Buffer.from(text)), encodingWarning(Buffer.from(text))]).toEqual([text, undefined]);
      }),
      { seed: 1, numRuns: 1000 },
    );
  });

  it("that is too short for a sure guess still gets the warning", () => {
    expect(encodingWarning(Buffer.from("René Müller,déjà vu", "latin1"))).toMatch(/not UTF-8, and was read as \w/);
  });

  it("keeps an accent that comes after 300 kB of plain text", () => {
    expect(decodeText(Buffer.from(`${english.repeat(4200)}René.`)).slice(-5)).toBe("René.");
  });
});

it.each([
  ["its header", "text/html; charset=windows-1250", Buffer.from("<p>\xE8", "latin1"), "č"],
  ["its meta tag", "text/html", Buffer.from("<meta charset=windows-1251><p>\xE8", "latin1"), "и"],
  ["its bytes, if it declares nothing", "text/html", Buffer.from("<p>è"), "è"],
])("a web page is decoded by %s", (_, contentType, bytes, last) => {
  expect(decodeWebPage(bytes, contentType).at(-1)).toBe(last);
});

it("no other source decodes bytes or names an encoding, except to check a file strictly or to label an output", () => {
  const exempt = {
    "src/reading/decode-text.ts": "the decoder",
    "src/base/unicode.ts": "the program's own data",
    "src/programs/host/library/compat/fingerprint-forms.ts": "reproduces a stored hash",
    "src/programs/webview/article/typeset/fonts.ts": "lists the characters of a PDF's standard fonts",
  };
  const allowed = /new TextDecoder\("utf-8", \{ fatal: true|<meta charset="utf-8"/gi;
  const naming = /new TextDecoder\b|["'](?:utf-?(?:8|16\w*)|ucs-?2|latin1|ascii|windows-\d+|iso-8859-\d+)["']/i;
  const found = readSources("src").filter(({ text }) => naming.test(text.replace(allowed, "")));
  expect(found.map(({ path }) => path).filter((path) => !(path in exempt))).toEqual([]);
});
