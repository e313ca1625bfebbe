// Finding the sentences in which a paper states its simulations' rules.
import { expect, it } from "vitest";
import { statedRules } from "#simulations/descriptions";
import { splitQuotation, withQuotation } from "#reading/papers/references/location";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { quotedLine } from "#reading/papers/quotations/quoted-line";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { SentenceFinder } from "#reading/papers/quotations/sentence-finder";
import { isRuleOff, type LocatedRule, locateRules } from "#programs/webview/pdf/rules/located-rules";
import { ledger } from "#test/support/papers/ledger";
import { rows } from "#test/support/papers/pieces";
import { textOf } from "#test/support/papers/read-pdf";

it("every built-in rule's sentence is in a known paper, and has a short plain phrase", () => {
  expect(statedRules.filter(({ paper }) => !resolvePaper({ title: paper }).known)).toEqual([]);
  // Brackets and ellipses would be taken for gaps.
  for (const { phrase } of statedRules) expect(phrase).toMatch(/^[^\s[\]…]+(?: [^\s[\]…]+){1,5}$/);
});

const filler = Array.from({ length: 40 }, (_, at) => `The tide came in and went out again on day ${at} of it.`);
const passages = new PassageFinder(
  buildPaperText([
    [
      ...rows(740, ["Keeping the Light on a Small Island"], 16),
      ...rows(700, [
        ...filler,
        "A keeper lights the lamp at dusk. No keeper may leave",
        "the tower, e.g. to fish, while the lamp is lit. Ships pass",
        "by at night. The log is written in ink, and nothing is ever",
      ]),
      ...rows(100, ["1 A footnote about the quality of the ink."], 7),
      ...rows(
        700,
        ["crossed out by a later keeper. Storms are common here.", "• Oil is kept below", "• Wicks are trimmed"],
        10,
        320,
      ),
    ],
  ]),
);
const rule = { lab: "light", id: "rule", title: "", statement: "" };
const search = (phrase: string, title = "Keeping the Light on a Small Island") =>
  locateRules(passages, { title, rules: [{ ...rule, phrase }] });
const wordsOf = ({ spans }: LocatedRule, { paper } = passages): string =>
  spans
    .map(({ start, end }) => paper.text.slice(start, end))
    .join("")
    .replaceAll(/\s+/g, " ")
    .trim();
const locate = (phrase: string): readonly string[] => search(phrase).rules.map((found) => wordsOf(found));

it.each([
  ["may leave the tower", "No keeper may leave the tower, e.g. to fish, while the lamp is lit."],
  ["written in ink", "The log is written in ink, and nothing is ever crossed out by a later keeper."],
  ["by a later keeper", "The log is written in ink, and nothing is ever crossed out by a later keeper."],
  ["is kept below", "• Oil is kept below"],
])("“%s” is widened to its sentence, across columns but without footnotes", (phrase, sentence) => {
  expect(locate(phrase)).toEqual([sentence]);
});

const marked = (phrase: string, bounds: object, within = passages): readonly string[] =>
  locateRules(within, { title: "", rules: [{ ...rule, phrase, ...bounds }] }).rules.map((found) =>
    wordsOf(found, within),
  );

it.each([
  ["may leave the tower", { clause: "while the lamp" }, "while the lamp is lit"],
  ["written in ink", { clause: "nothing is" }, "nothing is ever crossed out by a later keeper"],
  ["written in ink", { clause: "nothing is", before: "by a later" }, "nothing is ever crossed out"],
  ["may leave the tower", { after: "to fish" }, "while the lamp is lit."],
  ["Ships pass by", { before: "and nothing" }, "Ships pass by at night. The log is written in ink,"],
  ["Ships pass by", { after: "in ink", before: "by a later" }, "and nothing is ever crossed out"],
])("the mark of “%s” is bounded by %j", (phrase, bounds, text) => {
  expect(marked(phrase, bounds)).toEqual([text]);
});

it.each([{ clause: "Ships pass" }, { after: "to swim" }, { before: "lights the lamp" }])(
  "nothing is marked if the bound %j is not where it should be",
  (bounds) => expect(marked("may leave the tower", bounds)).toEqual([]),
);

it.each([
  ["Wicks are trimmed", "Wicks are trimmed"],
  ["The tide came in", undefined],
  ["Wicks are lit", undefined],
])("a rule that is restated as “%s” is also struck through at: %s", (restated, expected) => {
  const [found] = locateRules(passages, { title: "", rules: [{ ...rule, phrase: "written in ink", restated }] }).rules;
  expect(found && wordsOf(found)).toContain("written in ink");
  expect(found?.restatedAt && passages.paper.text.slice(found.restatedAt.start, found.restatedAt.end)).toBe(expected);
});

it("marks a formula in a scan, although its line is larger and its words have stray spaces", () => {
  const scan = buildPaperText([
    [
      ...rows(700, ["The lamp is seen from afar if this i n e q u a l i t y holds:"]),
      ...rows(684, ["h/(I - ~) _< ~."], 14),
      ...rows(668, ["T h i s bound is known to every keeper of the light."]),
    ],
  ]);
  const bounds = { after: "inequality holds", before: "This bound" };
  expect(marked("seen from afar", bounds, new PassageFinder(scan))).toEqual(["h/(I - ~) _< ~."]);
});

it("leaves out a figure that interrupts a sentence within its column", async () => {
  const within = new PassageFinder(await textOf(Buffer.from(ledger())));
  expect(marked("an entry of its own", {}, within)).toEqual([
    "A correction is an entry of its own, and it always identifies the entry that it corrects and the keeper who was mistaken.",
  ]);
});

const full = "The keeper climbs the stairs and then, having rested,";
const at = (left: number, top: number, text: string) => rows(top, [text], 10, left);

it.each([
  // What follows a line that has no full stop, and whether it continues the sentence.
  ["the next line", [rows(700, [full, "Trims the wick of the lamp with a pair of scissors."])], true],
  [
    "a line in lower case below a short one",
    [rows(700, ["The keeper climbs", "up the many stairs of the tower and then goes to sleep."])],
    true,
  ],
  [
    "a capital below a short line",
    [rows(700, ["The keeper climbs", "Ships pass by at night, and they do not stop here."])],
    false,
  ],
  ["a line in lower case on the next page", [at(54, 100, full), at(54, 700, "trims the wick.")], true],
  ["a capital on the next page", [at(54, 100, full), at(54, 700, "Ships pass by.")], false],
  ["a line far below", [[...at(54, 700, full), ...at(54, 500, "trims the wick.")]], false],
])("a sentence runs on into %s: $2", (_, pages, runsOn) => {
  const found = new SentenceFinder(new PassageFinder(buildPaperText(pages))).find("keeper climbs");
  expect(found?.spans).toHaveLength(runsOn ? 2 : 1);
});

it("only the phrase's words are marked in text that never ends a sentence, such as pseudocode", () => {
  const code = Array.from(
    { length: 6 },
    (_, line) => `if the count of votes is above ${line}x then set flag${line} to one`,
  );
  const paper = buildPaperText([rows(700, code)]);
  const spans = new SentenceFinder(new PassageFinder(paper)).find("above 3x then")?.spans ?? [];
  expect(spans.map(({ start, end }) => paper.text.slice(start, end))).toEqual(["above 3x then"]);
});

it("a place is never guessed: not for a missing phrase, an ambiguous one, or another paper", () => {
  for (const phrase of ["may leave the island", "tide came in"])
    expect(search(phrase)).toMatchObject({ rules: [], missingRules: [{ phrase }] });
  expect(search("may leave the tower", "Practical Byzantine Fault Tolerance")).toEqual({ rules: [], missingRules: [] });
});

it("lists the rules in the order of the paper", () => {
  const rules = ["written in ink", "lights the lamp"].map((phrase) => ({ ...rule, id: phrase, phrase }));
  const located = locateRules(passages, { title: "Keeping the Light on a Small Island", rules });
  expect(located.rules.map(({ id }) => id)).toEqual(["lights the lamp", "written in ink"]);
});

it.each([
  ["light", ["rule"], true],
  ["light", ["other"], false],
  ["tides", ["rule"], false],
])("while %s runs without %j, the sentence of the rule is struck through: %s", (lab, off, isOff) =>
  expect(isRuleOff({ ...rule, phrase: "" }, { lab, off, applied: [], explained: [] })).toBe(isOff),
);

it("a place with a quotation leads to the quotation's line, unless that is ambiguous", () => {
  const { place, words = "" } = splitQuotation(withQuotation("§5, Figure 2", "may leave the tower"));
  expect([place, quotedLine(passages.paper, words)?.text]).toEqual([
    "§5, Figure 2",
    expect.stringMatching(/may leave$/),
  ]);
  expect(quotedLine(passages.paper, "tide came in")).toBeUndefined();
});
