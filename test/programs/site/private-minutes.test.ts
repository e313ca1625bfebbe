// What a website takes for minutes, and how it shows those that it publishes.
import { describe, expect, it } from "vitest";
import { holdsMinutes, withMinutesFirst } from "#programs/site/check/minutes";
import { parse, sessionText } from "#test/reading/session/session-text";

const sessionWith = (body: string) => parse(sessionText({}, body)).session;

it.each([
  ["## Minutes\n\nWe met.", true],
  ["## 8 October minutes\n\nWe met.", true],
  ["## Meeting\n\n### Minutes\n\nWe met.", true],
  ["## Minutes\n\n## Idea\n\nWords.", false],
  ["## Raft in ten minutes\n\nWords.", false],
])("the session %j holds minutes: %s", (body, expected) => expect(holdsMinutes(sessionWith(body))).toBe(expected));

describe("published minutes", () => {
  const paragraphsOf = (body: string): readonly string[] =>
    withMinutesFirst(sessionWith(body)).body.trim().split(/\n\n+/);

  it("move to the start of the text, which is otherwise unchanged", () => {
    const [before, minutes, after] = [
      ["## Idea", "Words."],
      ["## Minutes", "We met."],
      ["## Next", "More."],
    ] as const;
    expect(paragraphsOf([...before, ...minutes, ...after].join("\n\n"))).toEqual([...minutes, ...before, ...after]);
    expect(paragraphsOf([...before, ...after].join("\n\n"))).toEqual([...before, ...after]);
  });

  it.each([
    ['by="Bo *B*"', [String.raw`*Asked by Bo \*B\**`]],
    ['by="guide"', []],
    ["", []],
  ])("on a question with %j name its asker as %j", (header, askers) => {
    const points = ['::: point s9.first.1 by="Ada"\nWhy?\n:::', `::: point s9.first.2 ${header}\nHow?\n:::`];
    const heading = "<!-- point: s9.first.2 -->\n### How?";
    const rest = ["Slowly.", "### Other business", "None."];
    expect(paragraphsOf([...points, "## Minutes", heading, ...rest].join("\n\n"))).toEqual([
      "## Minutes",
      heading,
      ...askers,
      ...rest,
      ...points,
    ]);
  });
});
