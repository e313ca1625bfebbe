// Extracting a paper's title and link from various citation styles.
import { describe, expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { parseCitation } from "#reading/importer/citations/citation";
import { table, writtenDown } from "./written-down";

const link = "https://example.org/l";

describe("a citation", () => {
  it.each([
    [`Holm, A., Lind, B. C., & Ege, D. (2019). Old logs. _Storage 19_(7), 299. [${link}](${link})`, "A. Holm", link],
    [`Holm & Lind (2019). Old logs. Storage. ${link}`, "Holm", link],
    ["Holm (preprint). Old logs.", "Holm", undefined],
    ["Holm et al, Old logs.", "Holm", undefined],
    [`Old logs [Holm & Lind, 2019](${link})`, "Holm", link],
    [`"Old logs" (OSDI, 2019) - <${link}>`, undefined, link],
    [`"Old logs" - ${link}`, undefined, link],
    [`["Old logs"](${link})`, undefined, link],
    [`James A. Holm [Old logs](${link})`, "James A. Holm", link],
  ])("yields the title of %s", (text, author, to) => {
    const read = parseCitation(text);
    expect([read.title, read.authors[0], read.link]).toEqual(["Old logs", author, to]);
  });

  it("ends its title at a question mark", () => {
    expect(parseCitation(`Holm, A. (2019). Who keeps logs? Storage, 3. ${link}`).title).toBe("Who keeps logs?");
  });

  it("becomes a list item's reading even without a link", () => {
    const page = [`* [21.01.2027] Holm (2019). Old logs. ${link}`, "* [28.01.2027] Lind (preprint). New locks."];
    expect(writtenDown(page)).toEqual([
      `2027-01-21 | Old logs |  | Old logs <${link}>`,
      "2027-01-28 | New locks |  | New locks",
    ]);
  });
});

describe("a cell", () => {
  const read = (cell: string): readonly string[] => writtenDown(table("Date | Paper", `2027-01-05 | ${cell}`));

  it.each([
    `Old logs ([web](https://example.org/w), [paper](${link}))`,
    `Old logs ([paper](${link}), [video](https://example.org/v))`,
    `Old logs ([web](${link}))`,
  ])("%s is one paper", (cell) => {
    expect(read(cell)).toEqual([`2027-01-05 | Old logs |  | Old logs <${link}>`]);
  });

  it("keeps a link to notes once, beside the paper", () => {
    const cell = `Old logs [[Notes](${link})]`;
    expect(read(cell)).toEqual(["2027-01-05 | Old logs |  | Old logs"]);
    const [session] = readGroupPage(table("Date | Paper", `2027-01-05 | ${cell}`).join("\n"), "page").sessions;
    expect(session?.kept).toEqual([`[Notes](${link})`]);
  });

  it("may number its papers", () => {
    expect(read(`(1) [Old logs](${link}) + (2) [New locks](${link}2)`)).toEqual([
      `2027-01-05 | Old logs |  | Old logs <${link}> | New locks <${link}2>`,
    ]);
  });

  it("is stripped of emphasis", () => {
    expect(read("*Draft:* Old logs")).toEqual(["2027-01-05 | Draft: Old logs |  | Draft: Old logs"]);
  });
});
