import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatBibtex, formatOwnBibtex, formatPlainCitation, surnameOf } from "#reading/model/citation";
import type { Reading } from "#reading/model/session";
import { summer } from "../session/shipped-sessions";

function reading(id: string): Reading {
  const found = summer.season.sessions.flatMap(({ readings }) => readings).find((each) => each.id === id);
  if (!found) throw new Error(`There is no reading ${id}.`);
  return found;
}

/** Parses the fields of one entry as BibTeX does: a value ends where its braces balance, even if they are escaped. */
function readBibtex(entry: string): Readonly<Record<string, string>> {
  const fields: Record<string, string> = {};
  for (let at = entry.indexOf(",") + 1; at < entry.length;) {
    const [head, name = ""] = /^\s*,?\s*(\w+)\s*=\s*\{/.exec(entry.slice(at)) ?? [];
    if (head === undefined) break;
    let end = at + head.length;
    let depth = 1;
    for (; depth > 0 && end < entry.length; end++) depth += entry[end] === "{" ? 1 : entry[end] === "}" ? -1 : 0;
    fields[name] = entry.slice(at + head.length, end - 1);
    at = end;
  }
  return fields;
}

function unlatex(text: string): string {
  const words: Readonly<Record<string, string>> = {
    backslash: "\\",
    braceleft: "{",
    braceright: "}",
    asciitilde: "~",
    asciicircum: "^",
  };
  return text.replace(/\\text(\w+)\{\}|\\([%&$#_])/g, (_, word: string | undefined, sign: string) =>
    word === undefined ? sign : (words[word] ?? ""),
  );
}

describe("citations", () => {
  const abridged = { ...reading("corbett-spanner"), authors: ["Corbett", "et al."] };

  it("formats a reading as one line of plain text", () => {
    expect(formatPlainCitation(abridged)).toBe(
      "Corbett, et al. (2012). Spanner: Google's Globally-Distributed Database. OSDI 2012. https://research.google/pubs/pub39966",
    );
    expect(formatPlainCitation(reading("lamport-parliament"))).toBe(
      "Leslie Lamport (1998). The part-time parliament. ACM Transactions on Computer Systems 16(2), 133-169." +
        " https://lamport.azurewebsites.net/pubs/lamport-paxos.pdf",
    );
  });

  it("formats a reading as a BibTeX entry, with “et al.” as “and others”", () => {
    expect(formatBibtex(abridged)).toBe(`@inproceedings{corbett-spanner,
  author = {Corbett and others},
  title = {{Spanner: Google's Globally-Distributed Database}},
  year = {2012},
  booktitle = {OSDI 2012},
  url = {https://research.google/pubs/pub39966}
}
`);
    expect(formatBibtex(reading("se-radio-howard"))).toMatch(/^@misc\{[\s\S]*howpublished = \{Podcast\}/);
  });

  it("wraps an organisation's name in braces, so that BibTeX does not parse it as a person", () => {
    expect(formatBibtex(reading("grpc-what-is"))).toContain("author = {{gRPC Authors}}");
    expect(formatBibtex(reading("se-radio-howard"))).toContain("author = {{SE-Radio}}");
    expect(formatBibtex(reading("lamport-parliament"))).toContain("author = {Leslie Lamport}");
  });

  it("accepts surname-first names, and strips file suffixes and URL encoding from the DOI", () => {
    const link = "https://link.springer.com/content/pdf/10.1007/3-540-45414-4_1.pdf";
    const entry = formatBibtex({
      ...reading("lamport-parliament"),
      authors: ["Bender, Emily M.", "Example, Inc."],
      link,
    });
    expect(entry).toContain("author = {Bender, Emily M. and {Example, Inc.}}");
    expect(entry).toContain("doi = {10.1007/3-540-45414-4_1}");
    const wiley = "https://onlinelibrary.wiley.com/doi/10.1002/1097%3C1::AID-X%3E3.0.CO;2-A";
    expect(formatBibtex({ ...reading("lamport-parliament"), link: wiley })).toContain(
      "doi = {10.1002/1097<1::AID-X>3.0.CO;2-A}",
    );
  });

  it("derives the entry type, volume, number and pages from the venue", () => {
    const fields = (venue: string, year: number): readonly (string | undefined)[] => {
      const entry = formatBibtex({ ...reading("corbett-spanner"), venue, year });
      const { journal, booktitle, howpublished, volume, number, pages } = readBibtex(entry);
      return [/^@(\w+)/.exec(entry)?.[1], journal ?? booktitle ?? howpublished, volume, number, pages];
    };
    expect(fields("Communications of the ACM 21(7), 558–565", 1978)).toEqual([
      "article",
      "Communications of the ACM",
      "21",
      "7",
      "558--565",
    ]);
    expect(fields("ACM Transactions on Computer Systems 16, no. 2 (1998): 133-169", 1998)).toEqual([
      "article",
      "ACM Transactions on Computer Systems",
      "16",
      "2",
      "133--169",
    ]);
    expect(fields("Proceedings of the 26th Symposium on Clocks, pp. 1-18", 2017)).toEqual([
      "inproceedings",
      "Proceedings of the 26th Symposium on Clocks",
      undefined,
      undefined,
      "1--18",
    ]);
    expect(fields("Concurrency: the Works of Leslie Lamport. 2019. 277-317.", 2019)).toEqual([
      "inbook",
      "Concurrency: the Works of Leslie Lamport",
      undefined,
      undefined,
      "277--317",
    ]);
    expect(fields("a blog", 2019)).toEqual(["misc", "a blog", undefined, undefined, undefined]);
  });

  it("extracts the DOI from a URL, and leaves the URL unchanged", () => {
    const entry = readBibtex(
      formatBibtex({
        ...reading("corbett-spanner"),
        link: "https://dl.acm.org/doi/pdf/10.1145/3442188.3445922?x=a%20b",
      }),
    );
    expect([entry["doi"], entry["url"]]).toEqual([
      "10.1145/3442188.3445922",
      "https://dl.acm.org/doi/pdf/10.1145/3442188.3445922?x=a%20b",
    ]);
  });

  it("escapes BibTeX's special characters", () => {
    const entry = formatBibtex({
      ...reading("corbett-spanner"),
      title: "50% of {sets} & A_1 \\ #2 $x^2~",
      authors: ["O'Neil", "et al."],
    });
    expect(entry).toContain(
      "title = {{50\\% of \\textbraceleft{}sets\\textbraceright{} \\& A\\_1 \\textbackslash{} \\#2 \\$x\\textasciicircum{}2\\textasciitilde{}}}",
    );
    expect(entry).toContain("author = {O'Neil and others}");
  });

  it("round-trips arbitrary text through a BibTeX parser", async () => {
    const signs = fc.constantFrom(
      "{",
      "}",
      "\\",
      "%",
      "&",
      "$",
      "#",
      "_",
      "~",
      "^",
      ",",
      "=",
      "@",
      "\n",
      " ",
      '"',
      "et al.",
      "é",
      "漢",
    );
    const piece = fc.oneof(signs, fc.string());
    await fc.assert(
      fc.property(
        fc.array(piece, { maxLength: 20 }).map((parts) => parts.join("")),
        (text) => {
          const plain = text.replace(/\s+/g, " ").trim();
          fc.pre(plain !== "");
          const read = readBibtex(
            formatBibtex({ ...reading("corbett-spanner"), title: text, venue: text, note: text }),
          );
          expect(unlatex((read["title"] ?? "").slice(1, -1))).toBe(plain);
          const { journal, booktitle, howpublished, volume, pages } = read;
          if (volume === undefined && pages === undefined)
            expect(unlatex(journal ?? booktitle ?? howpublished ?? "")).toBe(plain);
          expect(unlatex(read["note"] ?? "")).toBe(plain);
          expect(read["year"]).toBe("2012");
        },
      ),
      { numRuns: 500 },
    );
  });
});

it("keys the reader's own papers by author, year and first word, and tells twins apart", () => {
  const jiffy = {
    ...reading("corbett-spanner"),
    authors: ["Ann O’Néill", "Bo Lind"],
    year: 2022,
    title: "A Jiffy: Far Memory",
  };
  expect(formatOwnBibtex([jiffy, jiffy, { ...jiffy, authors: [] }]).match(/(?<=^@\w+\{).*(?=,)/gm)).toEqual([
    "oneill2022jiffy",
    "oneill2022jiffy-2",
    "corbett-spanner",
  ]);
});

it("a surname keeps its particles, but not a given name that looks like one", () => {
  const names = [
    "Robbert van Renesse",
    "van der Meer, A.",
    "Peter Van Roy",
    "Van Jacobson",
    "Ivan Beschastnikh",
    "gRPC Authors",
    "et al.",
  ];
  expect(names.map(surnameOf)).toEqual([
    "van Renesse",
    "van der Meer",
    "Van Roy",
    "Jacobson",
    "Beschastnikh",
    "gRPC Authors",
    "et al.",
  ]);
});
